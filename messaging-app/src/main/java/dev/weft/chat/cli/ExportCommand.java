package dev.weft.chat.cli;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weft.chat.cli.command.ChatCommand;
import dev.weft.chat.cli.text.ConversationResolver;
import dev.weft.chat.cli.text.HtmlLog;
import dev.weft.chat.cli.text.ItemLine;
import dev.weft.chat.terminal.DaemonClient;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Exports the whole locally stored conversation. */
@Command(
        name = "export",
        description = "Print the whole conversation that this machine keeps, oldest first.",
        footer = {
            "",
            "One line of JSON for each item, as 'log --json' prints them; or a page that any browser shows.",
            "",
            "Examples:",
            "  weft-chat export > chat.jsonl",
            "  weft-chat export --with node2 --html > node2.html",
        })
final class ExportCommand extends ChatCommand {
    private static final String PAGE_ITEMS = "500";
    /** A cursor that sorts before every item. */
    private static final String BEGINNING = "0".repeat(64);

    @Option(names = "--with", paramLabel = "NAME", description = "Only direct messages with this member, or a '#room'.")
    private @Nullable String with;

    @Option(names = "--html", description = "Print a page for browsers.")
    private boolean html;

    @Override
    protected void run() throws Exception {
        DaemonClient daemon = daemon();
        Map<String, String> place = new LinkedHashMap<>(Map.of("limit", PAGE_ITEMS));
        if (with != null) {
            place.put("with", ConversationResolver.chatId(daemon, with));
        }
        if (html) {
            out().println(HtmlLog.head(daemon.get("/v1/status", Map.of())));
        }
        String after = BEGINNING;
        for (boolean more = true; more && !out().checkError(); ) {
            place.put("after", after);
            JsonNode page = daemon.get("/v1/conversation", place);
            for (JsonNode item : page.path("items")) {
                if (!html || ItemLine.isShown(item)) {
                    out().println(html ? HtmlLog.row(item) : item.toString());
                }
                after = item.path("order").asText();
            }
            more = page.path("more").asBoolean();
        }
        if (html) {
            out().println(HtmlLog.END);
        }
    }
}
