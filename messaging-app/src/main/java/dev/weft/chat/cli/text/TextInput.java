package dev.weft.chat.cli.text;

import dev.weft.program.command.CliException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.IllegalCharsetNameException;
import java.nio.charset.StandardCharsets;
import java.nio.charset.UnsupportedCharsetException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the text of a message from the command line, or from standard input in its declared encoding. */
public final class TextInput {
    static final int MAX_BYTES = 256 * 1024;

    /** Byte order marks, longest first, because one of them starts with a shorter one. */
    private static final List<Mark> MARKS = List.of(
            new Mark("UTF-32LE", 0xff, 0xfe, 0, 0),
            new Mark("UTF-32BE", 0, 0, 0xfe, 0xff),
            new Mark("UTF-8", 0xef, 0xbb, 0xbf),
            new Mark("UTF-16LE", 0xff, 0xfe),
            new Mark("UTF-16BE", 0xfe, 0xff));

    private record Mark(String encoding, int... bytes) {
        boolean isAt(byte[] text) {
            for (int place = 0; place < bytes.length; place++) {
                if (text.length <= place || (text[place] & 0xff) != bytes[place]) {
                    return false;
                }
            }
            return true;
        }
    }

    private TextInput() {}

    /** @param encoding the input's encoding; null to detect it */
    public static String of(List<String> words, @Nullable String encoding, InputStream input) throws IOException {
        if (!words.equals(List.of("-"))) {
            return String.join(" ", words);
        }
        byte[] bytes = input.readNBytes(MAX_BYTES + 1);
        if (bytes.length > MAX_BYTES) {
            throw new CliException("standard input has more than " + MAX_BYTES
                    + " bytes: no message is that long. Send it with --file -");
        }
        // The trailing line break comes from the program that wrote the input and is not part of the message.
        // Each run of breaks is tried only once, or blank lines would take quadratic time.
        return decoded(bytes, encoding).replaceFirst("(?<![\\r\\n])[\\r\\n]++\\z", "");
    }

    private static String decoded(byte[] bytes, @Nullable String encoding) {
        if (encoding != null) {
            return decoded(bytes, 0, named(encoding));
        }
        for (Mark mark : MARKS) {
            if (mark.isAt(bytes)) {
                return decoded(bytes, mark.bytes().length, Charset.forName(mark.encoding()));
            }
        }
        try {
            String text = strict(bytes, 0, StandardCharsets.UTF_8);
            if (text.indexOf('\0') >= 0) {
                throw new CliException("standard input contains NUL bytes, as UTF-16 does: if it is UTF-16, add"
                        + " --encoding UTF-16LE or UTF-16BE");
            }
            return text;
        } catch (CharacterCodingException e) {
            throw new CliException(
                    "standard input is not in UTF-8: say which encoding it has, as in --encoding ISO-8859-1", e);
        }
    }

    private static String decoded(byte[] bytes, int from, Charset charset) {
        try {
            return strict(bytes, from, charset);
        } catch (CharacterCodingException e) {
            throw new CliException("standard input is not in " + charset + ", though it says so", e);
        }
    }

    private static String strict(byte[] bytes, int from, Charset charset) throws CharacterCodingException {
        return charset.newDecoder()
                .decode(ByteBuffer.wrap(bytes, from, bytes.length - from))
                .toString();
    }

    private static Charset named(String encoding) {
        try {
            return Charset.forName(encoding);
        } catch (IllegalCharsetNameException | UnsupportedCharsetException e) {
            throw new CliException("unknown encoding '" + encoding + "'; 'iconv --list' shows the names", e);
        }
    }
}
