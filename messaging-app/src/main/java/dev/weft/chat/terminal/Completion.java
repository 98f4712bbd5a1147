package dev.weft.chat.terminal;

import dev.weft.chat.terminal.model.Input;
import dev.weft.chat.text.Mentions;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Completes commands and their name arguments. */
final class Completion {
    private static final Pattern BEFORE_WORD = Pattern.compile("[ \\n]|" + Mentions.UNSPACED + "(?=@)");

    private Completion() {}

    /**
     * The completed text before the cursor, using the common prefix if there are several candidates. Empty if there is
     * nothing to add.
     */
    static Optional<String> complete(String before, List<String> names) {
        List<String> found = candidates(before, names);
        if (found.isEmpty()) {
            return Optional.empty();
        }
        String start = before.substring(0, wordAt(before));
        String word = found.size() == 1 ? found.get(0) + " " : common(found);
        String completed = start + word;
        return completed.length() > before.length() ? Optional.of(completed) : Optional.empty();
    }

    private static int wordAt(String before) {
        return BEFORE_WORD
                .matcher(before)
                .results()
                .mapToInt(MatchResult::end)
                .max()
                .orElse(0);
    }

    /** The possible completions of the word before the cursor. */
    static List<String> candidates(String before, List<String> names) {
        String word = before.substring(wordAt(before));
        if (word.startsWith(Mentions.SIGN)) {
            return starting(
                    word,
                    Stream.concat(Stream.of("all"), names.stream().filter(name -> !name.startsWith("#")))
                            .map(name -> Mentions.SIGN + name));
        }
        if (!before.startsWith("/")) {
            return List.of();
        }
        int blank = before.indexOf(' ');
        if (blank < 0) {
            return starting(before, Input.COMMANDS.stream().map(Input.Help::word));
        }
        String command = before.substring(0, blank);
        String rest = before.substring(blank + 1);
        if (rest.contains(" ")) {
            return List.of();
        }
        List<String> possible = new ArrayList<>(names);
        if (command.equals("/to") || command.endsWith("mute")) {
            possible.add("everyone");
        } else if (command.equals("/leave")) {
            possible.removeIf(name -> !name.startsWith("#"));
        } else if (!command.equals("/dm")) {
            return List.of();
        }
        return starting(rest, possible.stream());
    }

    private static List<String> starting(String start, Stream<String> words) {
        String lower = start.toLowerCase(Locale.ROOT);
        return words.filter(word -> word.toLowerCase(Locale.ROOT).startsWith(lower))
                .sorted()
                .toList();
    }

    private static String common(List<String> words) {
        String common = words.get(0);
        for (String word : words) {
            while (!word.startsWith(common)) {
                common = common.substring(0, common.length() - 1);
            }
        }
        return common;
    }
}
