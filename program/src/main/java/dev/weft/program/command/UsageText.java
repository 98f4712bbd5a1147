package dev.weft.program.command;

import java.util.Collection;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Describes command-line errors to the user. */
public final class UsageText {
    private UsageText() {}

    public static String of(ParameterException e) {
        if (e instanceof UnmatchedArgumentException unmatched) {
            return of(unmatched);
        }
        return String.valueOf(e.getMessage()).replaceFirst(" is not an? (int|long)$", " is not a whole number");
    }

    private static String of(UnmatchedArgumentException e) {
        String first = e.getUnmatched().get(0);
        if (e.isUnknownOption()) {
            String name = first.split("=", 2)[0];
            CommandSpec command = e.getCommandLine().getCommandSpec();
            String hint = command.preprocessor() instanceof OptionHint hinting ? hinting.ofUnknownOption() : "";
            return "unknown option '" + name + "'"
                    + didYouMean(name, command.optionsMap().keySet()) + hint;
        }
        return e.getCommandLine().getSubcommands().isEmpty()
                ? "unexpected argument '" + first + "'"
                : "unknown command '" + first + "'"
                        + didYouMean(first, e.getCommandLine().getSubcommands().keySet());
    }

    /** A "did you mean" suffix for a message; empty if no word is close. */
    public static String didYouMean(String typed, Collection<String> words) {
        return TypoSuggestion.of(typed, words)
                .map(word -> "; did you mean '" + word + "'?")
                .orElse("");
    }
}
