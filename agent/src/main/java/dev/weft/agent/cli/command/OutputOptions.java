package dev.weft.agent.cli.command;

import dev.weft.agent.cli.text.Screen;
import picocli.CommandLine.Option;

/** Options for how a command prints the agent's response. */
public final class OutputOptions {
    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Option(names = "--no-color", description = "No colours, even on a terminal.")
    private boolean noColour;

    public boolean isJson() {
        return json;
    }

    public Screen screen(WeftCommand command) {
        return Screen.of(command.out(), noColour, command.weft().environment());
    }
}
