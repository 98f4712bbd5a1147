package dev.weft.agent.cli.command;

import java.util.function.Consumer;
import picocli.CommandLine.Option;

/** A command that prints a few lines, or JSON instead. */
public abstract class JsonCommand extends WeftCommand {
    @Option(names = "--json", description = "Print JSON.")
    protected boolean json;

    /** Prints the answer as JSON if that was asked for, and otherwise by {@code text}. */
    protected final <T> void present(T answer, Consumer<T> text) {
        if (json) {
            printJson(answer);
        } else {
            text.accept(answer);
        }
    }
}
