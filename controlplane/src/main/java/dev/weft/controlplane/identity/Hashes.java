package dev.weft.controlplane.identity;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** Hashes of byte strings and numbers. */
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

    /** Spreads a number over all bits (the finalizer of SplitMix64, Steele et al. 2014). */
    public static long mix(long value) {
        long mixed = (value ^ (value >>> 30)) * 0xbf58476d1ce4e5b9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
        return mixed ^ (mixed >>> 31);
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
