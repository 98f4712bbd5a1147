package dev.weft.chat.cli;

import dev.weft.chat.cli.command.ChatCommand;
import dev.weft.chat.cli.text.PreferencesText;
import dev.weft.chat.terminal.model.Member;
import dev.weft.chat.text.SafeText;
import dev.weft.program.command.CliException;
import dev.weft.program.json.Json;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/** Shows the chat's status. */
@Command(
        name = "status",
        description = "Show who is online, what is unread or queued, and any problems.",
        footer = {
            "",
            "With --verbose, 'refused' counts the invalid input from other machines since the daemon started.",
            "",
            "Examples:",
            "  weft-chat status",
            "  weft-chat status --json | jq .counters",
        })
final class StatusCommand extends ChatCommand {
    private static final List<String> REFUSED = List.of(
            "closed.not-a-member",
            "closed.wrong-key",
            "closed.wrong-network",
            "closed.no-common-version",
            "closed.forged",
            "closed.malformed",
            "closed.oversize",
            "connections.old-incarnation",
            "frames.malformed",
            "frames.old-incarnation",
            "frames.too-many",
            "frames.unknown-type",
            "entries.bad-signature",
            "entries.malformed",
            "entries.not-of-the-sender",
            "entries.not-later",
            "entries.unknown-author",
            "entries.fork",
            "directs.bad-signature",
            "directs.wrong-ends",
            "directs.cannot-open",
            "directs.id-of-another",
            "receipts.forged",
            "peers.key-of-another");

    @Option(names = "--json", description = "Print the daemon's answer as JSON.")
    private boolean json;

    @Option(names = "--verbose", description = "Also show ids, the start number and refused input.")
    private boolean isVerbose;

    @Override
    protected void run() throws Exception {
        JsonNode status = daemon().get("/v1/status", Map.of("rules", "true"));
        print(status);
        if (!status.path("failure").asString().isEmpty()) {
            throw new CliException("the chat is failing: see its log");
        }
    }

    private void print(JsonNode status) {
        if (json) {
            out().println(Json.pretty(status));
            return;
        }
        JsonNode self = status.path("self");
        line(
                "chat",
                Member.nameOf(self)
                        + details(" (" + self.path("chatId").asString() + "), start "
                                + self.path("startNumber").asLong()));
        line(
                "network",
                status.at("/network/name").asString()
                        + details(" (" + status.at("/network/id").asString() + ")"));
        JsonNode agent = status.path("agent");
        line("agent", agent.path("reachable").asBoolean() ? "running" : "not responding");
        problem(agent.path("problem").asString());
        problem(status.path("problem").asString());
        JsonNode members = status.path("members");
        line(
                "online",
                members.path("reachable").asInt() + " of "
                        + members.path("total").asInt() + " others");
        line(
                "messages",
                status.path("unread").asLong() + " unread, "
                        + mentions(status.path("mentions").asInt())
                        + status.path("queued").asInt() + " queued, "
                        + status.path("unknown").asInt() + " unconfirmed, "
                        + status.path("gaps").asInt() + " gaps");
        if (status.has("keeps")) {
            line(
                    "keeps",
                    status.at("/keeps/messages").asInt() + " messages of each author, for "
                            + status.at("/keeps/days").asInt() + " days");
        }
        if (status.at("/preferences/quiet").asBoolean()) {
            line("quiet", PreferencesText.quiet(status.path("preferences")));
        }
        if (isVerbose) {
            refused(status.path("counters"));
        }
        problem(status.path("banner").asString());
        mentionOther(stateFolder());
    }

    private String details(String text) {
        return isVerbose ? text : "";
    }

    private static String mentions(int count) {
        return count == 0 ? "" : count + (count == 1 ? " mentions you, " : " mention you, ");
    }

    /** Prints the counts of input rejected from peers since the daemon started. */
    private void refused(JsonNode counters) {
        String counted = REFUSED.stream()
                .filter(counters::has)
                .map(name -> name + " " + counters.path(name).asLong())
                .collect(Collectors.joining(", "));
        if (!counted.isEmpty()) {
            line("refused", counted);
        }
    }

    private void line(String name, String text) {
        out().printf("%-10s %s%n", name, SafeText.line(text));
    }

    private void problem(String text) {
        if (!text.isEmpty()) {
            line("!", text);
        }
    }
}
