package dev.weft.agent.reconcile.plan;

import dev.weft.agent.wireguard.PeerState;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.PublicKey32;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Computes the steps from the actual to the desired state.
 *
 * <p>Matching state is never touched, so sessions continue. WireGuard follows a roaming peer and knows its location
 * better than any record. An endpoint is therefore written only for a new peer, or when the last handshake is too old
 * for a working session; {@code EndpointTries} picks the endpoint. A session is dropped only once it has proved dead:
 * the peer is re-added at its last working endpoint and starts a handshake immediately. The same happens to all peers
 * when the interface's own key changes. Anything else on the interface is drift and is removed.
 */
public final class Planner {
    private Planner() {}

    /** Chooses the endpoint to write for an existing peer; empty to leave it unchanged. */
    @FunctionalInterface
    public interface EndpointChoice {
        Optional<Endpoint> next(DesiredPeer wanted, PeerState present);
    }

    /**
     * Compares the two states and returns the plan.
     *
     * @param names finds the display name of an unwanted peer; may return an empty string
     * @param endpoints chooses the endpoint for an existing peer
     * @param dead peers whose session receives nothing
     */
    public static Plan plan(
            Desired desired,
            Actual actual,
            Function<PublicKey32, String> names,
            EndpointChoice endpoints,
            Set<PublicKey32> dead) {
        List<Step> steps = new ArrayList<>();
        interfaceSteps(desired, actual, steps);
        peerSteps(desired, actual, names, endpoints, dead, steps);
        return new Plan(steps);
    }

    private static void interfaceSteps(Desired desired, Actual actual, List<Step> steps) {
        InterfaceConfig config = desired.config();
        if (!desired.access().text().equals(actual.access())) {
            // First, before any packet can arrive.
            steps.add(new Step.SetAccess(
                    config.name(), desired.access(), !actual.peers().isEmpty()));
        }
        if (!actual.exists()) {
            steps.add(new Step.CreateInterface(config.name()));
        }
        if (!actual.publicKey().equals(Optional.of(config.ownKey())) || actual.listenPort() != config.listenPort()) {
            steps.add(new Step.SetKeyAndPort(config.ownKey(), config.listenPort()));
        }
        if (actual.mtu() != config.mtu()) {
            steps.add(new Step.SetMtu(config.mtu()));
        }
        for (IpPrefix address : actual.addresses()) {
            if (!desired.addresses().contains(address)) {
                steps.add(new Step.RemoveAddress(address));
            }
        }
        for (IpPrefix address : desired.addresses()) {
            if (!actual.addresses().contains(address)) {
                steps.add(new Step.AddAddress(address));
            }
        }
        if (!actual.up()) {
            steps.add(new Step.LinkUp(config.name()));
        }
        for (IpPrefix address : desired.addresses()) {
            // Adding an address or bringing the link up creates the route automatically.
            if (actual.up()
                    && actual.addresses().contains(address)
                    && !actual.routes().contains(address.network())) {
                steps.add(new Step.AddRoute(address));
            }
        }
        steps.addAll(desired.forwarding().stepsFrom(actual.forwarding(), config.name()));
    }

    private static void peerSteps(
            Desired desired,
            Actual actual,
            Function<PublicKey32, String> names,
            EndpointChoice endpoints,
            Set<PublicKey32> dead,
            List<Step> steps) {
        boolean sessionsAreOver = actual.publicKey()
                .filter(key -> !key.equals(desired.config().ownKey()))
                .isPresent();
        List<PeerState> unwanted = new ArrayList<>(actual.peers().values());
        unwanted.removeIf(peer -> desired.peers().containsKey(peer.key()));
        Set<PublicKey32> keys = desired.peers().keySet();
        if (!unwanted.isEmpty()) {
            keys = new TreeSet<>(keys);
            keys.addAll(actual.peers().keySet());
        }
        for (PublicKey32 key : keys) {
            DesiredPeer wanted = desired.peers().get(key);
            PeerState present = actual.peers().get(key);
            if (wanted == null) {
                steps.add(new Step.RemovePeer(key, names.apply(key)));
            } else if (present == null) {
                steps.add(new Step.AddPeer(wanted, endpointOfFormerKey(wanted, unwanted)));
            } else if (sessionsAreOver || dead.contains(key)) {
                steps.add(new Step.RemovePeer(key, wanted.label()));
                // Without a handshake, the current endpoint is merely the last one tried.
                steps.add(new Step.AddPeer(wanted, present.endpoint().filter(at -> present.hasHandshake())));
            } else {
                change(wanted, present, endpoints.next(wanted, present)).ifPresent(steps::add);
            }
        }
    }

    /**
     * A member that changed its key has not moved, so reuse the endpoint of its old peer, which has the same addresses.
     */
    private static Optional<Endpoint> endpointOfFormerKey(DesiredPeer wanted, List<PeerState> unwanted) {
        return unwanted.stream()
                .filter(former -> former.allowedIps().equals(wanted.allowedIps()))
                .findFirst()
                .flatMap(PeerState::endpoint);
    }

    private static Optional<Step> change(DesiredPeer wanted, PeerState present, Optional<Endpoint> endpoint) {
        Optional<SortedSet<IpPrefix>> allowedIps =
                wanted.allowedIps().equals(present.allowedIps()) ? Optional.empty() : Optional.of(wanted.allowedIps());
        Optional<Integer> keepalive = wanted.keepaliveSeconds() == present.keepaliveSeconds()
                ? Optional.empty()
                : Optional.of(wanted.keepaliveSeconds());
        return allowedIps.isEmpty() && keepalive.isEmpty() && endpoint.isEmpty()
                ? Optional.empty()
                : Optional.of(new Step.ChangePeer(wanted.key(), wanted.label(), allowedIps, keepalive, endpoint));
    }

    /**
     * Peers that get their addresses back but have no session. They start one immediately, whereas WireGuard would wait
     * up to 5 s.
     *
     * @param relayed peers that have no addresses because they are relayed
     */
    public static Set<PublicKey32> wakened(Desired desired, Actual actual, Set<PublicKey32> relayed) {
        Set<PublicKey32> keys = new TreeSet<>();
        for (PeerState present : actual.peers().values()) {
            DesiredPeer wanted = desired.peers().get(present.key());
            boolean isKept = present.allowedIps().isEmpty() && !present.hasHandshake();
            if (isKept && wanted != null && !wanted.allowedIps().isEmpty() && !relayed.contains(present.key())) {
                keys.add(present.key());
            }
        }
        return keys;
    }

    /** The plan without the steps that only try another endpoint. */
    public static Plan withoutEndpointHints(Plan plan) {
        return new Plan(plan.steps().stream()
                .filter(step -> !(step instanceof Step.ChangePeer change && change.isEndpointOnly()))
                .toList());
    }
}
