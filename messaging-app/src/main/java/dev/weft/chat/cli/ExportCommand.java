package dev.weft.chat.cli;

import dev.weft.chat.cli.command.ChatCommand;
import dev.weft.chat.cli.text.ConversationResolver;
import dev.weft.chat.cli.text.HtmlLog;
import dev.weft.chat.terminal.DaemonClient;
import dev.weft.chat.terminal.model.Item;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/** Exports the whole locally stored conversation. */
@Command(
        name = "export",
        description = "Print all messages that this machine keeps, including direct messages and rooms.",
        footer = {
            "",
            "One line of JSON for each item, as 'log --json' prints them, or a web page. Before you share an export,",
            "limit it to one conversation with --with.",
            "",
            "Examples:",
            "  weft-chat export > chat.jsonl",
            "  weft-chat export --with everyone --html > everyone.html",
            "  weft-chat export --with node2 --html > node2.html",
        })
final class ExportCommand extends ChatCommand {
    private static final String PAGE_ITEMS = "500";
    /** A cursor that sorts before every item. */
    private static final String BEGINNING = "0".repeat(64);

    @Option(
            names = "--with",
            paramLabel = "NAME",
            description = "Only one conversation: a member's name, a '#room', or 'everyone' (also 'group').")
    private @Nullable String with;

    @Option(names = "--html", description = "Print a web page.")
    private boolean html;

    @Override
    protected void run() throws Exception {
        DaemonClient daemon = daemon();
        Map<String, String> place = new LinkedHashMap<>(Map.of("limit", PAGE_ITEMS));
        if (with != null) {
            place.put("with", ConversationResolver.chatId(daemon, with));
        }
        if (html) {
            out().println(HtmlLog.head(daemon.get("/v1/status"), contents(place.get("with"))));
        }
        String after = BEGINNING;
        boolean hasPrivate = false;
        for (boolean more = true; more && !out().checkError(); ) {
            place.put("after", after);
            JsonNode page = daemon.get("/v1/conversation", place);
            for (JsonNode item : page.path("items")) {
                if (!html || !Item.isAddition(item)) {
                    out().println(html ? HtmlLog.row(item) : item.toString());
                }
                after = item.path("order").asString();
                hasPrivate |= item.has("to") || item.has("room");
            }
            more = page.path("more").asBoolean();
        }
        if (html) {
            out().println(HtmlLog.END);
        }
        if (hasPrivate && with == null) {
            err().println("weft-chat: this export includes direct messages or rooms; --with everyone leaves them out");
        }
    }

    private String contents(@Nullable String conversation) {
        if (conversation == null) {
            return "Private: all conversations, including direct messages and rooms.";
        }
        return conversation.equals(ConversationResolver.GROUP)
                ? "Messages to Everyone."
                : "Private: the conversation with " + with + ".";
    }
}
