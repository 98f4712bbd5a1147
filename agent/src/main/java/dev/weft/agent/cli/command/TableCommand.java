package dev.weft.agent.cli.command;

import java.util.function.Consumer;
import picocli.CommandLine.Mixin;

/** A command that fits what it prints to the terminal, or prints JSON instead. */
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
public abstract class TableCommand extends WeftCommand {
    @Mixin
    protected OutputOptions output;

    /** Prints the answer as JSON if that was asked for, and otherwise by {@code text}. */
    protected final <T> void present(T answer, Consumer<T> text) {
        if (output.isJson()) {
            printJson(answer);
        } else {
            text.accept(answer);
        }
    }
}
