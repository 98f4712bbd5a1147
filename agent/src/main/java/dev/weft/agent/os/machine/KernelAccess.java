package dev.weft.agent.os.machine;

import dev.weft.agent.os.netlink.KernelWireGuard;
import dev.weft.agent.os.netlink.Netlink;
import dev.weft.agent.os.network.NetworkState;
import dev.weft.agent.wireguard.WireGuardState;
import dev.weft.controlplane.surroundings.Surroundings;
import java.util.Optional;
import java.util.function.Function;

/**
 * The ways into the kernel that need no program, as an edge of the {@link Surroundings}.
 *
 * @param wireguard reads an interface; empty if only {@code wg} can
 */
public record KernelAccess(NetworkState network, Function<String, Optional<WireGuardState>> wireguard) {

    /** Each has connections of its own, which it opens when they are first needed. */
    public static KernelAccess open() {
        return Surroundings.current()
                .edge(KernelAccess.class, () -> new KernelAccess(new Netlink(), new KernelWireGuard()::read));
    }
}
