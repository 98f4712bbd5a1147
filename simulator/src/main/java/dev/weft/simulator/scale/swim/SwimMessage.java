package dev.weft.simulator.scale.swim;

import java.util.List;

/** The message in a SWIM datagram, excluding piggybacked updates. */
sealed interface SwimMessage {
    record Gossip() implements SwimMessage {}

    record Ping(long probeId) implements SwimMessage {}

    record Ack(long probeId) implements SwimMessage {}

    record PingRequest(long probeId, int target) implements SwimMessage {}

    record Nack(long probeId) implements SwimMessage {}

    /**
     * The sender's whole state.
     *
     * @param answer whether this is a response to the receiver's state
     */
    record State(byte[] states, char[] incarnations, boolean answer) implements SwimMessage {}

    /** A message and its piggybacked updates. */
    record Packet(SwimMessage message, List<Update> updates) {}
}
