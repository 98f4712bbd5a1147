package dev.weft.chat.conversation;

import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * Identifies a file by its content.
 *
 * @param hex SHA-256, as 64 lower-case hex digits
 */
public record FileId(String hex) implements Comparable<FileId> {
    public static final int BYTES = 32;
    private static final Pattern FORM = Pattern.compile("[0-9a-f]{64}");

    public FileId {
        if (!FORM.matcher(hex).matches()) {
            throw new IllegalArgumentException("'" + hex + "' is not the hash of a file");
        }
    }

    public static FileId fromBytes(byte[] hash) {
        return new FileId(HexFormat.of().formatHex(hash));
    }

    public byte[] toBytes() {
        return HexFormat.of().parseHex(hex);
    }

    @Override
    public int compareTo(FileId other) {
        return hex.compareTo(other.hex);
    }

    @Override
    public String toString() {
        return hex;
    }
}
