package dev.weft.simulator.scale.network;

/** A node of any protocol. It sends through the {@link Mesh} that it was created with. */
public interface Peer {
    void start(long now);

    void receive(Datagram datagram, long now);

    /** Called when the host of a probe's target reports the port as closed. */
    default void refused(int target, long probeId, long now) {}

    /** When {@link #wake} is next due; {@link Long#MAX_VALUE} if never. */
    long nextWakeMillis();

    void wake(long now);
}
