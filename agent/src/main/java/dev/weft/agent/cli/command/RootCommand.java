package dev.weft.agent.cli.command;

import java.io.InputStream;
import java.util.Map;

/** The context that subcommands get from {@code weft} itself. */
public interface RootCommand {
    /** The options that precede the command. */
    Locations locations();

    /** Whether a user is at a terminal and can be prompted. */
    boolean isInteractive();

    /** Whether a user watches at a terminal, even if the input comes from a pipe. */
    boolean isWatched();

    InputStream input();

    Map<String, String> environment();
}
