package dev.weft.chat.files;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Detects images that a browser may display from their first bytes, since file names cannot be trusted. */
public final class PictureType {
    private static final int LONGEST_BEGINNING = 12;

    private PictureType() {}

    /** The image's media type; empty for any other file, including SVG, which can contain scripts. */
    public static String of(Path file) throws IOException {
        byte[] bytes;
        try (InputStream in = Files.newInputStream(file)) {
            bytes = in.readNBytes(LONGEST_BEGINNING);
        }
        String beginning = new String(bytes, StandardCharsets.ISO_8859_1);
        if (beginning.startsWith("\u0089PNG\r\n\u001a\n")) {
            return "image/png";
        } else if (beginning.startsWith("\u00ff\u00d8\u00ff")) {
            return "image/jpeg";
        } else if (beginning.startsWith("GIF8")) {
            return "image/gif";
        }
        return beginning.startsWith("RIFF") && beginning.endsWith("WEBP") ? "image/webp" : "";
    }
}
