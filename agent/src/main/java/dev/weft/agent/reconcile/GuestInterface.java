package dev.weft.agent.reconcile;

import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.os.network.InterfaceNames;
import dev.weft.agent.reconcile.plan.Actual;
import dev.weft.agent.reconcile.plan.Desired;
import dev.weft.agent.reconcile.plan.DesiredPeer;
import dev.weft.agent.reconcile.plan.InterfaceConfig;
import dev.weft.agent.reconcile.plan.Plan;
import dev.weft.agent.reconcile.plan.Planner;
import dev.weft.agent.reconcile.plan.RoutingBuilder;
import dev.weft.agent.reconcile.plan.Step;
import dev.weft.agent.reconcile.plan.Topology;
import dev.weft.agent.reconcile.tunnel.SteadyTime;
import dev.weft.agent.wireguard.PeerState;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.Entropy;
import dev.weft.controlplane.identity.IdentityKeys;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.routing.Guest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The WireGuard interface on which a gateway receives its guests. It exists only while there are any. */
final class GuestInterface {
    private final Machine machine;
    private final InterfaceConfig mesh;
    private final AccessControl access;
    private final String name;
    private final ActualReader reader;
    private @Nullable InterfaceConfig config;
    /** An earlier run may have left it behind. */
    private boolean mayExist = true;

    GuestInterface(Machine machine, InterfaceConfig mesh, AccessControl access, SteadyTime clock) {
        this.machine = machine;
        this.mesh = mesh;
        this.access = access;
        this.name = InterfaceNames.forGuests(mesh.name());
        this.reader = new ActualReader(machine, name, clock);
    }

    /** Makes the key when it is first needed. */
    InterfaceConfig config(int port) {
        InterfaceConfig known = config;
        if (known == null) {
            Path file = mesh.privateKeyFile().resolveSibling(IdentityKeys.GUESTS_FILE);
            if (Files.notExists(file)) {
                IdentityKeys.write(file, PrivateKey32.random(Entropy.secure()));
            }
            PublicKey32 key = new BouncyCastleCrypto().agreementPublicKey(IdentityKeys.read(file));
            known = new InterfaceConfig(name, port, file, Guest.MTU, key, 0, false);
            config = known;
        }
        return known;
    }

    Plan plan(RoutingBuilder routing, int port) {
        Topology topology = routing.topology();
        if (topology.ownGuests().isEmpty()) {
            mayExist = mayExist && machine.link(name).isPresent();
            return new Plan(mayExist ? List.of(new Step.RemoveInterface(name)) : List.of());
        }
        mayExist = true;
        SortedMap<PublicKey32, DesiredPeer> peers = new TreeMap<>();
        for (Guest guest : topology.ownGuests()) {
            peers.put(
                    guest.key(),
                    new DesiredPeer(
                            guest.key(),
                            guest.name(),
                            new TreeSet<>(topology.addresses(List.of(guest))),
                            List.of(),
                            0));
        }
        Desired desired = new Desired(config(port), new TreeSet<>(), peers, new TreeMap<>(), List.of())
                .with(Map.of(), routing.guestRules());
        Actual actual = reader.read();
        return Planner.plan(
                routing.site().hasIpv6() ? desired : desired.withoutIpv6(),
                actual,
                key -> "",
                (wanted, present) -> Optional.empty(),
                Set.of());
    }

    void apply(Plan plan, int port) {
        if (plan.only(Step.RemoveInterface.class).findAny().isPresent()) {
            remove();
        } else if (!plan.isEmpty()) {
            if (plan.only(Step.CreateInterface.class).findAny().isPresent()) {
                removeRules();
            }
            new Applier(machine, config(port), access, "guestPort").apply(plan);
        }
    }

    void remove() {
        if (machine.link(name).isPresent()) {
            machine.deleteInterface(name);
        }
        removeRules();
    }

    /** They are not deleted with the interface. */
    private void removeRules() {
        machine.rules(
                "del",
                machine.rules().stream()
                        .filter(rule -> rule.input().equals(name))
                        .toList());
    }

    /** By the guests' keys. */
    SortedMap<PublicKey32, PeerState> peers() {
        return mayExist ? reader.read().peers() : new TreeMap<>();
    }
}
