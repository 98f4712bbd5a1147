package dev.weft.agent.firewall;

import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.routing.Ranges;

/** One rule that Weft may need in a firewall. */
public sealed interface Opening {
    /** What is dropped without it, for people. */
    default String describe() {
        return switch (this) {
            case Port port -> "packets for port " + port.number() + "/" + port.protocol();
            case Input(String name) -> "connections that arrive on " + name;
            case Resolver resolver -> "DNS queries that arrive on " + resolver.name();
            case From(String name) -> "what is forwarded from " + name;
            case Replies(String name) -> "replies that are forwarded to " + name;
            case Raw(String name, IpPrefix range) ->
                "packets from " + name + " for " + Ranges.text(range) + " in the raw table";
            case Site(String name, IpPrefix lan) -> "connections from " + Ranges.text(lan) + " into " + name;
        };
    }

    /** A rule about one of Weft's interfaces. */
    sealed interface OfInterface extends Opening {
        String name();
    }

    /** A port at which machines outside the mesh arrive, and the interface on which they do. */
    record Port(String protocol, int number, String uplink) implements Opening {}

    /** Everything for this machine that arrives on one of Weft's interfaces. */
    record Input(String name) implements OfInterface {}

    /** The port of the agent's resolver on one of Weft's interfaces. */
    record Resolver(String name, int port) implements OfInterface {}

    /** What arrives on one of Weft's interfaces for other hosts. */
    record From(String name) implements OfInterface {}

    /** The replies to that. */
    record Replies(String name) implements OfInterface {}

    /** What arrives for a routed range, as the raw table sees it. */
    record Raw(String name, IpPrefix range) implements OfInterface {}

    /** Connections that the hosts of a site begin. */
    record Site(String name, IpPrefix lan) implements OfInterface {}
}
