package dev.weft.agent.cli.rules;

import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.cli.text.ConfirmationPrompt;
import dev.weft.program.command.CliException;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/** Whoever sits at the terminal. Questions bypass the standard streams, which may be pipes. */
final class Person {
    private static final Path TERMINAL = Path.of("/dev/tty");

    private final WeftCommand command;
    private final boolean hasControllingTerminal;

    private Person(WeftCommand command, boolean hasControllingTerminal) {
        this.command = command;
        this.hasControllingTerminal = hasControllingTerminal;
    }

    /** Null if there is nobody to ask. */
    static @Nullable Person at(WeftCommand command) {
        if (!command.weft().isWatched()) {
            return null;
        }
        try {
            Files.newInputStream(TERMINAL).close();
            return new Person(command, true);
        } catch (IOException e) {
            // As under 'su -c'.
            return command.weft().isInteractive() ? new Person(command, false) : null;
        }
    }

    boolean agrees(String question) {
        if (!hasControllingTerminal) {
            return ConfirmationPrompt.answersYes(command.weft().input(), command.err(), question);
        }
        try (InputStream keys = Files.newInputStream(TERMINAL);
                PrintWriter screen = new PrintWriter(Files.newBufferedWriter(TERMINAL, StandardOpenOption.WRITE))) {
            return ConfirmationPrompt.answersYes(keys, screen, question);
        } catch (IOException e) {
            throw new CliException("cannot ask on the terminal, so nothing was signed: " + e.getMessage(), e);
        }
    }
}
