package dev.weft.agent.reconcile;

import dev.weft.agent.kernel.ActualInterface;
import dev.weft.agent.kernel.Footprint;
import dev.weft.agent.kernel.Ownership;
import dev.weft.agent.os.CommandException;
import dev.weft.agent.os.MachineException;
import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.os.network.Route;
import dev.weft.agent.os.network.RouteOverlap;
import dev.weft.agent.wireguard.PeerState;
import dev.weft.agent.wireguard.WireGuardState;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.Ipv6Range;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.routing.Ranges;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds out, before the agent's first change, which interfaces are its own, and that its IPv6 range is free. */
final class InterfaceGuard {
    private final Machine machine;
    private final LocalSettings settings;
    private final NetworkNotes notes;
    private final String name;
    private volatile boolean owned;
    private boolean rangesChecked;

    /** The names that the interface had before the settings gave it another; null until looked for. */
    private @Nullable List<String> former;

    InterfaceGuard(Machine machine, LocalSettings settings, NetworkNotes notes) {
        this.machine = machine;
        this.settings = settings;
        this.notes = notes;
        this.name = settings.mesh().name();
    }

    Ownership ownership(View view) {
        List<IpPrefix> mesh = Ranges.mesh(view);
        if (former == null) {
            // A version without notes is found by its routes. Another network may have taken a noted name since.
            former = Stream.concat(
                            notes.interfaces().stream(),
                            machine.routes().stream()
                                    .filter(route -> mesh.contains(route.destination()))
                                    .map(Route::device))
                    .filter(device -> !device.isEmpty() && !device.equals(name))
                    .distinct()
                    .filter(device -> machine.link(device)
                            .map(state -> isLeftBehind(device, state.link().up()))
                            .orElse(true))
                    .toList();
        }
        return new Ownership(
                Stream.concat(Stream.of(name), former.stream())
                        .map(Footprint::new)
                        .toList(),
                mesh,
                Ranges.guests(view));
    }

    /** One that is down and has no key is from an agent that got no further than to create it. */
    private boolean isLeftBehind(String device, boolean isUp) {
        try {
            return machine.wireguard(device)
                    .read()
                    .publicKey()
                    .map(settings.mesh().ownKey()::equals)
                    .orElse(!isUp);
        } catch (CommandException e) {
            // Not a WireGuard interface, or not responding: leave it alone.
            return false;
        }
    }

    /** @throws MachineException when the interface is not ours, or the IPv6 range is in use on this machine */
    void check(Snapshot snapshot, ActualInterface actual) {
        if (!isOurs(snapshot, actual)) {
            throw new MachineException(
                    actual.failure().isEmpty()
                            ? "interface " + name + " belongs to another WireGuard configuration (its public key is "
                                    + actual.publicKey().map(Object::toString).orElse("")
                                    + "): delete it (ip link delete "
                                    + name
                                    + ") if nobody needs it, or give the mesh another interface with 'weft config set interface wg1'"
                            : actual.failure());
        }
        if (!rangesChecked) {
            Ownership own = ownership(snapshot.view());
            // That range follows from the network's id, so no other network has it by chance.
            RouteOverlap.check(
                    own.mesh().stream().filter(range -> !range.isIpv4()).toList(),
                    machine.routes().stream()
                            .filter(route -> !own.interfaces().containsKey(route.device()))
                            .toList(),
                    name);
            rangesChecked = true;
        }
    }

    /** Called before a change. From then on the interface is ours: any later change to it is drift, even to its key. */
    void claim(Ownership own) {
        owned = true;
        notes.noteInterfaces(
                own.footprints().stream().map(Footprint::meshInterface).toList());
    }

    /** Called when nothing of the former names is left; returns those. */
    List<String> forgetFormer() {
        List<String> names = Objects.requireNonNullElse(former, List.of());
        former = List.of();
        notes.noteInterfaces(List.of(name));
        return names;
    }

    /**
     * An interface is ours if it has our key, is unconfigured (the agent was killed right after creating it), or has
     * the unique mesh address derived from this node's id (the agent was killed during a key change).
     */
    boolean isOurs(Snapshot lastKnown, ActualInterface actual) {
        boolean isUnconfigured = actual.failure().isEmpty() && actual.peers().isEmpty();
        return owned
                || actual.publicKey().map(settings.mesh().ownKey()::equals).orElse(isUnconfigured)
                || hasOwnAddress(lastKnown, actual);
    }

    /**
     * WireGuard's peers, or none if the interface has another owner, such as an earlier node on this machine. That
     * owner's sessions say nothing about this node's members.
     */
    SortedMap<PublicKey32, PeerState> ownPeers(WireGuardState now) {
        boolean isOwn =
                owned || now.publicKey().map(settings.mesh().ownKey()::equals).orElse(true);
        return isOwn ? now.peers() : new TreeMap<>();
    }

    private static boolean hasOwnAddress(Snapshot lastKnown, ActualInterface actual) {
        return lastKnown
                .view()
                .member(lastKnown.self())
                .map(own -> new IpPrefix(own.meshIp6(), Ipv6Range.PREFIX_LENGTH))
                .filter(address -> actual.addresses().contains(address))
                .isPresent();
    }
}
