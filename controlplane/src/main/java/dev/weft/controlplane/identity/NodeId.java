package dev.weft.controlplane.identity;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Identifies a machine in one network: the first 16 bytes of the SHA-256 of its Ed25519 public key.
 *
 * @param high the first 8 bytes
 * @param low the last 8 bytes
 */
public record NodeId(long high, long low) implements Comparable<NodeId> {
    public static final int BYTES = Id128.BYTES;
    public static final int SHORT_LENGTH = 8;

    /** No key has this id, so agents of every version take it for a member that is gone. */
    public static final NodeId NOBODY = new NodeId(0, 0);

    public static NodeId of(PublicKey32 publicKey) {
        return publicKey.nodeId();
    }

    /** Takes the first 16 bytes. */
    public static NodeId fromBytes(byte[] bytes) {
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        return new NodeId(buffer.getLong(0), buffer.getLong(8));
    }

    /**
     * Reads the 26 characters that {@link #toString} writes.
     *
     * @throws IllegalArgumentException when the text is anything else
     */
    public static NodeId parse(String text) {
        ByteBuffer buffer = Id128.parse(text);
        return new NodeId(buffer.getLong(0), buffer.getLong(8));
    }

    public byte[] toBytes() {
        return Id128.toBytes(high, low);
    }

    /** The first 8 characters, for display only. */
    public String shortText() {
        return toString().substring(0, SHORT_LENGTH);
    }

    /** Written explicitly: it runs for every datagram, and the generated version is slow until it is JIT-compiled. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof NodeId node && high == node.high && low == node.low;
    }

    @Override
    public int hashCode() {
        return 31 * Long.hashCode(high) + Long.hashCode(low);
    }

    @Override
    public int compareTo(NodeId other) {
        int order = Long.compareUnsigned(high, other.high);
        return order != 0 ? order : Long.compareUnsigned(low, other.low);
    }

    @Override
    public String toString() {
        return Id128.format(high, low);
    }
}
