package dev.weft.controlplane;

import java.net.InetAddress;
import java.util.Set;

/**
 * A relayed member's agent is heard without the relay, so its tunnel may have a direct path too.
 *
 * @param addresses those of its announced addresses from which it is heard
 * @param relayedMillis roughly the longest round trip through the relay meanwhile
 */
public record DirectSign(Set<InetAddress> addresses, long relayedMillis) {
    public DirectSign {
        addresses = Set.copyOf(addresses);
    }
}
