package dev.weft.simulator.scale.network;

/**
 * One datagram in flight.
 *
 * @param payloadBytes excluding UDP and IP headers
 * @param probeId the probe's id if the sender wants to learn of a refusal by the target's host; otherwise 0
 * @param content the protocol-specific message
 */
public record Datagram(int from, int to, int payloadBytes, long probeId, Object content) {
    /** UDP and IPv4. */
    static final int HEADER_BYTES = 28;

    int wireBytes() {
        return payloadBytes + HEADER_BYTES;
    }
}
