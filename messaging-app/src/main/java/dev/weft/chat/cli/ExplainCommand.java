package dev.weft.chat.cli;

import dev.weft.chat.cli.command.ChatCommand;
import dev.weft.chat.cli.text.ItemLine;
import dev.weft.chat.terminal.model.Member;
import dev.weft.chat.terminal.model.Wording;
import dev.weft.chat.text.SafeText;
import dev.weft.program.json.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** Shows the history of a message. */
@Command(
        name = "explain",
        description = "Show a message's details and delivery history.",
        footer = {
            "",
            "'send', 'dm' and 'log --verbose' print ids. With --verbose, connections have the same numbers as in the",
            "daemon's log, and entries are the agent's: 'weft ledger' and 'weft explain' tell more about them.",
            "",
            "Examples:",
            "  weft-chat explain 0123456789abcdef0123456789abcdef",
        })
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
final class ExplainCommand extends ChatCommand {
    @Parameters(index = "0", paramLabel = "MESSAGE", description = "The id of a message.")
    private String id;

    @Option(names = "--json", description = "Print the daemon's answer as JSON.")
    private boolean json;

    @Option(names = "--verbose", description = "Show event codes, reasons, connections and ledger entries.")
    private boolean isVerbose;

    @Override
    protected void run() throws Exception {
        JsonNode answer = daemon().explain(id);
        if (json) {
            out().println(Json.pretty(answer));
            return;
        }
        out().println(ItemLine.of(answer.path("item")));
        for (JsonNode event : answer.path("events")) {
            out().println(SafeText.line("  " + ItemLine.time(event.path("at").asString()) + "  "
                    + (isVerbose ? line(event) : Wording.step(event))));
        }
    }

    private static String line(JsonNode event) {
        StringBuilder line = new StringBuilder(event.path("what").asString());
        if (event.has("peer")) {
            line.append(' ').append(Member.where(event.path("peer")));
        }
        if (event.has("connection")) {
            line.append(" over connection ").append(event.path("connection").asLong());
        }
        String detail = event.path("detail").asString();
        if (!detail.isEmpty()) {
            line.append(": ").append(detail);
        }
        if (event.has("entry")) {
            // Same format as in 'weft explain' and the agent's log.
            String entry = event.path("entry").asString().replaceFirst("^(.{8})[^/]*", "$1");
            line.append(" (entry ").append(entry).append(')');
        }
        return line.toString();
    }
}
