package dev.weft.controlplane.nodeplane.wire;

import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.Hashes;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.identity.PublicKey32;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Writes and reads calls: "whoever of this network is at this address, introduce yourself to me".
 *
 * <pre>
 *   call   version 1 | type 7 | salt 16 | ciphertext of (identity key 32 | time 8 | number 8 | signature 64 | zeros), tag 16
 * </pre>
 *
 * <p>Only the signature proves anything. The seal's key follows from the network's id, which is no secret: it keeps the
 * caller's key from a chance receiver, and makes noise cheap to drop.
 */
public final class Calls {
    /** No datagram is longer, so the one that answers a call cannot amplify it. */
    public static final int BYTES = SealedDatagrams.MAX_DATAGRAM_BYTES;

    private static final int CALL = 7;
    private static final int SALT_BYTES = 16;
    private static final int HEADER_BYTES = 2 + SALT_BYTES;
    private static final int CONTENT_BYTES = BYTES - HEADER_BYTES - Crypto.TAG_BYTES;
    private static final byte[] DOMAIN = "weft-call-1\0".getBytes(StandardCharsets.US_ASCII);

    private final Crypto crypto;
    private final NetworkId network;

    /** @param number tells the calls of one millisecond apart */
    public record Call(PublicKey32 callerKey, long wallMillis, long number) {
        public NodeId caller() {
            return NodeId.of(callerKey);
        }
    }

    public Calls(Crypto crypto, NetworkId network) {
        this.crypto = crypto;
        this.network = network;
    }

    public static boolean isCall(byte[] datagram) {
        return datagram.length == BYTES && datagram[0] == SealedDatagrams.VERSION && datagram[1] == CALL;
    }

    public byte[] write(Call call, PrivateKey32 signingKey) {
        return seal(ByteBuffer.allocate(CONTENT_BYTES)
                .put(call.callerKey().toBytes())
                .putLong(call.wallMillis())
                .putLong(call.number())
                .put(crypto.sign(signingKey, signedBytes(call)))
                .array());
    }

    /** What anybody who knows the network's id can do. The salt follows from the content, so no key seals two. */
    public byte[] seal(byte[] content) {
        byte[] padded = Arrays.copyOf(content, CONTENT_BYTES);
        byte[] header = ByteBuffer.allocate(HEADER_BYTES)
                .put((byte) SealedDatagrams.VERSION)
                .put((byte) CALL)
                .put(Hashes.sha256(padded), 0, SALT_BYTES)
                .array();
        return ByteBuffer.allocate(BYTES)
                .put(header)
                .put(crypto.seal(key(header), SealedDatagrams.nonce(0), header, padded))
                .array();
    }

    /**
     * Returns the call if it is wanted, and its caller has signed it for this network.
     *
     * @param isWanted is asked before the signature is checked, which costs the most
     */
    public Optional<Call> read(byte[] datagram, Predicate<Call> isWanted) {
        if (!isCall(datagram)) {
            return Optional.empty();
        }
        byte[] header = Arrays.copyOf(datagram, HEADER_BYTES);
        byte[] content = crypto.open(
                key(header), SealedDatagrams.nonce(0), header, Arrays.copyOfRange(datagram, HEADER_BYTES, BYTES));
        if (content == null) {
            return Optional.empty();
        }
        byte[] callerKey = new byte[PublicKey32.BYTES];
        byte[] signature = new byte[Crypto.SIGNATURE_BYTES];
        ByteBuffer buffer = ByteBuffer.wrap(content).get(callerKey);
        Call call = new Call(PublicKey32.fromBytes(callerKey), buffer.getLong(), buffer.getLong());
        buffer.get(signature);
        return isWanted.test(call) && crypto.verify(call.callerKey(), signedBytes(call), signature)
                ? Optional.of(call)
                : Optional.empty();
    }

    private byte[] key(byte[] header) {
        return crypto.deriveKey(network.toBytes(), header, DOMAIN);
    }

    private byte[] signedBytes(Call call) {
        return ByteBuffer.allocate(DOMAIN.length + NetworkId.BYTES + 2 * Long.BYTES)
                .put(DOMAIN)
                .put(network.toBytes())
                .putLong(call.wallMillis())
                .putLong(call.number())
                .array();
    }
}
