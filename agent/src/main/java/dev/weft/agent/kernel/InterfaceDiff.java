package dev.weft.agent.kernel;

import dev.weft.agent.wireguard.PeerState;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.PublicKey32;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * The steps that bring one WireGuard interface to its desired state, by the phase that they belong to.
 *
 * <p>Matching state is never touched, so sessions continue. WireGuard follows a roaming peer and knows its location
 * better than any record. An endpoint is therefore written only for a new peer, and is the path core's affair from then
 * on. When the interface's own key changes, all peers are added again where they were.
 */
final class InterfaceDiff {
    /** Remove the peers that are not wanted. */
    final List<Step> removals = new ArrayList<>();

    /** Take addresses from peers that stay. */
    final List<Step> narrowings = new ArrayList<>();

    /** Create the interface, and set its key and port. */
    final List<Step> setup = new ArrayList<>();

    final List<Step> peers = new ArrayList<>();

    /** Set its MTU and addresses, and bring it up. */
    final List<Step> link = new ArrayList<>();

    /** Remove the addresses that stay with another prefix length, once other routes have taken over from theirs. */
    final List<Step> formerPrefixes = new ArrayList<>();

    /** @param narrowsFirst whether peers lose addresses in a step of their own, because a table changes in between */
    InterfaceDiff(
            DesiredInterface desired,
            ActualInterface actual,
            Function<PublicKey32, String> names,
            boolean narrowsFirst) {
        InterfaceConfig config = desired.config();
        if (!actual.exists()) {
            setup.add(new Step.CreateInterface(config.name()));
        }
        if (!actual.publicKey().equals(Optional.of(config.ownKey())) || actual.listenPort() != config.listenPort()) {
            setup.add(new Step.SetKeyAndPort(config));
        }
        comparePeers(desired, actual, names, narrowsFirst);
        compareLinks(desired, actual);
    }

    private void compareLinks(DesiredInterface desired, ActualInterface actual) {
        if (actual.mtu() != desired.config().mtu()) {
            link.add(new Step.SetMtu(desired.config().mtu()));
        }
        for (IpPrefix address : actual.addresses()) {
            if (!desired.addresses().contains(address)) {
                boolean stays = address.isIpv4()
                        && desired.addresses().stream().map(IpPrefix::address).anyMatch(address.address()::equals);
                (stays ? formerPrefixes : link).add(new Step.RemoveAddress(address));
            }
        }
        for (IpPrefix address : desired.addresses()) {
            if (!actual.addresses().contains(address)) {
                link.add(new Step.AddAddress(address));
            } else if (actual.up() && !address.isHost() && !actual.routes().contains(address.network())) {
                // Adding an address or bringing the link up creates the route automatically.
                link.add(new Step.AddRoute(address));
            }
        }
        if (!actual.up()) {
            link.add(new Step.LinkUp(desired.config().name()));
        }
    }

    private void comparePeers(
            DesiredInterface desired,
            ActualInterface actual,
            Function<PublicKey32, String> names,
            boolean narrowsFirst) {
        boolean sessionsAreOver = actual.publicKey()
                .filter(key -> !key.equals(desired.config().ownKey()))
                .isPresent();
        List<PeerState> unwanted = new ArrayList<>(actual.peers().values());
        unwanted.removeIf(peer -> desired.peers().containsKey(peer.key()));
        unwanted.forEach(peer -> removals.add(new Step.RemovePeer(peer.key(), names.apply(peer.key()))));
        for (DesiredPeer wanted : desired.peers().values()) {
            PeerState found = actual.peers().get(wanted.key());
            if (found == null) {
                peers.add(new Step.AddPeer(wanted, endpointOfFormerKey(wanted, unwanted)));
                continue;
            }
            PeerState present = narrowsFirst ? narrow(wanted, found) : found;
            if (sessionsAreOver) {
                peers.add(new Step.RemovePeer(wanted.key(), wanted.label()));
                // Without a handshake, the current endpoint is merely the last one tried.
                peers.add(new Step.AddPeer(wanted, present.endpoint().filter(at -> present.hasHandshake())));
            } else {
                change(wanted, present).ifPresent(peers::add);
            }
        }
    }

    /** Returns the peer as it is after it has lost the addresses that it should not have. */
    private PeerState narrow(DesiredPeer wanted, PeerState present) {
        SortedSet<IpPrefix> kept = new TreeSet<>(present.allowedIps());
        if (kept.retainAll(wanted.allowedIps())) {
            narrowings.add(new Step.ChangePeer(
                    wanted.key(), wanted.label(), Optional.of(kept), Optional.empty(), Optional.empty()));
        }
        return present.withAllowedIps(kept);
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

    private static Optional<Step> change(DesiredPeer wanted, PeerState present) {
        Optional<SortedSet<IpPrefix>> allowedIps =
                wanted.allowedIps().equals(present.allowedIps()) ? Optional.empty() : Optional.of(wanted.allowedIps());
        Optional<Integer> keepalive = wanted.keepaliveSeconds() == present.keepaliveSeconds()
                ? Optional.empty()
                : Optional.of(wanted.keepaliveSeconds());
        return allowedIps.isEmpty() && keepalive.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Step.ChangePeer(wanted.key(), wanted.label(), allowedIps, keepalive, Optional.empty()));
    }
}
