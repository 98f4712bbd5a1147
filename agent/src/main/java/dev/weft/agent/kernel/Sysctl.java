package dev.weft.agent.kernel;

import dev.weft.agent.os.network.Ipv4Settings;
import java.util.Map;

/** An IPv4 setting of an interface that the agent switches on, and off again when it no longer needs it. */
public record Sysctl(String device, Kind kind) implements Comparable<Sysctl> {
    public enum Kind {
        FORWARDING("forwarding of IPv4"),

        /** Whether {@code rp_filter} heeds the mark of the packets that arrive. */
        SOURCE_MARK("src_valid_mark");

        private final String description;

        Kind(String description) {
            this.description = description;
        }
    }

    public boolean isOn(Map<String, Ipv4Settings> settings) {
        Ipv4Settings own = settings.getOrDefault(device, Ipv4Settings.OFF);
        return kind == Kind.FORWARDING ? own.forwards() : own.usesSourceMark();
    }

    /** {@code net.ipv4.ip_forward} sets every interface. Whoever has set it, Docker for one, needs it to stay. */
    public boolean isOnEverywhere(Map<String, Ipv4Settings> settings) {
        return kind == Kind.FORWARDING && new Sysctl("lo", kind).isOn(settings);
    }

    @Override
    public int compareTo(Sysctl other) {
        // A source must be checked with its mark before its packets are forwarded.
        return kind == other.kind ? device.compareTo(other.device) : other.kind.compareTo(kind);
    }

    @Override
    public String toString() {
        return kind.description + " on interface " + device;
    }
}
