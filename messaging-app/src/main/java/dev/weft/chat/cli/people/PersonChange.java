package dev.weft.chat.cli.people;

import dev.weft.chat.cli.command.ChatCommand;
import dev.weft.chat.terminal.DaemonException;
import dev.weft.program.json.Json;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Changes this machine's claim about its user, and prints the result. */
abstract class PersonChange extends ChatCommand {
    @Option(names = "--json", description = "Print the daemon's answer as JSON.")
    private boolean json;

    final void change(String what, ObjectNode wish) throws DaemonException {
        JsonNode people = daemon().post("/v1/people/" + what, wish);
        out().println(json ? Json.pretty(people) : PeopleText.ofThisMachine(people));
    }
}
