package dev.weft.agent.portmap;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Carries requests to one gateway, and to no other host. Every call ends within a few seconds. */
interface RouterLink {
    /** The port of SSDP, whose requests also go to its multicast group, since many routers listen only there. */
    int DISCOVERY_PORT = 1900;

    /** Reading stops after this many bytes of an HTTP response. */
    int MAX_RESPONSE_BYTES = 64 * 1024;

    Gateway gateway();

    /**
     * Sends a datagram a few times, until the gateway answers with one that the reader accepts.
     *
     * @return what the reader made of it; empty if there was no such answer
     */
    <T> Optional<T> ask(int port, byte[] request, Function<byte[], Optional<T>> reader);

    /** The datagrams that the gateway has sent to the whole LAN since the last call. It does not wait for any. */
    List<byte[]> announcements();

    /** Sends a request by TCP and returns the response; no bytes if there was none. */
    byte[] fetch(int port, byte[] request);
}
