package dev.weft.program.command;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;

/** Suggests the word that was probably meant, within a typo or two. */
public final class TypoSuggestion {
    /** Longer words may contain more typos. */
    private static final int LETTERS_PER_TYPO = 3;

    private TypoSuggestion() {}

    public static Optional<String> of(String typed, Collection<String> words) {
        String plain = typed.toLowerCase(Locale.ROOT);
        int allowed = Math.max(1, plain.replaceFirst("^-+", "").length() / LETTERS_PER_TYPO);
        return words.stream()
                .filter(word -> Math.abs(word.length() - plain.length()) <= allowed)
                .min(Comparator.comparingInt((String word) -> editDistance(plain, word))
                        .thenComparing(word -> word))
                .filter(word -> editDistance(plain, word) <= allowed);
    }

    /** The edit distance, counting wrong, missing, extra and transposed letters. */
    private static int editDistance(String typed, String word) {
        int[][] editDistance = new int[typed.length() + 1][word.length() + 1];
        for (int i = 0; i <= typed.length(); i++) {
            for (int j = 0; j <= word.length(); j++) {
                if (i == 0 || j == 0) {
                    editDistance[i][j] = i + j;
                    continue;
                }
                int same = typed.charAt(i - 1) == word.charAt(j - 1) ? 0 : 1;
                editDistance[i][j] = Math.min(
                        editDistance[i - 1][j - 1] + same,
                        1 + Math.min(editDistance[i - 1][j], editDistance[i][j - 1]));
                if (i > 1
                        && j > 1
                        && typed.charAt(i - 1) == word.charAt(j - 2)
                        && typed.charAt(i - 2) == word.charAt(j - 1)) {
                    editDistance[i][j] = Math.min(editDistance[i][j], 1 + editDistance[i - 2][j - 2]);
                }
            }
        }
        return editDistance[typed.length()][word.length()];
    }
}
