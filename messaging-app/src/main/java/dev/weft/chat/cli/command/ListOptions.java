package dev.weft.chat.cli.command;

import picocli.CommandLine.Option;

/** The options of commands that list messages. */
public final class ListOptions {
    @Option(
            names = "--limit",
            paramLabel = "N",
            defaultValue = "50",
            description = "How many, 1 to 500 (default: ${DEFAULT-VALUE}).")
    public int limit;

    @Option(names = "--json", description = "Print one line of JSON for each item.")
    public boolean json;
}
