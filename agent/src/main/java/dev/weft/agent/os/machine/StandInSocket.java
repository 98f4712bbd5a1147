package dev.weft.agent.os.machine;

import dev.weft.controlplane.Endpoint;
import java.util.function.BiConsumer;

/** A UDP socket outside the mesh, whose datagrams a table makes those of a port that is taken. No method blocks. */
public interface StandInSocket {
    int port();

    /** A datagram that cannot be sent counts as lost. */
    void send(Endpoint to, byte[] datagram);

    /** Delivers waiting datagrams with their sources. */
    void drain(BiConsumer<Endpoint, byte[]> receiver);

    void close();
}
