package dev.weft.controlplane.identity;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** Hashes of byte strings. */
public final class Hashes {
    private Hashes() {}

    /** SHA-256 of the concatenated parts. */
    public static byte[] sha256(byte[]... parts) {
        MessageDigest digest = digest("SHA-256");
        for (byte[] part : parts) {
            digest.update(part);
        }
        return digest.digest();
    }

    /** @param algorithm one that every JDK has */
    public static MessageDigest digest(String algorithm) {
        try {
            return MessageDigest.getInstance(algorithm);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
