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
 * @param isDoubleNat whether the router's outer address is private too, so that a mapping leads nowhere
 * @param text a clause for people, such as "the router 192.168.1.1 refuses PCP (its settings forbid it)"; empty if no
 *     router was asked
 */
public record PortMapping(Optional<Endpoint> wireguard, Optional<Endpoint> control, boolean isDoubleNat, String text) {
    /** No router was asked. */
    public static final PortMapping NONE = failed("");

    /** The router is about to be asked. */
    public static final PortMapping PENDING = failed("the router has not been asked yet");

    static PortMapping failed(String text) {
        return new PortMapping(Optional.empty(), Optional.empty(), false, text);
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
