package dev.weft.controlplane.identity;

import java.util.Arrays;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/** A 32-byte public key (Ed25519 or X25519), shown in base64 as in WireGuard. */
public final class PublicKey32 implements Comparable<PublicKey32> {
    public static final int BYTES = 32;

    private final byte[] bytes;

    private @Nullable NodeId nodeId;

    private PublicKey32(byte[] bytes) {
        this.bytes = bytes;
    }

    /** @throws IllegalArgumentException when there are not exactly 32 bytes */
    public static PublicKey32 fromBytes(byte[] bytes) {
        if (bytes.length != BYTES) {
            throw new IllegalArgumentException("a public key has 32 bytes, not " + bytes.length);
        }
        return new PublicKey32(bytes.clone());
    }

    /** @throws IllegalArgumentException when the text is not the base64 form of 32 bytes */
    public static PublicKey32 parse(String base64) {
        PublicKey32 key = fromBytes(Base64.getDecoder().decode(base64));
        if (!key.toString().equals(base64)) {
            throw new IllegalArgumentException("a public key is written as 44 characters of base64");
        }
        return key;
    }

    /** Hashed once, since judging a ledger asks it of every invite, again and again. */
    NodeId nodeId() {
        NodeId known = nodeId;
        if (known == null) {
            known = NodeId.fromBytes(Hashes.sha256(bytes));
            nodeId = known;
        }
        return known;
    }

    public byte[] toBytes() {
        return bytes.clone();
    }

    @Override
    public int compareTo(PublicKey32 other) {
        return Arrays.compareUnsigned(bytes, other.bytes);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof PublicKey32 key && Arrays.equals(bytes, key.bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }

    @Override
    public String toString() {
        return Base64.getEncoder().encodeToString(bytes);
    }
}
