package dev.weft.controlplane.nodeplane.delivery;

import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Metered;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.detector.KnownOutages;
import dev.weft.controlplane.detector.Membership;
import dev.weft.controlplane.detector.Shuffle;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.NodeRecord;
import dev.weft.controlplane.ledger.event.Event.Incarnation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Answers the detector's membership queries from the ledger. The lists are rebuilt only after a change. */
public final class LedgerMembership implements Membership {
    private final Ledger ledger;
    private final NodeId self;
    private List<NodeId> present = List.of();
    private List<NodeId> dead = List.of();
    private Set<NodeId> metered = Set.of();
    private List<NodeId> unmetered = List.of();
    private KnownOutages outages = KnownOutages.NONE;
    private boolean stale = true;
    private boolean awaitsFirstSync;

    public LedgerMembership(Ledger ledger, NodeId self) {
        this.ledger = ledger;
        this.self = self;
        this.awaitsFirstSync = !ledger.isFounded();
    }

    public void changed() {
        stale = true;
    }

    @Override
    public List<NodeId> present() {
        refresh();
        return present;
    }

    @Override
    public Set<NodeId> metered() {
        refresh();
        return metered;
    }

    @Override
    public List<NodeId> unmetered() {
        refresh();
        return unmetered;
    }

    @Override
    public List<NodeId> dead() {
        refresh();
        return dead;
    }

    @Override
    public KnownOutages outages() {
        refresh();
        return outages;
    }

    @Override
    public Optional<MemberStatus> status(NodeId node) {
        return ledger.record(node).map(NodeRecord::status);
    }

    @Override
    public Optional<Incarnation> incarnation(NodeId node) {
        return ledger.record(node).map(NodeRecord::incarnation);
    }

    @Override
    public List<NodeId> accusers(NodeId node) {
        return ledger.record(node).map(NodeRecord::accusers).orElse(List.of());
    }

    @Override
    public int refusals(NodeId node) {
        return ledger.record(node).map(NodeRecord::refusals).orElse(0);
    }

    @Override
    public boolean hasAnnounced(NodeId node) {
        return ledger.record(node).flatMap(NodeRecord::announced).isPresent();
    }

    @Override
    public boolean followsOutages(NodeId node) {
        return ledger.record(node).filter(NodeRecord::followsOutages).isPresent();
    }

    @Override
    public long standstillMillis(NodeId node) {
        return Service.number(meshAttribute(node, Service.MESH_STANDSTILL).orElse(null));
    }

    private Optional<String> meshAttribute(NodeId node, String name) {
        return ledger.record(node)
                .flatMap(NodeRecord::announced)
                .flatMap(announced -> Service.meshAttribute(announced.services(), name));
    }

    /**
     * Whether this node founded the network or knows another member's address. A node with only the genesis would bring
     * others into a network that they cannot find.
     */
    public boolean hasJoined() {
        return ledger.isFounded()
                && (ledger.founder().filter(self::equals).isPresent()
                        || ledger.records().stream()
                                .anyMatch(record -> !record.id().equals(self)
                                        && record.announced().isPresent()));
    }

    /**
     * Whether this node has joined and has once held everything that a member held. Until then it may lack revocations
     * and access rules, so nothing must act on its view.
     */
    public boolean isSynced() {
        return !awaitsFirstSync && hasJoined();
    }

    /** Resumes a first sync that an earlier run did not complete. */
    public void awaitFirstSync() {
        awaitsFirstSync = true;
    }

    /**
     * Ends the first sync, because this node holds all that a member, a coordinator or a members file holds.
     *
     * @param source the member; null for the others. Another newcomer proves nothing, as it may lack the same entries
     * @return whether that is news
     */
    public boolean holdsAllOf(@Nullable NodeId source) {
        boolean ends = awaitsFirstSync && hasJoined() && (source == null || !isNewcomer(source));
        awaitsFirstSync &= !ends;
        return ends;
    }

    private boolean isNewcomer(NodeId node) {
        return !hasAnnounced(node) || isJoining(node);
    }

    @Override
    public boolean isJoining(NodeId node) {
        return meshAttribute(node, Service.MESH_APPLIED).orElse("").startsWith(Service.APPLIED_JOINING);
    }

    public boolean isPresent(NodeId node) {
        return status(node).filter(MemberStatus::isPresent).isPresent();
    }

    public boolean isDead(NodeId node) {
        return status(node).filter(MemberStatus.DEAD::equals).isPresent();
    }

    /** Random peers: present members first, then dead ones, then {@code strangers}. */
    public List<NodeId> somePeers(Collection<NodeId> strangers, int maximum, RandomGenerator random) {
        Set<NodeId> all = new LinkedHashSet<>(Shuffle.some(present(), maximum, random));
        all.addAll(Shuffle.some(dead(), maximum, random));
        all.addAll(strangers);
        return all.stream().limit(maximum).toList();
    }

    private Set<NodeId> findMetered() {
        return Stream.concat(Stream.of(self), present.stream())
                .filter(node -> meshAttribute(node, Metered.ATTRIBUTE).isPresent())
                .collect(Collectors.toUnmodifiableSet());
    }

    private void refresh() {
        if (!stale) {
            return;
        }
        List<NodeId> nowPresent = new ArrayList<>();
        List<NodeId> nowDead = new ArrayList<>();
        Set<NodeId> deadByOutage = new LinkedHashSet<>();
        for (NodeRecord record : ledger.records()) {
            if (record.id().equals(self)) {
                continue;
            }
            MemberStatus status = record.status();
            if (status.isPresent()) {
                nowPresent.add(record.id());
            } else if (status == MemberStatus.DEAD) {
                nowDead.add(record.id());
                if (record.isDeadByOutage()) {
                    deadByOutage.add(record.id());
                }
            }
        }
        present = List.copyOf(nowPresent);
        dead = List.copyOf(nowDead);
        metered = findMetered();
        unmetered = metered.isEmpty()
                ? present
                : present.stream().filter(node -> !metered.contains(node)).toList();
        outages = new KnownOutages(
                deadByOutage,
                new LinkedHashSet<>(ledger.outages().listedBySelf()),
                ledger.outages().listingSelf().stream()
                        .map(Entry::author)
                        .distinct()
                        .toList());
        stale = false;
    }
}
