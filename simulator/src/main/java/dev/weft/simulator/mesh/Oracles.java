package dev.weft.simulator.mesh;

import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.View;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.EntryRef;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.MeshAddresses;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.NodeRecord;
import dev.weft.controlplane.ledger.Replay;
import dev.weft.controlplane.ledger.event.Event.Dead;
import dev.weft.controlplane.ledger.event.Event.Incarnation;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.nodeplane.replication.CloneWarning;
import dev.weft.controlplane.nodeplane.step.DropReason;
import dev.weft.simulator.engine.Trace;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Invariants that must hold at all times. */
final class Oracles {
    private final Crypto crypto;
    private final World world;
    private final Trace trace;
    private final Random random;
    private final Map<Integer, Map<NodeId, Member>> lastSeen = new HashMap<>();
    private final Map<Integer, Map<NodeId, Incarnation>> lastLives = new HashMap<>();
    private final Map<Integer, View> lastView = new HashMap<>();

    Oracles(World world, long seed) {
        this.world = world;
        this.crypto = world.crypto;
        this.trace = world.trace;
        this.random = new Random(seed);
    }

    /**
     * Forgets a restarted node's earlier views, because it may have lost unsynced data. Checks that it still has all of
     * its own entries that a peer may have seen.
     */
    void restarted(SimulatedNode node) {
        lastSeen.remove(node.index);
        lastLives.remove(node.index);
        lastView.remove(node.index);
        long stored = node.disk.load().stream()
                .filter(entry -> entry.author().equals(node.id))
                .mapToLong(Entry::sequence)
                .max()
                .orElse(0);
        // If another machine writes with the same key, the entries that each has sent cannot be told apart.
        require(
                node.mayFork || stored >= node.sentSequence,
                node,
                "has lost its entry",
                node.sentSequence,
                "that it has sent");
    }

    /** A node that turns out to run from an old disk drops what it has signed and sent to nobody. */
    void droppedUnsent(SimulatedNode node) {
        require(node.mayFork, node, "has dropped entries, although its disk is no copy");
        lastSeen.getOrDefault(node.index, new HashMap<>())
                .values()
                .removeIf(member -> member.cause().author().equals(node.id)
                        && member.status() != MemberStatus.REVOKED
                        && member.status() != MemberStatus.LEFT);
    }

    /** Records that the node is sending a datagram. */
    void sent(SimulatedNode node) {
        node.sentSequence =
                Math.max(node.sentSequence, node.core().ledger().feeds().headSequence(node.id));
    }

    /** Runs after each of a node's events. */
    @SuppressWarnings("ReferenceEquality") // the same object is the same view, and most events change nothing
    void check(SimulatedNode node) {
        View view = node.core().ledgerView();
        if (view == lastView.put(node.index, view)) {
            return;
        }
        trace.addView(node.index, view);
        checkAddresses(node, view);
        checkUses(node, view);
        world.rights.check(node, view);
        Map<NodeId, Member> before = lastSeen.computeIfAbsent(node.index, index -> new HashMap<>());
        for (Member member : view.members()) {
            Member earlier = before.put(member.id(), member);
            boolean isOtherLife = isOtherLife(node, member);
            if (earlier != null) {
                checkChange(node, view, earlier, member, isOtherLife);
            }
        }
        before.keySet().forEach(id -> checkPresence(node, view, id));
        if (node.isInRunningPhase()) {
            MemberStatus own = view.member(node.id).map(Member::status).orElse(MemberStatus.ALIVE);
            // A cloned node first collects the entries that its clone wrote.
            // A node that an outage lists gives its author some time to take it off the list.
            boolean mayWait = node.mayFork || node.core().ledger().outages().isSelfAccusedAcrossASplit();
            require(own == MemberStatus.ALIVE || mayWait, node, "runs and does not refute that it is", own);
        }
    }

    /** Checks that a member stays in the view permanently, whatever its status, unless its admission was void. */
    private static void checkPresence(SimulatedNode node, View view, NodeId id) {
        Ledger ledger = node.core().ledger();
        require(view.member(id).isPresent() || ledger.overruledBy(id).isPresent(), node, id, "is not shown any more");
    }

    /** Whether a possibly forked member's incarnation has changed. A copy of a machine may reuse the same number. */
    private boolean isOtherLife(SimulatedNode node, Member member) {
        Incarnation life =
                node.core().ledger().record(member.id()).orElseThrow().incarnation();
        Incarnation before =
                lastLives.computeIfAbsent(node.index, index -> new HashMap<>()).put(member.id(), life);
        return mayHaveForked(member) && !life.equals(before);
    }

    private boolean mayHaveForked(Member member) {
        return world.nodeOf(member.id()).filter(of -> of.mayFork).isPresent();
    }

    private static void checkAddresses(SimulatedNode node, View view) {
        Set<InetAddress> addresses = new HashSet<>();
        for (Member member : view.members()) {
            require(member.meshIp4() != null && addresses.add(member.meshIp4()), node, member, "address not unique");
            require(addresses.add(member.meshIp6()), node, member, "address not unique");
        }
    }

    private static void checkUses(SimulatedNode node, View view) {
        Ledger ledger = node.core().ledger();
        Map<PublicKey32, Integer> uses = new HashMap<>();
        for (Member member : view.members()) {
            Invite invite = ledger.record(member.id()).map(NodeRecord::invite).orElse(null);
            // An appointment holds whatever becomes of the admission.
            if (invite != null && !ledger.rights().wasOwner(member.id())) {
                int used = uses.merge(invite.inviteKey(), 1, Integer::sum);
                require(used <= invite.uses(), node, member, "is one more than its invite is for");
            }
        }
    }

    private void checkChange(SimulatedNode node, View view, Member earlier, Member member, boolean isOtherLife) {
        if (member.status() == MemberStatus.REVOKED) {
            require(isRightlyRevoked(node, member), node, member, "is revoked, and nobody wanted that");
            return;
        }
        if (world.nodeOf(member.id()).filter(of -> of.isTraitor).isPresent()) {
            // A traitor may claim anything about itself.
            return;
        }
        if (earlier.status() == MemberStatus.REVOKED) {
            // No checkpoint releases a revocation, but a demotion voids those that its signer had not seen.
            NodeId revoker = earlier.cause().author();
            require(
                    isOut(view, revoker)
                            || world.mayBeDemoted(revoker, view)
                            || world.rights.isAbove(member.id(), revoker, view),
                    node,
                    member,
                    "is back after it was revoked");
            return;
        }
        boolean isOverruled = isOverruled(node, view, earlier);
        // If one of two machines with the same key leaves, that is final, whatever number the other has reached. The
        // other's checkpoint may have released the entries that would reveal the fork.
        boolean hasLeftInAFork = member.status() == MemberStatus.LEFT && mayHaveForked(member);
        require(hasLeftInAFork || member.incarnation() >= earlier.incarnation(), node, member, "incarnation went back");
        boolean wasLeft = earlier.status() == MemberStatus.LEFT;
        require(!wasLeft || member.status() == MemberStatus.LEFT, node, member, "left, and then", member.status());
        require(
                member.status() == earlier.status()
                        || member.status() != MemberStatus.ALIVE
                        || member.forked()
                        || isOtherLife
                        || isOverruled
                        || wasListed(node, earlier)
                        || member.incarnation() > earlier.incarnation(),
                node,
                member,
                "alive again without a new incarnation");
        Inet4Address address = earlier.meshIp4();
        if (address != null && !address.equals(member.meshIp4())) {
            Member holder = view.members().stream()
                    .filter(other -> address.equals(other.meshIp4()))
                    .findFirst()
                    .orElse(null);
            require(
                    holder == null
                            || admittedAt(node, holder) <= admittedAt(node, member)
                            || hasMovedUp(view, member, address),
                    node,
                    member,
                    "lost its address to a later one");
        }
    }

    /**
     * Whether the member now has an address that it tries before its former one: the previous holder is gone, and the
     * member's old address is free for others.
     */
    private static boolean hasMovedUp(View view, Member member, Inet4Address former) {
        return IntStream.range(0, view.ipv4Range().capacity())
                .mapToObj(attempt -> new MeshAddresses.Claim(member.id(), 0, attempt))
                .flatMap(claim -> MeshAddresses.assign(view.ipv4Range(), List.of(claim)).values().stream())
                .takeWhile(candidate -> !candidate.equals(former))
                .anyMatch(candidate -> candidate.equals(member.meshIp4()));
    }

    private boolean isRightlyRevoked(SimulatedNode node, Member member) {
        return world.condemned.contains(member.id())
                || node.core().ledger().feeds().isFullOfForks(member.id());
    }

    /**
     * Whether the accuser has since been revoked, or has released the accusation because it knew a newer incarnation.
     * Of two machines with the same key, one may release the suspicion that the other's verdict is based on.
     */
    private boolean isOverruled(SimulatedNode node, View view, Member accused) {
        NodeId author = accused.cause().author();
        Ledger ledger = node.core().ledger();
        long base = ledger.feeds().base(author);
        // If the numbers are equal, the accusation is on the other branch of a fork.
        if (base >= accused.cause().sequence()) {
            return true;
        }
        boolean restsOnNothing =
                ledger
                        .feeds()
                        .range(
                                author,
                                accused.cause().sequence(),
                                accused.cause().sequence())
                        .stream()
                        .anyMatch(entry -> EventCodec.decode(entry) instanceof Dead dead
                                && dead.suspicions().stream()
                                        .anyMatch(own -> own.author().equals(author) && own.sequence() <= base));
        return restsOnNothing
                || isOut(view, author)
                || world.nodeOf(author).filter(by -> by.isTraitor).isPresent();
    }

    /** The end of an outage needs no entry of the member. */
    private static boolean wasListed(SimulatedNode node, Member accused) {
        EntryRef cause = accused.cause();
        return node.core().ledger().feeds().range(cause.author(), cause.sequence(), cause.sequence()).stream()
                .anyMatch(entry -> entry.kind() == EventCodec.OUTAGE);
    }

    private static boolean isOut(View view, NodeId author) {
        return view.member(author)
                .filter(by -> by.status() != MemberStatus.REVOKED)
                .isEmpty();
    }

    private static long admittedAt(SimulatedNode node, Member member) {
        return node.core()
                .ledger()
                .record(member.id())
                .map(record -> node.core().ledger().claimOf(record).admittedAt())
                .orElseThrow();
    }

    /**
     * Runs the final checks. Unless there was a traitor, no node may have seen malformed input, an unexpected fork, or
     * evidence of a clone that never existed.
     */
    void checkAtTheEnd(SimulatedNode node) {
        checkReplay(node);
        if (world.hasTraitor()) {
            return;
        }
        boolean mayFork = world.nodes.stream().anyMatch(other -> other.mayFork);
        Set<String> never = Set.of(
                DropReason.MALFORMED.counter(),
                DropReason.MALFORMED_ENTRY.counter(),
                DropReason.TOO_LONG.counter(),
                DropReason.UNKNOWN_TYPE.counter(),
                mayFork ? "-" : "entries.fork",
                node.mayFork ? "no such counter" : CloneWarning.NAME,
                "entries.bad-signature",
                "entries.bad-proof",
                "entries.too-large");
        node.core().counters().forEach((name, count) -> require(!never.contains(name), node, name, count));
    }

    /**
     * Checks that replaying the entries in random order yields the live view. This is expensive, so it runs only
     * occasionally.
     */
    void checkReplay(SimulatedNode node) {
        Ledger ledger = node.core().ledger();
        List<Entry> entries = new ArrayList<>(ledger.feeds().entries());
        Collections.shuffle(entries, random);
        View replayed =
                Replay.ofHeld(ledger.network(), crypto, node.id, entries).view();
        View live = node.core().ledgerView();
        if (!replayed.equals(live)) {
            Set<Member> differing = new HashSet<>(live.members());
            replayed.members().forEach(differing::remove);
            throw new AssertionError(
                    "on node" + node.index + ": replay of the ledger differs from the live view, which has "
                            + differing + " and lacks "
                            + replayed.members().stream()
                                    .filter(member -> !live.members().contains(member))
                                    .toList());
        }
    }

    /** Builds the message only on failure, because that costs more than the check. */
    private static void require(boolean holds, SimulatedNode node, Object... message) {
        if (!holds) {
            throw new AssertionError("on node" + node.index + ": "
                    + Arrays.stream(message).map(String::valueOf).collect(Collectors.joining(" ")));
        }
    }
}
