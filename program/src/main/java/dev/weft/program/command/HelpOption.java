package dev.weft.program.command;

import picocli.CommandLine.Option;

/** The help option of every command; picocli handles it. */
public final class HelpOption {
    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help.")
    boolean isAsked;
}
