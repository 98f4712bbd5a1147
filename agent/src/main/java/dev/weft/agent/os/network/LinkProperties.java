package dev.weft.agent.os.network;

import dev.weft.controlplane.identity.IpPrefix;
import java.util.Set;

/**
 * The kind and properties of an interface.
 *
 * @param kind the kernel's name for the kind, such as {@code bridge}; empty for hardware or if not reported
 * @param master the index of the bridge, bond or similar that it is a port of; 0 if none
 * @param isPairHere whether it is one end of a pair whose other end is in the same network namespace
 * @param carriesIpv6 whether it may have IPv6 addresses; the kernel may lack IPv6 or have it disabled on this interface
 * @param transientAddresses transient addresses: temporary, deprecated and tentative ones
 */
public record LinkProperties(
        String kind, int master, boolean isPairHere, boolean carriesIpv6, Set<IpPrefix> transientAddresses) {
    /** The properties of a plain hardware interface. */
    static final LinkProperties HARDWARE = new LinkProperties("", 0, false, true, Set.of());

    public LinkProperties {
        transientAddresses = Set.copyOf(transientAddresses);
    }

    public LinkProperties withTransientAddresses(Set<IpPrefix> addresses) {
        return new LinkProperties(kind, master, isPairHere, carriesIpv6, addresses);
    }
}
