package dev.weft.agent.cli.command;

import picocli.CommandLine.Option;

/** Options for how a command prints the agent's response. */
public final class OutputOptions extends ScreenOptions {

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    public boolean isJson() {
        return json;
    }
}
