package dev.weft.chat.cli;

import dev.weft.chat.cli.command.ChatCommand;
import dev.weft.chat.cli.text.PreferencesText;
import dev.weft.chat.terminal.DaemonClient;
import dev.weft.program.json.Json;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** Mutes or unmutes a conversation. A muted conversation notifies only on mentions. */
@Command(
        name = "mute",
        description = "Mute a conversation, so that only mentions notify you.",
        footer = {
            "",
            "Without a name it shows what is muted. Unread messages are still counted.",
            "",
            "Examples:",
            "  weft-chat mute everyone",
            "  weft-chat mute node2 --off",
        })
final class MuteCommand extends ChatCommand {
    @Parameters(arity = "0..1", paramLabel = "NAME", description = "A member's name, a '#room', or 'everyone'.")
    private @Nullable String name;

    @Option(names = "--off", description = "Unmute it.")
    private boolean off;

    @Option(names = "--json", description = "Print what is muted as JSON.")
    private boolean json;

    @Override
    protected void run() throws Exception {
        DaemonClient daemon = daemon();
        JsonNode preferences = name == null
                ? PreferencesText.ask(daemon)
                : daemon.post("/v1/mute", Json.object().put("with", name).put("muted", !off));
        out().println(json ? Json.pretty(preferences) : PreferencesText.muted(preferences, daemon));
    }
}
