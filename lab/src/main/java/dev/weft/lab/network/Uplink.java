package dev.weft.lab.network;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.weft.lab.process.LabException;
import java.util.Arrays;
import java.util.stream.Collectors;

/** How a node is connected to the lab's bridge, which stands for the internet. */
public enum Uplink {
    PUBLIC("public", 0, "has a public address"),
    DUAL_STACK("dual-stack", 0, "has public IPv4 and IPv6 addresses"),
    IPV6_ONLY("ipv6-only", 0, "has only an IPv6 address"),
    ONE_TO_ONE("one-to-one", 1, "is behind a one-to-one NAT"),
    PORT_FORWARD("port-forward", 1, "is behind a NAT that forwards its two ports"),
    EASY("easy", 1, "is behind a NAT that keeps one port for all peers"),
    ACCEPTING("accepting", 1, "is behind a NAT whose router accepts packets that nobody asked for"),
    SYMMETRIC("symmetric", 1, "is behind a NAT that takes a new port for each peer"),
    DOUBLE("double", 2, "is behind two NATs"),
    NO_UDP("no-udp", 1, "is behind a NAT that blocks UDP");

    private final String word;
    private final int routers;
    private final String predicate;

    Uplink(String word, int routers, String predicate) {
        this.word = word;
        this.routers = routers;
        this.predicate = predicate;
    }

    /** @throws LabException if there is no such kind */
    public static Uplink parse(String word) {
        return Arrays.stream(values())
                .filter(uplink -> uplink.word.equalsIgnoreCase(word.strip()))
                .findFirst()
                .orElseThrow(() -> LabException.wrongUsage("there is no kind '%s'; the kinds are %s"
                        .formatted(
                                word, Arrays.stream(values()).map(Uplink::word).collect(Collectors.joining(", ")))));
    }

    /** The name on the command line and in JSON. */
    @JsonValue
    public String word() {
        return word;
    }

    /** How many routers stand between the node and the bridge. */
    public int routers() {
        return routers;
    }

    /** Says that the node is connected in this way. */
    public String sentence(String node) {
        return node + " " + predicate;
    }
}
