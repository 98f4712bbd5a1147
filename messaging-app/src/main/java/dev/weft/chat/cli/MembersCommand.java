package dev.weft.chat.cli;

import dev.weft.chat.cli.command.ChatCommand;
import dev.weft.chat.terminal.model.Member;
import dev.weft.chat.text.SafeText;
import dev.weft.program.json.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/** Lists the members. */
@Command(
        name = "members",
        description = "Show the members, and who is online.",
        footer = {"", "Examples:", "  weft-chat members"})
final class MembersCommand extends ChatCommand {
    private static final int MIN_NAME_COLUMNS = 16;

    @Option(names = "--json", description = "Print the daemon's answer as JSON.")
    private boolean json;

    @Option(names = "--verbose", description = "Show the agent's status and the chat connection separately.")
    private boolean isVerbose;

    private static String status(JsonNode member) {
        return SafeText.line(
                member.path("planned").asString(member.path("status").asString()));
    }

    private static String connection(JsonNode member) {
        return member.path("self").asBoolean()
                ? "this one"
                : member.path("chat").asString();
    }

    @Override
    protected void run() throws Exception {
        JsonNode answer = daemon().get("/v1/members");
        if (json) {
            out().println(Json.pretty(answer));
            return;
        }
        int names = MIN_NAME_COLUMNS;
        for (JsonNode member : answer.path("members")) {
            names = Math.max(names, Member.where(member).length());
        }
        String columns = "%-" + names + (isVerbose ? "s %-10s %-12s" : "s %-14s %-19s") + " %-7s %s%s%n";
        out().printf(columns, "NAME", "STATUS", isVerbose ? "CHAT" : "LAST SEEN", "QUEUED", "UNREAD", "");
        for (JsonNode member : answer.path("members")) {
            out().printf(
                            columns,
                            Member.where(member),
                            isVerbose ? status(member) : Member.state(member),
                            isVerbose ? connection(member) : Member.lastSeen(member),
                            member.path("queued").asLong(),
                            member.path("unread").asLong(),
                            member.path("forked").asBoolean() ? "  has signed two histories" : "");
        }
    }
}
