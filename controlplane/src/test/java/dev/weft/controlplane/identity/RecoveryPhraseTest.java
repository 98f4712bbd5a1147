package dev.weft.controlplane.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class RecoveryPhraseTest {
    private final RecoveryPhrase phrase = RecoveryPhrase.random(new Random(7));
    private final String words = phrase.reveal();

    /** A phrase on paper has to give the same key in every later version. */
    @Test
    void theWordsAndTheirKeyNeverChange() {
        assertThat(words + " " + new BouncyCastleCrypto().signingPublicKey(phrase.key()))
                .isEqualTo(
                        "nohil buvur dobuh livog jopih sokuz gohar lisaf pikig /DY5Y4RtRBdmHb0jhnnr2p0Fi+eqGgAfN4SUFCDSaQM=");
    }

    @Test
    void phraseIsParsedInCommonNotations() {
        for (String typed : List.of(
                words.toUpperCase(Locale.ROOT),
                "\uFEFF  " + words.replace(" ", "\r\n") + "\r\n",
                "\"" + words.replace(" ", ", ") + "\"",
                words.replace(' ', '-'),
                words.replace(' ', '\u00a0'),
                "1. " + words.replace(" ", " 2. "))) {
            assertThat(RecoveryPhrase.parse(typed).reveal()).isEqualTo(words);
        }
    }

    @Test
    void digitInPlaceOfAnyLetterNamesItsWord() {
        for (int at = 0; at < words.length(); at++) {
            if (words.charAt(at) != ' ') {
                String typed = words.substring(0, at) + "0" + words.substring(at + 1);
                assertThatThrownBy(() -> RecoveryPhrase.parse(typed))
                        .hasMessageStartingWith("word " + (at / 6 + 1) + " of");
            }
        }
        assertThatThrownBy(() -> RecoveryPhrase.parse(words + " babab")).hasMessageContaining("9 words, not 10");
    }

    @Test
    void aMistakeIsNamedWithoutRepeatingTheSecret() {
        String swapped = words.substring(6, 12) + words.substring(0, 6) + words.substring(12);
        Map.of(
                        words.substring(6),
                        "9 words, not 8",
                        words.substring(0, 7) + "e" + words.substring(8),
                        "word 2",
                        swapped,
                        "out of order")
                .forEach((typed, cause) -> assertThatThrownBy(() -> RecoveryPhrase.parse(typed))
                        .hasMessageContaining(cause)
                        .hasMessageNotContaining(words.substring(12, 17)));
        assertThat(phrase.toString()).doesNotContain(words.substring(0, 5));
    }
}
