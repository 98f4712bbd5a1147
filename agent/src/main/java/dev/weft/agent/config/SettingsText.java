package dev.weft.agent.config;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;

/**
 * Decodes a settings file. TOML must be UTF-8; a leading byte-order mark is skipped, and the line endings of other
 * systems are normalized.
 */
final class SettingsText {
    private static final char MARK = '\ufeff';

    private SettingsText() {}

    /**
     * Decodes the bytes.
     *
     * @throws WrongEncodingException with the first line that is not UTF-8
     */
    static String of(byte[] bytes) throws WrongEncodingException {
        refuseUtf16(bytes);
        CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
        ByteBuffer in = ByteBuffer.wrap(bytes);
        CharBuffer out = CharBuffer.allocate(bytes.length);
        CoderResult result = decoder.decode(in, out, true);
        String text = out.flip().toString().replaceAll("\r\n?", "\n");
        if (result.isError()) {
            int found = bytes[in.position()] & 0xff;
            int line = 1 + (int) text.chars().filter(c -> c == '\n').count();
            throw new WrongEncodingException(SettingsFault.ofLine(
                    line,
                    "the byte 0x%02x is not UTF-8; the file was saved in another encoding, such as Latin-1 ('%s' there):"
                                    .formatted(
                                            found, new String(new byte[] {(byte) found}, StandardCharsets.ISO_8859_1))
                            + " save it as UTF-8"));
        }
        return !text.isEmpty() && text.charAt(0) == MARK ? text.substring(1) : text;
    }

    /**
     * Also detects UTF-16 without a byte-order mark: settings start with an ASCII character, which UTF-16 pairs with a
     * zero byte.
     */
    private static void refuseUtf16(byte[] bytes) throws WrongEncodingException {
        if (bytes.length < 2) {
            return;
        }
        int first = bytes[0] & 0xff;
        int second = bytes[1] & 0xff;
        if ((first == 0xff && second == 0xfe) || (first == 0xfe && second == 0xff) || (first == 0) != (second == 0)) {
            throw new WrongEncodingException(SettingsFault.ofLine(
                    1,
                    "the file is UTF-16 (\"Unicode\" in some editors), and settings are UTF-8: save it as UTF-8, or"
                            + " convert it with iconv -f UTF-16 -t UTF-8"));
        }
    }

    /** Reports where the file stops being valid UTF-8. */
    static final class WrongEncodingException extends Exception {
        private static final long serialVersionUID = 1L;

        private final transient SettingsFault fault;

        private WrongEncodingException(SettingsFault fault) {
            super(fault.text());
            this.fault = fault;
        }

        SettingsFault fault() {
            return fault;
        }
    }
}
