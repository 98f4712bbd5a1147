package dev.weft.agent.portmap;

import dev.weft.controlplane.Endpoint;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What came of asking the router.
 *
 * @param wireguard where the router says that it forwards to WireGuard
 * @param control the same for the agent's port
 * @param text a clause for people, such as "the router 192.168.1.1 has mapped 203.0.113.7:20000 by PCP"; empty if no
 *     router was asked
 */
public record PortMapping(
        State state, Optional<Endpoint> wireguard, Optional<Endpoint> control, Guests guests, String text) {
    /** No router was asked. */
    public static final PortMapping NONE = failed(State.UNANSWERED, "");

    /** The router is about to be asked. */
    public static final PortMapping PENDING = failed(State.UNANSWERED, "the router has not been asked yet");

    /** The router's last word. */
    public enum State {
        UNANSWERED,
        REFUSED,
        /** It has no public address, so a mapping would lead nowhere. */
        DOUBLE_NAT,
        MAPPED,
        /** It has fallen silent during a lease. The endpoints may still work, so they remain candidates. */
        UNCONFIRMED
    }

    /**
     * What came of asking for the guests' port.
     *
     * @param outer where the router says that it forwards to that port
     * @param text a clause for people
     */
    public record Guests(Optional<Endpoint> outer, String text) {
        public static final Guests NOT_ASKED = new Guests(Optional.empty(), "");
    }

    static PortMapping failed(State state, String text) {
        return new PortMapping(state, Optional.empty(), Optional.empty(), Guests.NOT_ASKED, text);
    }

    /**
     * Whether a peer has got through. A router may list a mapping and forward nothing, so its word does not count.
     *
     * @param sightings where peers see this machine's WireGuard
     */
    public boolean isConfirmedBy(List<Endpoint> sightings) {
        return wireguard.filter(sightings::contains).isPresent();
    }

    /** Adds a mapped endpoint to the observed ones: in front once it is confirmed, and else as a last candidate. */
    public static List<Endpoint> beside(List<Endpoint> observed, Optional<Endpoint> mapped, boolean isConfirmed) {
        return (isConfirmed
                        ? Stream.concat(mapped.stream(), observed.stream())
                        : Stream.concat(observed.stream(), mapped.stream()))
                .distinct()
                .toList();
    }
}
