package dev.weft.agent.dht;

import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.identity.PublicKey32;
import java.util.Arrays;
import java.util.Map;

/** A mutable item of BEP 44 without a salt: bytes that are signed with the key under which they are found. */
public final class DhtItem {
    /** With its length in front, a value stays below the 1,000 bytes at which nodes begin to refuse it. */
    public static final int MAX_VALUE_BYTES = 995;

    private final PublicKey32 key;
    private final long sequence;
    private final byte[] value;
    private final byte[] signature;

    DhtItem(PublicKey32 key, long sequence, byte[] value, byte[] signature) {
        this.key = key;
        this.sequence = sequence;
        this.value = value;
        this.signature = signature;
    }

    /** Signs a value with an Ed25519 key. Nodes replace an item only by one with a higher sequence number. */
    public static DhtItem sign(Crypto crypto, PrivateKey32 key, long sequence, byte[] value) {
        if (sequence < 0 || value.length > MAX_VALUE_BYTES) {
            throw new IllegalArgumentException(
                    "the DHT stores no item of " + value.length + " bytes with the sequence number " + sequence);
        }
        return new DhtItem(
                crypto.signingPublicKey(key), sequence, value.clone(), crypto.sign(key, signedBytes(sequence, value)));
    }

    public PublicKey32 key() {
        return key;
    }

    public long sequence() {
        return sequence;
    }

    public byte[] value() {
        return value.clone();
    }

    boolean isSignedBy(PublicKey32 expected, Crypto crypto) {
        return key.equals(expected) && crypto.verify(key, signedBytes(sequence, value), signature);
    }

    Map<String, Object> fields() {
        return Map.of("k", key.toBytes(), "seq", sequence, "v", value, "sig", signature);
    }

    private static byte[] signedBytes(long sequence, byte[] value) {
        byte[] dictionary = Bencode.encode(Map.of("seq", sequence, "v", value));
        return Arrays.copyOfRange(dictionary, 1, dictionary.length - 1);
    }
}
