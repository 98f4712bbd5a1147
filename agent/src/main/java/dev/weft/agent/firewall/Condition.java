package dev.weft.agent.firewall;

import dev.weft.agent.os.network.ContainerNetworks;
import dev.weft.controlplane.identity.IpPrefix;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * One comparison in a firewall's rule.
 *
 * @param values alternatives, as the firewall lists them
 */
record Condition(Field field, boolean isNegated, List<String> values) {
    /** What is compared. */
    enum Field {
        IN,
        OUT,
        SOURCE,
        DESTINATION,
        DESTINATION_TYPE,
        FAMILY,
        PROTOCOL,
        PORT,
        STATE,
        /** A bit that has to be set in the mark. */
        MARK
    }

    /** Whether it holds for every packet of that kind. */
    boolean holdsFor(Packet packet) {
        try {
            return switch (field) {
                case IN -> isNegated != values.stream().anyMatch(name -> names(name, packet.in()));
                case OUT -> isNegated != values.stream().anyMatch(name -> names(name, packet.out()));
                case SOURCE -> covers(packet.source());
                case DESTINATION -> covers(packet.destination());
                case DESTINATION_TYPE -> isNegated != has(packet.stage() == Packet.Stage.INPUT ? "local" : "unicast");
                case FAMILY -> isNegated != has(packet.ipv4() ? "ipv4" : "ipv6");
                case PROTOCOL -> isNegated != has(packet.protocol());
                case PORT ->
                    packet.port() != Packet.ANY_PORT
                            && isNegated != values.stream().anyMatch(ports -> includes(ports, packet.port()));
                case STATE -> isNegated != packet.states().stream().anyMatch(this::has);
                case MARK ->
                    packet.isRouted()
                            && values.stream().allMatch(bit -> Long.decode(bit) == ContainerNetworks.ROUTED_MARK);
            };
        } catch (IllegalArgumentException e) {
            // A range of addresses with a dash, or the name of a service.
            return false;
        }
    }

    /** Whether it holds for some of the hosts, protocols or ports to which such packets go. */
    boolean holdsForSome(Packet packet) {
        IpPrefix range = packet.destination();
        try {
            if (field == Field.DESTINATION && !isNegated && range != null) {
                return values.stream().map(IpPrefix::parse).anyMatch(range::overlaps);
            }
            return field == Field.PROTOCOL || field == Field.PORT || holdsFor(packet);
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private boolean has(String word) {
        return values.stream().anyMatch(value -> value.toLowerCase(Locale.ROOT).equals(word));
    }

    private static boolean names(String pattern, String name) {
        return (pattern.endsWith("+") || pattern.endsWith("*"))
                ? name.startsWith(pattern.substring(0, pattern.length() - 1))
                : name.equals(pattern);
    }

    private boolean covers(@Nullable IpPrefix range) {
        if (range == null) {
            return false;
        }
        List<IpPrefix> ranges = values.stream().map(IpPrefix::parse).toList();
        return isNegated
                ? ranges.stream().noneMatch(range::overlaps)
                : ranges.stream().anyMatch(wide -> wide.contains(range));
    }

    private static boolean includes(String ports, int port) {
        String[] ends = ports.split("[-:]", 2);
        return Integer.parseInt(ends[0]) <= port && port <= Integer.parseInt(ends[ends.length - 1]);
    }
}
