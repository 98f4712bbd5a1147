package dev.weft.controlplane.coordinator.protocol;

import static org.bouncycastle.util.Arrays.concatenate;

import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.NodeId;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A datagram on the wire: a 33-byte plaintext header, then the sealed payload (ChaCha20-Poly1305, bound to the header).
 *
 * @param kind the datagram type
 * @param node the machine that sends or receives it
 * @param context the session number in a report; the coordinator's run in an update
 * @param counter never used twice with one key
 * @param sealed empty for {@link Kind#STRANGER}
 */
public record Datagram(Kind kind, NodeId node, long context, long counter, byte[] sealed) {
    public static final int MAX_BYTES = 1_200;
    public static final int HEADER_BYTES = 1 + NodeId.BYTES + 2 * Long.BYTES;

    /** The maximum payload of one datagram. */
    public static final int MAX_PLAIN_BYTES = MAX_BYTES - HEADER_BYTES - Crypto.TAG_BYTES;

    /** The datagram types. */
    public enum Kind {
        /** From a machine, each second: {@link Report}. */
        REPORT(1),
        /** From the coordinator: {@link Update}. */
        UPDATE(2),
        /**
         * From the coordinator, unsealed, when it cannot open the machine's reports. Anyone can forge it, so it is only
         * a hint.
         */
        STRANGER(3);

        private final byte code;

        Kind(int code) {
            this.code = (byte) code;
        }

        static @Nullable Kind of(byte code) {
            return Arrays.stream(values())
                    .filter(kind -> kind.code == code)
                    .findFirst()
                    .orElse(null);
        }
    }

    /** Seals a payload into a datagram. */
    public static Datagram seal(
            Crypto crypto, byte[] key, Kind kind, NodeId node, long context, long counter, byte[] plain) {
        byte[] header = header(kind, node, context, counter);
        return new Datagram(kind, node, context, counter, crypto.seal(key, nonce(kind, counter), header, plain));
    }

    /** Returns the payload, or null if it was sealed with another key or was altered. */
    public byte @Nullable [] open(Crypto crypto, byte[] key) {
        return crypto.open(key, nonce(kind, counter), header(kind, node, context, counter), sealed);
    }

    /** Decodes a received datagram. */
    public static Datagram decode(byte[] bytes) throws MalformedException {
        if (bytes.length < HEADER_BYTES || bytes.length > MAX_BYTES) {
            throw new MalformedException("datagram of " + bytes.length + " bytes");
        }
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        Kind kind = Kind.of(buffer.get());
        if (kind == null) {
            throw new MalformedException("datagram of kind " + bytes[0]);
        }
        NodeId node = new NodeId(buffer.getLong(), buffer.getLong());
        long context = buffer.getLong();
        long counter = buffer.getLong();
        return new Datagram(kind, node, context, counter, Arrays.copyOfRange(bytes, HEADER_BYTES, bytes.length));
    }

    public byte[] encode() {
        return concatenate(header(kind, node, context, counter), sealed);
    }

    private static byte[] header(Kind kind, NodeId node, long context, long counter) {
        return ByteBuffer.allocate(HEADER_BYTES)
                .put(kind.code)
                .putLong(node.high())
                .putLong(node.low())
                .putLong(context)
                .putLong(counter)
                .array();
    }

    private static byte[] nonce(Kind kind, long counter) {
        return ByteBuffer.allocate(Crypto.NONCE_BYTES)
                .putInt(kind.code)
                .putLong(counter)
                .array();
    }
}
