package dev.weft.chat.cli;

import dev.weft.chat.cli.command.ChatCommand;
import dev.weft.chat.cli.command.ListOptions;
import dev.weft.chat.cli.text.ConversationResolver;
import dev.weft.chat.cli.text.ItemLine;
import dev.weft.chat.cli.text.PositionArgument;
import dev.weft.chat.terminal.DaemonClient;
import dev.weft.chat.terminal.DaemonException;
import dev.weft.chat.terminal.drawing.MembershipSummary;
import dev.weft.chat.terminal.model.Item;
import dev.weft.chat.terminal.model.Member;
import dev.weft.chat.text.SafeText;
import dev.weft.program.command.Terminal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/** Shows the conversation. */
@Command(
        name = "log",
        description = "Show the newest messages, oldest first.",
        footer = {
            "",
            "Consecutive membership changes share a line, except with --events. With --json each item is one",
            "line; give the 'id' of the first one to --before to see what came earlier.",
            "",
            "Examples:",
            "  weft-chat log --limit 10",
            "  weft-chat log --with node2",
            "  weft-chat log --with '#ops'",
            "  weft-chat log --before 10:30",
            "  weft-chat log --before \"2026-12-18 10:30\" --limit 500",
            "  weft-chat log --json | jq -r .text",
        })
final class LogCommand extends ChatCommand {
    @Mixin
    private final ListOptions list = new ListOptions();

    @Option(
            names = "--with",
            paramLabel = "NAME",
            description = "Only one conversation: a member's name, a '#room', or 'everyone' (also 'group').")
    private @Nullable String with;

    @Option(
            names = "--before",
            paramLabel = "PLACE",
            description = "Show what comes before a message, named by its id, or before a time.")
    private @Nullable String before;

    @Option(names = "--events", description = "Show each membership change on its own line, with its reason.")
    private boolean events;

    @Override
    protected void run() throws Exception {
        requireLimit(list.limit);
        DaemonClient daemon = daemon();
        Map<String, String> parameters = new LinkedHashMap<>();

        if (with != null) {
            parameters.put("with", ConversationResolver.chatId(daemon, with));
        }
        if (before != null) {
            parameters.put("before", PositionArgument.order(daemon, before));
        }
        Deque<JsonNode> items = new ArrayDeque<>();
        boolean hasMore = load(daemon, parameters, items);
        List<JsonNode> run = new ArrayList<>();
        for (JsonNode item : items) {
            if (list.json) {
                out().println(item);
            } else if (!events && item.path("kind").asString().equals("membership")) {
                run.add(item);
            } else {
                printRun(run);
                out().println(list.line(item));
            }
        }
        printRun(run);
        // The hint is for interactive users; a script knows what it asked for.
        if (hasMore && !list.json && Terminal.is(Terminal.OUTPUT)) {
            err().println("There is more: weft-chat log --before \""
                    + ItemLine.time(items.getFirst().path("at").asString()) + "\"");
        }
    }

    /** Reads back until the limit is reached; reactions and edits count only as JSON. Returns whether there is more. */
    private boolean load(DaemonClient daemon, Map<String, String> parameters, Deque<JsonNode> items)
            throws DaemonException {
        boolean hasMore = true;
        while (hasMore && items.size() < list.limit) {
            parameters.put("limit", Integer.toString(list.limit - items.size()));
            JsonNode page = daemon.get("/v1/conversation", parameters);
            JsonNode found = page.path("items");
            hasMore = page.path("more").asBoolean();
            for (int place = found.size() - 1; place >= 0; place--) {
                if (list.json || !Item.isAddition(found.get(place))) {
                    items.addFirst(found.get(place));
                }
            }
            parameters.put("before", found.path(0).path("order").asString());
        }
        return hasMore;
    }

    private void printRun(List<JsonNode> run) {
        if (run.size() == 1) {
            out().println(list.line(run.get(0)));
        } else if (!run.isEmpty()) {
            MembershipSummary changes = new MembershipSummary();
            run.forEach(item -> changes.add(
                    Member.nameOf(item.path("member")), item.path("event").asString()));
            String at = ItemLine.time(run.getLast().path("at").asString());
            out().println(SafeText.line(at + "  * " + changes.text()));
        }
        run.clear();
    }
}
