package dev.weft.program.command;

import picocli.CommandLine.Option;

/** A program's top-level options, given before any command; picocli handles them. */
public final class ProgramOptions {
    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help; '${COMMAND-FULL-NAME} COMMAND --help' shows a command's.")
    boolean isHelpAsked;

    @Option(
            names = {"-V", "--version"},
            versionHelp = true,
            description = "Show the version.")
    boolean isVersionAsked;
}
