package dev.weft.agent.cli.command;

import dev.weft.agent.cli.text.Screen;
import picocli.CommandLine.Option;

/** Options for how a command prints a table. */
public class ScreenOptions {
    static final String WIDE = "Show everything, even if the terminal is too narrow for it.";

    @Option(names = "--no-color", description = "No colours, even on a terminal.")
    private boolean noColour;

    @Option(names = "--wide", description = WIDE)
    private boolean wide;

    public Screen screen(WeftCommand command) {
        Screen screen = Screen.of(command.out(), noColour, command.weft().environment());
        return wide ? screen.wide() : screen;
    }
}
