package dev.weft.agent.reconcile;

import dev.weft.agent.os.CommandException;
import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.reconcile.plan.DesiredPeer;
import dev.weft.agent.reconcile.plan.InterfaceConfig;
import dev.weft.agent.reconcile.plan.Plan;
import dev.weft.agent.reconcile.plan.Step;
import dev.weft.agent.wireguard.PeerState;
import dev.weft.agent.wireguard.WireGuardSet;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.PublicKey32;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Applies a plan: all WireGuard changes at once, everything else in one {@code ip -batch}. */
final class Applier {
    private static final Logger LOG = LoggerFactory.getLogger(Applier.class);

    private final Machine machine;
    private final InterfaceConfig config;
    private final AccessControl access;
    private final String portSetting;

    /** @param portSetting the setting to name if the port is taken */
    Applier(Machine machine, InterfaceConfig config, AccessControl access, String portSetting) {
        this.portSetting = portSetting;
        this.machine = machine;
        this.access = access;
        this.config = config;
    }

    void apply(Plan whole) {
        whole.only(Step.SetAccess.class).forEach(step -> {
            try {
                // The new table may be more open, for example because it no longer has to keep these out.
                removeForGood(whole);
            } finally {
                access.set(step.table(), step.hasPeers());
            }
        });
        whole.only(Step.CreateInterface.class).forEach(step -> machine.createInterface(step.name()));
        Plan plan = whole.isOnlyOfPeers() || machine.carriesIpv6(config.name()) ? whole : whole.withoutIpv6();
        try {
            carryOut(plan);
        } catch (CommandException e) {
            throw machine.explain(e, config.name(), config.listenPort(), portSetting);
        }
    }

    private void removeForGood(Plan plan) {
        Set<PublicKey32> renewed = Set.copyOf(added(plan));
        WireGuardSet set = new WireGuardSet(config.name());
        plan.only(Step.RemovePeer.class)
                .map(Step.RemovePeer::key)
                .filter(key -> !renewed.contains(key))
                .forEach(set::removePeer);
        if (!set.isEmpty()) {
            hand(set);
        }
    }

    private void carryOut(Plan plan) {
        setForwarding(plan, false);
        // Keys and peers before the link goes up: WireGuard then begins its handshakes the moment it is up.
        configureWireGuard(plan);
        machine.ip(
                plan.steps().stream().flatMap(step -> ipCommand(step).stream()).toList());
        machine.rules(
                "del",
                plan.only(Step.RemoveRule.class).map(Step.RemoveRule::rule).toList());
        machine.rules(
                "add", plan.only(Step.AddRule.class).map(Step.AddRule::rule).toList());
        setForwarding(plan, true);
    }

    private void setForwarding(Plan plan, boolean on) {
        plan.only(Step.SetForwarding.class)
                .filter(step -> step.on() == on)
                .forEach(step -> machine.setForwarding(step.name(), on));
    }

    /**
     * Removes and re-adds peers in one call, so that each starts a new handshake.
     *
     * @param endpoints which endpoint each gets
     */
    void addAgain(Collection<DesiredPeer> peers, Function<DesiredPeer, Optional<Endpoint>> endpoints) {
        WireGuardSet set = new WireGuardSet(config.name());
        for (DesiredPeer peer : peers) {
            set.removePeer(peer.key());
            write(set, peer, endpoints.apply(peer));
        }
        hand(set);
    }

    /** Sets a peer's endpoint and leaves its session alone. */
    void point(PublicKey32 key, Endpoint endpoint) {
        hand(new WireGuardSet(config.name()).peer(key).endpoint(endpoint));
    }

    /** Rewrites each peer's current endpoint, which makes WireGuard select the source address again. */
    void rewriteEndpoints(Collection<PeerState> peers) {
        WireGuardSet set = new WireGuardSet(config.name());
        peers.forEach(peer ->
                peer.endpoint().ifPresent(endpoint -> set.peer(peer.key()).endpoint(endpoint)));
        if (!set.isEmpty()) {
            hand(set);
        }
    }

    private void configureWireGuard(Plan plan) {
        plan.only(Step.SetKeyAndPort.class)
                .forEach(step -> machine.wireguard(config.name()).setPrivateKey(config.privateKeyFile()));
        WireGuardSet set = new WireGuardSet(config.name());
        plan.steps().forEach(step -> write(set, step));
        if (set.isEmpty()) {
            return;
        }
        try {
            hand(set);
        } catch (CommandException e) {
            if (!e.isAddressInUse()) {
                LOG.atWarn()
                        .addKeyValue("error", e.errorOutput())
                        .addKeyValue("next", "one step at a time")
                        .log("wireguard.refused");
            }
            oneByOne(plan);
        }
    }

    /** One peer that WireGuard refuses must not keep the others out. */
    private void oneByOne(Plan plan) {
        List<CommandException> failures = new ArrayList<>();
        for (Step step : plan.steps()) {
            WireGuardSet set = new WireGuardSet(config.name());
            write(set, step);
            if (!set.isEmpty()) {
                try {
                    hand(set);
                } catch (CommandException e) {
                    failures.add(e);
                }
            }
        }
        if (!failures.isEmpty()) {
            throw failures.get(0);
        }
    }

    private void hand(WireGuardSet set) {
        machine.wireguard(config.name()).apply(set);
    }

    private void write(WireGuardSet set, Step step) {
        switch (step.kind()) {
            case SET_KEY_AND_PORT -> set.listenPort(config.listenPort());
            case ADD_PEER -> {
                Step.AddPeer add = (Step.AddPeer) step;
                write(set, add.peer(), add.endpoint());
            }
            case CHANGE_PEER -> {
                Step.ChangePeer change = (Step.ChangePeer) step;
                set.peer(change.key());
                change.allowedIps().ifPresent(set::allowedIps);
                change.keepaliveSeconds().ifPresent(set::keepalive);
                change.endpoint().ifPresent(set::endpoint);
            }
            case REMOVE_PEER -> set.removePeer(((Step.RemovePeer) step).key());
            case CREATE_INTERFACE,
                    REMOVE_INTERFACE,
                    SET_TABLE,
                    ADD_TABLE_ROUTE,
                    REMOVE_TABLE_ROUTE,
                    SET_ACCESS,
                    SET_MTU,
                    ADD_ADDRESS,
                    REMOVE_ADDRESS,
                    LINK_UP,
                    ADD_ROUTE,
                    ADD_RULE,
                    REMOVE_RULE,
                    SET_SOURCE_MARK,
                    SET_FORWARDING -> {}
        }
    }

    private static void write(WireGuardSet set, DesiredPeer peer, Optional<Endpoint> endpoint) {
        set.peer(peer.key());
        endpoint.ifPresent(set::endpoint);
        set.allowedIps(peer.allowedIps()).keepalive(peer.keepaliveSeconds());
    }

    private List<String> ipCommand(Step step) {
        String device = " dev " + config.name();
        return switch (step.kind()) {
            case SET_MTU -> List.of("link set" + device + " mtu " + ((Step.SetMtu) step).mtu());
            case ADD_ADDRESS -> List.of("addr add " + ((Step.AddAddress) step).address() + device);
            case REMOVE_ADDRESS -> List.of("addr del " + ((Step.RemoveAddress) step).address() + device);
            case LINK_UP -> List.of("link set" + device + " up");
            case ADD_ROUTE -> List.of(routeCommand(((Step.AddRoute) step).address(), device));
            case CREATE_INTERFACE,
                    REMOVE_INTERFACE,
                    SET_TABLE,
                    ADD_TABLE_ROUTE,
                    REMOVE_TABLE_ROUTE,
                    SET_ACCESS,
                    SET_KEY_AND_PORT,
                    ADD_RULE,
                    REMOVE_RULE,
                    SET_FORWARDING,
                    SET_SOURCE_MARK,
                    ADD_PEER,
                    CHANGE_PEER,
                    REMOVE_PEER -> List.of();
        };
    }

    /** Adds the route as the kernel would for an address, so that it is removed along with the address. */
    private static String routeCommand(IpPrefix address, String device) {
        String route = "route add " + address.network() + device + " proto kernel";
        return address.isIpv4()
                ? route + " scope link src " + address.address().getHostAddress()
                : route + " metric 256";
    }

    /** The keys of the peers that the plan adds. */
    static List<PublicKey32> added(Plan plan) {
        return plan.only(Step.AddPeer.class).map(Step.AddPeer::key).toList();
    }
}
