package dev.weft.controlplane.routing;

import dev.weft.controlplane.Topic;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.PrivateKey32;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;

/**
 * A private key that a member keeps in the ledger, where only its identity key opens it.
 *
 * @param nonce in base64
 * @param ciphertext in base64
 */
public record SealedKey(String nonce, String ciphertext) {
    /** The key for guests stands under {@link Gateway#KEY}. */
    public static final Topic<SealedKey> TOPIC = new Topic<>(
            "sealed-key",
            false,
            key -> Map.of("nonce", key.nonce, "ciphertext", key.ciphertext),
            (key, fields) -> new SealedKey(Topic.required(fields, "nonce"), Topic.required(fields, "ciphertext")));

    private static final byte[] KEY_DOMAIN = "weft-sealed-key".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] NONCE_DOMAIN = "weft-sealed-key-nonce".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] NONE = new byte[0];

    public SealedKey {
        if (decode(nonce).length != Crypto.NONCE_BYTES
                || decode(ciphertext).length != PrivateKey32.BYTES + Crypto.TAG_BYTES) {
            throw new IllegalArgumentException("not a sealed key");
        }
    }

    /** The nonce follows from both keys, so it repeats only where the whole statement does. */
    public static SealedKey of(PrivateKey32 key, PrivateKey32 identity, Crypto crypto) {
        byte[] nonce =
                Arrays.copyOf(crypto.deriveKey(identity.toBytes(), key.toBytes(), NONCE_DOMAIN), Crypto.NONCE_BYTES);
        byte[] ciphertext = crypto.seal(sealingKey(identity, crypto), nonce, NONE, key.toBytes());
        Base64.Encoder base64 = Base64.getEncoder();
        return new SealedKey(base64.encodeToString(nonce), base64.encodeToString(ciphertext));
    }

    /** Empty if another identity has sealed it. */
    public Optional<PrivateKey32> open(PrivateKey32 identity, Crypto crypto) {
        return Optional.ofNullable(crypto.open(sealingKey(identity, crypto), decode(nonce), NONE, decode(ciphertext)))
                .map(PrivateKey32::fromBytes);
    }

    private static byte[] sealingKey(PrivateKey32 identity, Crypto crypto) {
        return crypto.deriveKey(identity.toBytes(), NONE, KEY_DOMAIN);
    }

    private static byte[] decode(String base64) {
        return Base64.getDecoder().decode(base64);
    }
}
