package dev.weft.agent.reconcile;

import dev.weft.agent.os.MachineException;
import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.os.network.Route;
import dev.weft.agent.os.network.RouteOverlap;
import dev.weft.agent.reconcile.plan.Actual;
import dev.weft.agent.reconcile.plan.InterfaceConfig;
import dev.weft.agent.wireguard.PeerState;
import dev.weft.agent.wireguard.WireGuardState;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.Ipv6Range;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.routing.Ranges;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Checks, before the agent's first change, that it is not taking over a foreign interface or address range. */
final class InterfaceGuard {
    private final Machine machine;
    private final InterfaceConfig config;
    private volatile PublicKey32 ownKey;
    private volatile boolean owned;
    private boolean rangesChecked;

    InterfaceGuard(Machine machine, InterfaceConfig config) {
        this.machine = machine;
        this.config = config;
        this.ownKey = config.ownKey();
    }

    /** @throws MachineException when the interface is not ours, or a mesh range is in use on this machine */
    void check(Snapshot snapshot, Actual actual) {
        View view = snapshot.view();
        if (!isOurs(snapshot, actual)) {
            throw new MachineException("interface " + config.name() + " belongs to another WireGuard configuration (its"
                    + " public key is "
                    + actual.publicKey().map(Object::toString).orElse("") + "): delete it"
                    + " (ip link delete " + config.name() + ") if nobody needs it, or give the mesh another interface"
                    + " name in weft.toml");
        }
        if (!rangesChecked) {
            List<IpPrefix> ranges = Ranges.mesh(view);
            List<Route> routes = machine.routes();
            boolean isRenamed = new FormerInterface(machine, config.name()).remove(routes, ranges, ownKey);
            RouteOverlap.check(ranges, isRenamed ? machine.routes() : routes, config.name());
            rangesChecked = true;
        }
    }

    /** Marks the interface as ours: any later change to it is drift, even to its key. */
    void applied() {
        owned = true;
    }

    void ownKeyIs(PublicKey32 now) {
        ownKey = now;
    }

    /**
     * An interface is ours if it has our key, is unconfigured (the agent was killed right after creating it), or has
     * the unique mesh address derived from this node's id (the agent was killed during a key change).
     */
    boolean isOurs(@Nullable Snapshot lastKnown, Actual actual) {
        return owned
                || !actual.exists()
                || actual.publicKey().map(ownKey::equals).orElse(actual.peers().isEmpty())
                || (lastKnown != null && hasOwnAddress(lastKnown, actual));
    }

    /**
     * WireGuard's peers, or none if the interface has another owner, such as an earlier node on this machine. That
     * owner's sessions say nothing about this node's members.
     */
    SortedMap<PublicKey32, PeerState> ownPeers(WireGuardState now) {
        boolean isOwn = owned || now.publicKey().map(ownKey::equals).orElse(true);
        return isOwn ? now.peers() : new TreeMap<>();
    }

    private static boolean hasOwnAddress(Snapshot lastKnown, Actual actual) {
        return lastKnown
                .view()
                .member(lastKnown.self())
                .map(own -> new IpPrefix(own.meshIp6(), Ipv6Range.PREFIX_LENGTH))
                .filter(address -> actual.addresses().contains(address))
                .isPresent();
    }
}
