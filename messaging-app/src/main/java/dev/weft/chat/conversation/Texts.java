package dev.weft.chat.conversation;

import dev.weft.chat.text.ContentCodec;
import dev.weft.chat.text.FileLink;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/** Validates and reads message texts. */
public final class Texts {
    private Texts() {}

    public static boolean isRefused(String text) {
        return text.isEmpty() || length(text) > ChatLimits.MAX_TEXT_BYTES;
    }

    /** A message's text field without the header of an operation. */
    public static String ownWords(String text) {
        return ContentCodec.decode(text).words();
    }

    /** What a search finds a message by: its own words, and of its files only the names. */
    public static String searched(String text) {
        return FileLink.named(ownWords(text));
    }

    /** The length in UTF-8 bytes; some value above the limit when the text is too long or not valid Unicode. */
    static int length(String text) {
        if (text.length() > ChatLimits.MAX_TEXT_BYTES) {
            return text.length();
        }
        try {
            return StandardCharsets.UTF_8
                    .newEncoder()
                    .encode(CharBuffer.wrap(text))
                    .remaining();
        } catch (CharacterCodingException e) {
            return Integer.MAX_VALUE;
        }
    }
}
