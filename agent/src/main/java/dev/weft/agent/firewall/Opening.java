package dev.weft.agent.firewall;

import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.routing.Ranges;

/** One rule that Weft may need in a firewall. */
public sealed interface Opening {
    /** What is dropped without it, for people. */
    String describe();

    /** A rule about one of Weft's interfaces. */
    sealed interface OfInterface extends Opening {
        String name();
    }

    /** A port at which machines outside the mesh arrive, and the interface on which they do. */
    record Port(String protocol, int number, String uplink) implements Opening {
        @Override
        public String describe() {
            return "packets for port " + number + "/" + protocol;
        }
    }

    /** Everything for this machine that arrives on one of Weft's interfaces. */
    record Input(String name) implements OfInterface {
        @Override
        public String describe() {
            return "connections that arrive on " + name;
        }
    }

    /** The port of the agent's resolver on one of Weft's interfaces. */
    record Resolver(String name, int port) implements OfInterface {
        @Override
        public String describe() {
            return "DNS queries that arrive on " + name;
        }
    }

    /** What arrives on one of Weft's interfaces for other hosts. */
    record From(String name) implements OfInterface {
        @Override
        public String describe() {
            return "what is forwarded from " + name;
        }
    }

    /** The replies to that. */
    record Replies(String name) implements OfInterface {
        @Override
        public String describe() {
            return "replies that are forwarded to " + name;
        }
    }

    /** What arrives for a routed range, as the raw table sees it. */
    record Raw(String name, IpPrefix range) implements OfInterface {
        @Override
        public String describe() {
            return "packets from " + name + " for " + Ranges.text(range) + " in the raw table";
        }
    }

    /** Connections that the hosts of a site begin. */
    record Site(String name, IpPrefix lan) implements OfInterface {
        @Override
        public String describe() {
            return "connections from " + Ranges.text(lan) + " into " + name;
        }
    }
}
