package dev.weft.controlplane.nodeplane.wire;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Makes a datagram longer, to test whether packets of that size get through a tunnel. Only what it holds is
 * authenticated, and a receiver need not read the padding.
 *
 * <pre>
 *   padded   version 1 | type 4 | length 1 | a sealed datagram of that length | zeros
 * </pre>
 */
public final class PaddedDatagrams {
    private static final int PADDED = 4;
    private static final int HEADER_BYTES = 3;
    private static final int MAX_CONTENT_BYTES = 255;

    private PaddedDatagrams() {}

    /** Pads a short sealed datagram to the given length. */
    public static byte[] pad(byte[] sealed, int bytes) {
        if (sealed.length > MAX_CONTENT_BYTES) {
            throw new IllegalArgumentException("a datagram of " + sealed.length + " bytes is too long to be padded");
        }
        return ByteBuffer.allocate(Math.max(bytes, HEADER_BYTES + sealed.length))
                .put((byte) SealedDatagrams.VERSION)
                .put((byte) PADDED)
                .put((byte) sealed.length)
                .put(sealed)
                .array();
    }

    /** The content of a padded datagram; any other is returned as it is. */
    public static byte[] strip(byte[] datagram) {
        if (datagram.length < HEADER_BYTES || datagram[0] != SealedDatagrams.VERSION || datagram[1] != PADDED) {
            return datagram;
        }
        int end = HEADER_BYTES + Byte.toUnsignedInt(datagram[2]);
        return end > datagram.length ? datagram : Arrays.copyOfRange(datagram, HEADER_BYTES, end);
    }
}
