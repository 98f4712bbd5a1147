package dev.weft.controlplane.identity;

import java.nio.ByteBuffer;
import java.util.Locale;
import java.util.regex.Pattern;
import org.bouncycastle.util.encoders.Base32;

/** 16 bytes, shown as 26 characters of lower-case base32 (RFC 4648 alphabet, no padding). */
final class Id128 {
    static final int BYTES = 16;
    static final int TEXT_LENGTH = 26;

    /** The last character has two unused bits, which are zero. */
    private static final Pattern TEXT = Pattern.compile("[a-z2-7]{25}[aeimquy4]");

    private Id128() {}

    static byte[] toBytes(long high, long low) {
        return ByteBuffer.allocate(BYTES).putLong(high).putLong(low).array();
    }

    static String format(long high, long low) {
        return Base32.toBase32String(toBytes(high, low))
                .substring(0, TEXT_LENGTH)
                .toLowerCase(Locale.ROOT);
    }

    /** @throws IllegalArgumentException if the text is not an id in canonical form */
    static ByteBuffer parse(String text) {
        if (TEXT.matcher(text).matches()) {
            return ByteBuffer.wrap(Base32.decode(text.toUpperCase(Locale.ROOT) + "======"));
        }
        throw new IllegalArgumentException("'" + text + "' is not an id of 26 base32 characters");
    }
}
