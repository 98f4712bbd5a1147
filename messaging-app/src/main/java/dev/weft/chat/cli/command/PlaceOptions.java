package dev.weft.chat.cli.command;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options that select the chat. They may appear before or after the subcommand. */
public final class PlaceOptions {
    @Option(
            names = "--state",
            paramLabel = "DIR",
            description = "Keys and messages (default: $WEFT_CHAT_STATE, else ~/.local/state/weft-chat).")
    @Nullable
    public Path state;

    @Option(
            names = "--instance",
            paramLabel = "NAME",
            description = "The agent's network, where this machine is in several (default: $WEFT_INSTANCE, else weft).")
    @Nullable
    public String instance;
}
