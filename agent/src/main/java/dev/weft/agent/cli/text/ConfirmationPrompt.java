package dev.weft.agent.cli.text;

import dev.weft.program.command.CliException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Set;

/** Asks the user to confirm an irreversible action. */
public final class ConfirmationPrompt {
    private static final Set<String> YES = Set.of("y", "yes");

    private ConfirmationPrompt() {}

    /** @throws CliException unless the answer is yes */
    public static void ask(InputStream input, PrintWriter terminal, String text) {
        terminal.println(text);
        if (!answersYes(input, terminal, "Continue?")) {
            throw new CliException("nothing was done");
        }
    }

    public static boolean answersYes(InputStream input, PrintWriter terminal, String question) {
        terminal.print(question + " [y/N] ");
        terminal.flush();
        try {
            String answer = new BufferedReader(new InputStreamReader(input, StandardCharsets.UTF_8)).readLine();
            return answer != null && YES.contains(answer.strip().toLowerCase(Locale.ROOT));
        } catch (IOException e) {
            throw new CliException("there was no answer, so nothing was done: " + e.getMessage(), e);
        }
    }
}
