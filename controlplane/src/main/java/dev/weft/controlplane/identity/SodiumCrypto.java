package dev.weft.controlplane.identity;

import org.jspecify.annotations.Nullable;

/**
 * Implements the primitives with the system's libsodium, which is fast from the first call. All results match those of
 * {@link BouncyCastleCrypto}.
 */
public final class SodiumCrypto implements Crypto {
    private static final int KEY_BYTES = 32;
    private static final int KEY_PAIR_BYTES = 64;
    private static final boolean IS_LOADED = LibSodium.load(LibSodium.FILES);

    private final Crypto portable = new BouncyCastleCrypto();

    private SodiumCrypto() {}

    /** The implementation for daemons; falls back to Bouncy Castle if libsodium is missing. */
    public static Crypto orPortable() {
        return IS_LOADED ? new SodiumCrypto() : new BouncyCastleCrypto();
    }

    @Override
    public PublicKey32 signingPublicKey(PrivateKey32 privateKey) {
        byte[] publicKey = new byte[KEY_BYTES];
        require(LibSodium.crypto_sign_ed25519_seed_keypair(publicKey, new byte[KEY_PAIR_BYTES], privateKey.toBytes()));
        return PublicKey32.fromBytes(publicKey);
    }

    @Override
    public byte[] sign(PrivateKey32 privateKey, byte[] message) {
        byte[] keyPair = new byte[KEY_PAIR_BYTES];
        require(LibSodium.crypto_sign_ed25519_seed_keypair(new byte[KEY_BYTES], keyPair, privateKey.toBytes()));
        byte[] signature = new byte[SIGNATURE_BYTES];
        require(LibSodium.crypto_sign_ed25519_detached(signature, null, message, message.length, keyPair));
        return signature;
    }

    /**
     * Libsodium is the stricter of the two: it refuses some crafted signatures that RFC 8032 allows. A member could
     * split the mesh with one, so Bouncy Castle has the last word on every refusal.
     */
    @Override
    public boolean verify(PublicKey32 publicKey, byte[] message, byte[] signature) {
        if (signature.length != SIGNATURE_BYTES) {
            return false;
        }
        return LibSodium.crypto_sign_ed25519_verify_detached(signature, message, message.length, publicKey.toBytes())
                        == 0
                || portable.verify(publicKey, message, signature);
    }

    @Override
    public PublicKey32 agreementPublicKey(PrivateKey32 privateKey) {
        byte[] publicKey = new byte[KEY_BYTES];
        require(LibSodium.crypto_scalarmult_curve25519_base(publicKey, privateKey.toBytes()));
        return PublicKey32.fromBytes(publicKey);
    }

    @Override
    public byte @Nullable [] agree(PrivateKey32 privateKey, PublicKey32 publicKey) {
        byte[] secret = new byte[KEY_BYTES];
        return LibSodium.crypto_scalarmult_curve25519(secret, privateKey.toBytes(), publicKey.toBytes()) == 0
                ? secret
                : null;
    }

    /** Debian's libsodium has no HKDF. */
    @Override
    public byte[] deriveKey(byte[] secret, byte[] salt, byte[] info) {
        return portable.deriveKey(secret, salt, info);
    }

    @Override
    public byte[] seal(byte[] key, byte[] nonce, byte[] associatedData, byte[] plaintext) {
        requireLengths(key, nonce);
        byte[] ciphertext = new byte[plaintext.length + TAG_BYTES];
        require(LibSodium.crypto_aead_chacha20poly1305_ietf_encrypt(
                ciphertext,
                null,
                plaintext,
                plaintext.length,
                associatedData,
                associatedData.length,
                null,
                nonce,
                key));
        return ciphertext;
    }

    @Override
    public byte @Nullable [] open(byte[] key, byte[] nonce, byte[] associatedData, byte[] ciphertext) {
        if (ciphertext.length < TAG_BYTES) {
            return null;
        }
        requireLengths(key, nonce);
        byte[] plaintext = new byte[ciphertext.length - TAG_BYTES];
        int code = LibSodium.crypto_aead_chacha20poly1305_ietf_decrypt(
                plaintext,
                null,
                null,
                ciphertext,
                ciphertext.length,
                associatedData,
                associatedData.length,
                nonce,
                key);
        return code == 0 ? plaintext : null;
    }

    private static void requireLengths(byte[] key, byte[] nonce) {
        if (key.length != KEY_BYTES || nonce.length != NONCE_BYTES) {
            throw new IllegalArgumentException(
                    "a key has 32 bytes and a nonce 12, not " + key.length + " and " + nonce.length);
        }
    }

    private static void require(int code) {
        if (code != 0) {
            throw new IllegalStateException("libsodium failed with code " + code);
        }
    }
}
