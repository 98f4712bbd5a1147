package dev.weft.controlplane.coordinator.protocol;

import dev.weft.controlplane.identity.Hashes;
import java.security.PublicKey;
import java.util.Base64;

/** Formats a coordinator's TLS key as {@code curl --pinnedpubkey} expects it. */
public final class TlsKey {
    private static final String PREFIX = "sha256//";

    private TlsKey() {}

    /** Returns {@code sha256//} followed by the base64 SHA-256 hash of the key (SubjectPublicKeyInfo). */
    public static String nameOf(PublicKey key) {
        return PREFIX + Base64.getEncoder().encodeToString(Hashes.sha256(key.getEncoded()));
    }
}
