package dev.weft.agent.hosts;

import dev.weft.controlplane.identity.NodeName;
import java.net.InetAddress;
import java.util.List;

/**
 * A member, a guest or a host behind a router, with the addresses that its name stands for.
 *
 * @param name the label before {@code .weft}
 */
public record NamedHost(String name, List<InetAddress> addresses) {
    public NamedHost {
        name = NodeName.check(name);
        addresses = List.copyOf(addresses);
    }
}
