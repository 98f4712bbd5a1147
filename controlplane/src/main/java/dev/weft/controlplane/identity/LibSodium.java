package dev.weft.controlplane.identity;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Bindings for libsodium's functions, named as in its manual. Each returns 0 on success. None checks array lengths. */
final class LibSodium {
    /** Versions 1.0.15 to 1.0.18, and later ones. */
    static final List<String> FILES = List.of("libsodium.so.23", "libsodium.so.26");

    private static final Logger LOG = LoggerFactory.getLogger(LibSodium.class);

    private LibSodium() {}

    /** Loads the first of these files that this machine has; false when it has none. */
    static boolean load(List<String> files) {
        for (String file : files) {
            try {
                NativeLibraries.bind(LibSodium.class, file);
                return sodium_init() >= 0;
            } catch (LinkageError e) {
                LOG.atDebug()
                        .addKeyValue("file", file)
                        .addKeyValue("reason", e.toString())
                        .log("library.missing");
            }
        }
        return false;
    }

    private static native int sodium_init();

    static native int crypto_sign_ed25519_seed_keypair(byte[] publicKey, byte[] keyPair, byte[] seed);

    static native int crypto_sign_ed25519_detached(
            byte[] signature, byte @Nullable [] signatureLength, byte[] message, long length, byte[] keyPair);

    static native int crypto_sign_ed25519_verify_detached(
            byte[] signature, byte[] message, long length, byte[] publicKey);

    static native int crypto_scalarmult_curve25519_base(byte[] publicKey, byte[] privateKey);

    static native int crypto_scalarmult_curve25519(byte[] secret, byte[] privateKey, byte[] publicKey);

    static native int crypto_aead_chacha20poly1305_ietf_encrypt(
            byte[] ciphertext,
            byte @Nullable [] ciphertextLength,
            byte[] plaintext,
            long plaintextLength,
            byte[] associatedData,
            long associatedLength,
            byte @Nullable [] secretNonce,
            byte[] nonce,
            byte[] key);

    static native int crypto_aead_chacha20poly1305_ietf_decrypt(
            byte[] plaintext,
            byte @Nullable [] plaintextLength,
            byte @Nullable [] secretNonce,
            byte[] ciphertext,
            long ciphertextLength,
            byte[] associatedData,
            long associatedLength,
            byte[] nonce,
            byte[] key);
}
