package dev.weft.program.command;

import java.util.Collection;
import java.util.Map;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Describes command-line errors to the user. */
public final class UsageText {
    private UsageText() {}

    static String of(ParameterException e, Map<String, String> synonyms) {
        if (e instanceof UnmatchedArgumentException unmatched) {
            return of(unmatched, synonyms);
        }
        return String.valueOf(e.getMessage());
    }

    private static String of(UnmatchedArgumentException e, Map<String, String> synonyms) {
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
                        + (synonyms.containsKey(first)
                                ? suggesting(synonyms.get(first))
                                : didYouMean(
                                        first,
                                        e.getCommandLine().getSubcommands().keySet()));
    }

    /** A "did you mean" suffix for a message; empty if no word is close. */
    public static String didYouMean(String typed, Collection<String> words) {
        return TypoSuggestion.of(typed, words).map(UsageText::suggesting).orElse("");
    }

    private static String suggesting(String word) {
        return "; did you mean '" + word + "'?";
    }
}
