package dev.weft.controlplane.encoding;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.Charsets;
import org.apache.commons.io.input.BOMInputStream;

/** The one place where the bytes of a user's file or pipe become text. */
public final class SavedText {
    private SavedText() {}

    /** Reads UTF-8, unless a byte order mark names another encoding. */
    public static String decode(byte[] bytes) throws IOException {
        return decode(bytes, StandardCharsets.UTF_8);
    }

    /**
     * Reads the encoding that a byte order mark names, or else the given one. The mark is not part of the result.
     *
     * @throws IOException if the bytes are no text; its message names the line and the remedy
     */
    public static String decode(byte[] bytes, Charset unmarked) throws IOException {
        try (BOMInputStream in = BOMInputStream.builder()
                .setByteArray(bytes)
                .setByteOrderMarks(
                        ByteOrderMark.UTF_8,
                        ByteOrderMark.UTF_16LE,
                        ByteOrderMark.UTF_16BE,
                        ByteOrderMark.UTF_32LE,
                        ByteOrderMark.UTF_32BE)
                .get()) {
            Charset charset = Charsets.toCharset(in.getBOMCharsetName(), unmarked);
            ByteBuffer rest = ByteBuffer.wrap(in.readAllBytes());
            String text;
            try {
                text = charset.newDecoder().decode(rest).toString();
            } catch (CharacterCodingException e) {
                throw noText(charset.decode(rest.flip()), charset);
            }
            // No text has a NUL, but binary files and UTF-16 without a mark can be valid UTF-8 that is full of them.
            if (text.indexOf('\0') >= 0) {
                throw noText(text.substring(0, text.indexOf('\0')), charset);
            }
            return text;
        }
    }

    private static IOException noText(CharSequence before, Charset charset) {
        long line = 1 + before.chars().filter(unit -> unit == '\n').count();
        return new IOException("line " + line + " is not text in " + charset + ": save it as UTF-8");
    }
}
