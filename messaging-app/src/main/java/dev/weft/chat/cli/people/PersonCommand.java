package dev.weft.chat.cli.people;

import dev.weft.chat.cli.command.ChatCommand;
import dev.weft.program.json.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/** Shows who uses which machines. */
@Command(
        name = "person",
        description = "Link your machines, so that others see one person, or show who uses which.",
        subcommands = {PersonLinkCommand.class, PersonUnlinkCommand.class, PersonNameCommand.class},
        footer = {
            "",
            "A link holds as long as both machines confirm it. A mention then reaches all machines of a",
            "person, and what you write at one is your own at the others. Link only machines at which you write yourself.",
            "",
            "Examples, at laptop and then at desktop:",
            "  weft-chat person link desktop --name ann",
            "  weft-chat person link laptop",
            "  weft-chat person                    who uses which machines, and what waits to be confirmed",
            "  weft-chat person --json | jq '.people[].label'",
        })
public final class PersonCommand extends ChatCommand {
    @Option(names = "--json", description = "Print the daemon's answer as JSON.")
    private boolean json;

    @Override
    protected void run() throws Exception {
        JsonNode people = daemon().get("/v1/people");
        out().println(json ? Json.pretty(people) : PeopleText.of(people));
    }
}
