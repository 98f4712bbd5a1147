package dev.weft.controlplane.encoding;

import java.nio.charset.StandardCharsets;

/** Decodes a text file that a user may have saved on another system. */
public final class SavedText {
    private SavedText() {}

    /** Reads UTF-8, or UTF-16 that has a byte-order mark. The mark is not part of the result. */
    public static String decode(byte[] bytes) {
        boolean isUtf16 = bytes.length >= 2 && (bytes[0] & bytes[1] & 0xFE) == 0xFE && bytes[0] != bytes[1];
        String text = new String(bytes, isUtf16 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8);
        return text.startsWith("\uFEFF") ? text.substring(1) : text;
    }
}
