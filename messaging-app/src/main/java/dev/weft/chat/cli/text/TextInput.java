package dev.weft.chat.cli.text;

import dev.weft.controlplane.encoding.SavedText;
import dev.weft.program.command.CliException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.IllegalCharsetNameException;
import java.nio.charset.StandardCharsets;
import java.nio.charset.UnsupportedCharsetException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the text of a message from the command line, or from standard input in its declared encoding. */
public final class TextInput {
    static final int MAX_BYTES = 256 * 1024;

    private TextInput() {}

    /** @param encoding that of input without a byte order mark; null for UTF-8 */
    public static String of(List<String> words, @Nullable String encoding, InputStream input) throws IOException {
        if (!words.equals(List.of("-"))) {
            return String.join(" ", words);
        }
        byte[] bytes = input.readNBytes(MAX_BYTES + 1);
        if (bytes.length > MAX_BYTES) {
            throw new CliException("standard input has more than " + MAX_BYTES
                    + " bytes: no message is that long. Send it with --file -");
        }
        String text = decoded(bytes, encoding).replace("\r\n", "\n").replace('\r', '\n');
        // The trailing line break comes from the program that wrote the input and is not part of the message.
        // Each run of breaks is tried only once, or blank lines would take quadratic time.
        return text.replaceFirst("(?<!\\n)\\n++\\z", "");
    }

    private static String decoded(byte[] bytes, @Nullable String encoding) {
        try {
            return SavedText.decode(bytes, encoding == null ? StandardCharsets.UTF_8 : named(encoding));
        } catch (IOException e) {
            throw new CliException(
                    "standard input: " + e.getMessage()
                            + ", or name its encoding, as in --encoding ISO-8859-1. To send it as a file, use --file -",
                    e);
        }
    }

    private static Charset named(String encoding) {
        try {
            return Charset.forName(encoding);
        } catch (IllegalCharsetNameException | UnsupportedCharsetException e) {
            throw new CliException("unknown encoding '" + encoding + "'; 'iconv --list' shows the names", e);
        }
    }
}
