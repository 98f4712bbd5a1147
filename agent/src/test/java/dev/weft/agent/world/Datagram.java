package dev.weft.agent.world;

import dev.weft.controlplane.Endpoint;
import org.jspecify.annotations.Nullable;

/** A packet of UDP, TCP or ICMP; {@code bytes} counts its payload, and {@code sender} has put it on a wire. */
record Datagram(
        Endpoint from,
        Endpoint to,
        int ttl,
        int bytes,
        Object payload,
        @Nullable Node sender) {
    Datagram(Endpoint from, Endpoint to, int bytes, Object payload) {
        this(from, to, 64, bytes, payload, null);
    }

    Datagram between(Endpoint source, Endpoint destination) {
        return new Datagram(source, destination, ttl, bytes, payload, sender);
    }

    boolean isTcp() {
        return payload instanceof Connection.Packet;
    }

    Datagram withTtl(int hops) {
        return new Datagram(from, to, hops, bytes, payload, sender);
    }

    Datagram sentBy(Node node) {
        return new Datagram(from, to, ttl, bytes, payload, node);
    }
}
