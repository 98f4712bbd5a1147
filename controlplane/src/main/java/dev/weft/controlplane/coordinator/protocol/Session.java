package dev.weft.controlplane.coordinator.protocol;

import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.NodeId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * The session that a machine receives over TLS when it registers. The machine seals its reports with the key.
 *
 * @param node the machine
 * @param number increases with each of the machine's sessions; never reused
 * @param key 32 bytes
 */
public record Session(NodeId node, long number, byte[] key) {
    private static final byte[] KEY = "weft-coordinator-session-1".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] RUN = "weft-coordinator-run-1".getBytes(StandardCharsets.US_ASCII);

    /** Derives the session deterministically, so that a restarted coordinator can still open the machines' reports. */
    public static Session derive(Crypto crypto, byte[] secret, NodeId node, long number) {
        byte[] salt = ByteBuffer.allocate(NodeId.BYTES + Long.BYTES)
                .put(node.toBytes())
                .putLong(number)
                .array();
        return new Session(node, number, crypto.deriveKey(secret, salt, KEY));
    }

    /**
     * Returns the key that the coordinator seals with during one run. A restart resets its counters, so each run has
     * its own key.
     */
    public byte[] keyOfRun(Crypto crypto, long run) {
        return crypto.deriveKey(
                key, ByteBuffer.allocate(Long.BYTES).putLong(run).array(), RUN);
    }
}
