package dev.weft.agent.reconcile.plan;

import dev.weft.agent.os.network.Rule;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The desired state of the interface, derived from the membership, the settings and the paths to peers.
 *
 * @param config the local interface settings
 * @param addresses its mesh addresses with the prefix length of the range, so that one connected route covers the mesh
 * @param peers by key
 * @param relays maps each peer that is relayed readably to its relay, which takes over that peer's addresses
 * @param access the table that enforces the access rules
 * @param admitting routing rules by which it forwards beyond the members
 * @param skipped human-readable reasons why members with invalid records were left out
 */
public record Desired(
        InterfaceConfig config,
        SortedSet<IpPrefix> addresses,
        SortedMap<PublicKey32, DesiredPeer> peers,
        SortedMap<PublicKey32, PublicKey32> relays,
        AccessTable access,
        SortedSet<Rule> admitting,
        List<String> skipped) {
    public Desired {
        addresses = Collections.unmodifiableSortedSet(new TreeSet<>(addresses));
        peers = Collections.unmodifiableSortedMap(new TreeMap<>(peers));
        relays = Collections.unmodifiableSortedMap(new TreeMap<>(relays));
        skipped = List.copyOf(skipped);
    }

    /** Without access rules. */
    public Desired(
            InterfaceConfig config,
            SortedSet<IpPrefix> addresses,
            SortedMap<PublicKey32, DesiredPeer> peers,
            SortedMap<PublicKey32, PublicKey32> relays,
            List<String> skipped) {
        this(config, addresses, peers, relays, AccessTable.NONE, new TreeSet<>(), skipped);
    }

    public Desired withAccess(AccessTable table) {
        return table.equals(access) ? this : new Desired(config, addresses, peers, relays, table, admitting, skipped);
    }

    /** With the ranges that lie behind some peers, and with rules for forwarding. */
    public Desired with(Map<PublicKey32, Set<IpPrefix>> ranges, SortedSet<Rule> rules) {
        if (ranges.isEmpty() && rules.isEmpty()) {
            return this;
        }
        SortedMap<PublicKey32, DesiredPeer> carrying = new TreeMap<>(peers);
        ranges.forEach((key, routed) -> carrying.computeIfPresent(key, (same, peer) -> peer.carrying(routed)));
        return new Desired(config, addresses, carrying, relays, access, rules, skipped);
    }

    /** The same state without IPv6 addresses, for a machine that lacks IPv6. */
    public Desired withoutIpv6() {
        SortedSet<IpPrefix> ipv4 = new TreeSet<>(addresses);
        ipv4.removeIf(address -> !address.isIpv4());
        SortedSet<Rule> rules = new TreeSet<>(admitting);
        rules.removeIf(rule -> !rule.ipv4());
        return new Desired(config, ipv4, peers, relays, access, rules, skipped);
    }

    /** How incoming packets for other hosts should be handled. */
    Forwarding forwarding() {
        return (config.relay() ? Forwarding.ofRelay(config.name(), addresses) : Forwarding.NONE).and(admitting);
    }

    /**
     * Derives the desired state from a view.
     *
     * @param view the membership
     * @param self this node
     * @param config the local interface settings
     * @param silent members whose agent and tunnel are both down; see {@code AgentlessTunnels}
     * @param paths the paths to peers
     */
    public static Desired of(View view, NodeId self, InterfaceConfig config, Set<NodeId> silent, Paths paths) {
        return new DesiredBuilder(view, self, config, silent, paths).build();
    }

    /** Whether no desired state can be derived yet: a newcomer may lack revocations and access rules. */
    public static boolean isUnknown(Snapshot snapshot) {
        return snapshot.standing() == Snapshot.Standing.JOINING;
    }

    /**
     * The state for a node that is no longer a member: no addresses and no peers. A node may learn of its revocation
     * before its ledger shows it.
     */
    public static Desired nothing(InterfaceConfig config) {
        return new Desired(config, new TreeSet<>(), new TreeMap<>(), new TreeMap<>(), List.of());
    }
}
