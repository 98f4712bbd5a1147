package dev.weft.controlplane.identity;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.random.RandomGenerator;

/**
 * The secret behind a network's recovery key: 128 random bits and a 16-bit checksum, as nine proquints, which are
 * pronounceable words of five letters.
 */
public final class RecoveryPhrase {
    private static final int WORDS = 9;
    private static final int SECRET_BYTES = 16;
    private static final int WORD_LETTERS = 5;
    private static final String CONSONANTS = "bdfghjklmnprstvz";
    private static final String VOWELS = "aiou";
    private static final byte[] KEY_DOMAIN = "weft-recovery-key-1\0".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] CHECK_DOMAIN = "weft-recovery-check-1\0".getBytes(StandardCharsets.US_ASCII);

    private final byte[] secret;

    private RecoveryPhrase(byte[] secret) {
        this.secret = secret;
    }

    public static RecoveryPhrase random(RandomGenerator random) {
        byte[] secret = new byte[SECRET_BYTES];
        random.nextBytes(secret);
        return new RecoveryPhrase(secret);
    }

    /**
     * Reads a phrase in either case, with anything but letters between its words.
     *
     * @throws IllegalArgumentException with a message that holds no part of the phrase
     */
    public static RecoveryPhrase parse(String text) {
        List<String> words = words(text);
        if (words.size() != WORDS) {
            // A digit or a sign in the place of a letter has split a word in two.
            for (int position = 1; position < words.size() && words.size() > WORDS; position++) {
                if (words.get(position - 1).length() + words.get(position).length() <= WORD_LETTERS) {
                    throw mistyped(position);
                }
            }
            throw new IllegalArgumentException("a recovery phrase has " + WORDS + " words, not " + words.size());
        }
        ByteBuffer bits = ByteBuffer.allocate(Short.BYTES * WORDS);
        for (int position = 0; position < WORDS; position++) {
            bits.putShort(valueOf(words.get(position), position + 1));
        }
        RecoveryPhrase phrase = new RecoveryPhrase(Arrays.copyOf(bits.array(), SECRET_BYTES));
        if (!Arrays.equals(phrase.withChecksum(), bits.array())) {
            throw new IllegalArgumentException("the recovery phrase has a wrong letter, or its words are out of order");
        }
        return phrase;
    }

    /** Whether the text has all its words, so that a prompt need not wait for another line. */
    public static boolean isComplete(String text) {
        return words(text).size() >= WORDS;
    }

    private static List<String> words(String text) {
        return Arrays.stream(text.toLowerCase(Locale.ROOT).split("\\P{L}+"))
                .filter(word -> !word.isEmpty())
                .toList();
    }

    private static short valueOf(String word, int position) {
        int value = 0;
        for (int letter = 0; letter < WORD_LETTERS; letter++) {
            String alphabet = alphabet(letter);
            int digit = word.length() == WORD_LETTERS ? alphabet.indexOf(word.charAt(letter)) : -1;
            if (digit < 0) {
                throw mistyped(position);
            }
            value = value * alphabet.length() + digit;
        }
        return (short) value;
    }

    private static IllegalArgumentException mistyped(int position) {
        return new IllegalArgumentException("word " + position + " of the recovery phrase is mistyped: each has"
                + " five letters and no digit, with a, i, o or u in the second and fourth place");
    }

    private static String alphabet(int letter) {
        return letter % 2 == 0 ? CONSONANTS : VOWELS;
    }

    private byte[] withChecksum() {
        return ByteBuffer.allocate(Short.BYTES * WORDS)
                .put(secret)
                .put(Hashes.sha256(CHECK_DOMAIN, secret), 0, Short.BYTES)
                .array();
    }

    /** The words, which are a secret. */
    public String reveal() {
        ByteBuffer bits = ByteBuffer.wrap(withChecksum());
        List<String> words = new ArrayList<>();
        while (bits.hasRemaining()) {
            int value = Short.toUnsignedInt(bits.getShort());
            char[] word = new char[WORD_LETTERS];
            for (int letter = WORD_LETTERS - 1; letter >= 0; letter--) {
                String alphabet = alphabet(letter);
                word[letter] = alphabet.charAt(value % alphabet.length());
                value /= alphabet.length();
            }
            words.add(new String(word));
        }
        return String.join(" ", words);
    }

    /** The Ed25519 key. */
    public PrivateKey32 key() {
        return PrivateKey32.fromBytes(Hashes.sha256(KEY_DOMAIN, secret));
    }

    @Override
    public String toString() {
        return "RecoveryPhrase[hidden]";
    }
}
