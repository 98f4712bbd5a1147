package dev.weft.chat.cli;

import dev.weft.chat.cli.command.ChatCommand;
import dev.weft.chat.cli.text.PreferencesText;
import dev.weft.chat.terminal.DaemonClient;
import dev.weft.chat.text.Span;
import dev.weft.program.command.CliException;
import dev.weft.program.json.Json;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Pauses and resumes notifications. */
@Command(
        name = "quiet",
        description = "Pause all notifications.",
        footer = {
            "",
            "Without an argument it shows whether notifications are on.",
            "",
            "Examples:",
            "  weft-chat quiet 2h",
            "  weft-chat quiet on",
            "  weft-chat quiet off",
        })
final class QuietCommand extends ChatCommand {
    @Parameters(
            arity = "0..1",
            paramLabel = "HOW_LONG",
            description = "30m, 2h or 1d; 'on' until you end it, 'off' to end it.")
    private @Nullable String span;

    @Option(names = "--json", description = "Print it as JSON.")
    private boolean json;

    @Override
    protected void run() throws Exception {
        DaemonClient daemon = daemon();
        JsonNode preferences = span == null ? PreferencesText.ask(daemon) : daemon.post("/v1/quiet", requestBody(span));
        out().println(json ? Json.pretty(preferences) : PreferencesText.quiet(preferences));
    }

    private static ObjectNode requestBody(String typed) {
        return DaemonClient.quiet(typed)
                .orElseThrow(() -> new CliException("'" + typed + "' is neither 'on', 'off' nor a time " + Span.FORMS));
    }
}
