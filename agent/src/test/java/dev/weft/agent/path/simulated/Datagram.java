package dev.weft.agent.path.simulated;

import dev.weft.controlplane.Endpoint;

/** A packet of UDP or ICMP; {@code bytes} counts its payload. */
record Datagram(Endpoint from, Endpoint to, int ttl, int bytes, Object payload) {
    Datagram(Endpoint from, Endpoint to, int bytes, Object payload) {
        this(from, to, 64, bytes, payload);
    }

    Datagram between(Endpoint source, Endpoint destination) {
        return new Datagram(source, destination, ttl, bytes, payload);
    }

    Datagram withTtl(int hops) {
        return new Datagram(from, to, hops, bytes, payload);
    }
}
