package dev.weft.simulator.mesh;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.LocalFacts;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.MeshSize;
import dev.weft.controlplane.View;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.invite.InviteToken;
import dev.weft.controlplane.ledger.event.Event.InviteWithdrawn;
import dev.weft.controlplane.ledger.event.Event.Left;
import dev.weft.controlplane.ledger.event.Event.Revoked;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.nodeplane.core.Phase;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks that, after all faults have healed, every node has the same view and that view is correct. */
final class Convergence {
    /** The mesh must converge within this time after the last fault. */
    static final long LIMIT_MILLIS = 30_000;

    /** How long the members of a large mesh wait for others that may be starting with them. */
    private static final long STARTING_MILLIS = 30_000;

    /** Traffic must then fall to the idle level within this time. */
    static final long QUIET_LIMIT_MILLIS = 60_000;

    private static final long REST_MILLIS = 4_000;
    private static final long WINDOW_MILLIS = 2_000;

    /**
     * A node's idle traffic budget: a probe and its response, plus an introduction and the accusation sent to each
     * address of one dead member.
     */
    private static final long REST_BYTES_PER_SECOND = 6_000;

    private final World world;
    private final Machines machines;
    private final Joins joins;

    Convergence(World world, Machines machines, Joins joins) {
        this.world = world;
        this.machines = machines;
        this.joins = joins;
    }

    /** Runs until all nodes agree, and returns how long that took. */
    long await() {
        long healedAt = world.now();
        long limit = LIMIT_MILLIS + (isLargeAndStarting() ? STARTING_MILLIS : 0);
        while (!isReached()) {
            if (world.now() - healedAt > limit) {
                throw new AssertionError(
                        "no agreement " + limit + " ms after everything healed:\n" + Views.of(world.nodes));
            }
            world.schedule.runUntil(world.now() + 100);
        }
        return world.now() - healedAt;
    }

    /** Whether the mesh is large and all of it has just started, so that nobody may accuse those who stay off. */
    private boolean isLargeAndStarting() {
        return world.nodes.size() > MeshSize.SMALL
                && world.nodes.stream()
                        .filter(SimulatedNode::isRunning)
                        .allMatch(node -> world.now() - node.bootedAt < STARTING_MILLIS);
    }

    /**
     * Checks that agreement lasts and traffic dies down: redundant gossip continues for a while, then only probes
     * remain. Returns how long that took.
     */
    long rest() {
        long agreedAt = world.now();
        long quietSince = agreedAt;
        long known = mostKnown();
        while (world.now() - quietSince < REST_MILLIS) {
            if (world.now() - agreedAt > QUIET_LIMIT_MILLIS) {
                throw new AssertionError("does not come to rest:\n" + Views.of(world.nodes));
            }
            machines.traffic.startWindow();
            world.schedule.runUntil(world.now() + WINDOW_MILLIS);
            long most = machines.traffic.mostInWindow(this::isLetIn) * 1_000 / WINDOW_MILLIS;
            // A malicious member's last datagrams may arrive late, like any others, and be evaluated again. An old
            // datagram may reveal a member that all running nodes had forgotten, or a later incarnation of one that is
            // gone, whose status they must then determine. A node that has heard from its clone announces its own facts
            // again, up to ten seconds later.
            boolean isDisturbed = (world.hasTraitor() || mostKnown() > known) && !isReached();
            if (!isDisturbed) {
                known = mostKnown();
            }
            if (most > REST_BYTES_PER_SECOND || isDisturbed) {
                quietSince = world.now();
            }
        }
        if (!isReached()) {
            throw new AssertionError("agreement did not last:\n" + Views.of(world.nodes));
        }
        return quietSince - agreedAt;
    }

    /** The highest count, over all nodes, of known members plus the incarnations of those that are gone or cloned. */
    private long mostKnown() {
        return world.nodes.stream()
                .filter(node -> node.isRunning() && node.core().phase() != Phase.GONE)
                .mapToLong(node -> node.core().ledgerView().members().stream()
                        .mapToLong(this::known)
                        .sum())
                .max()
                .orElse(0);
    }

    private long known(Member member) {
        boolean isGone = world.nodeOf(member.id())
                .filter(SimulatedNode::isInRunningPhase)
                .isEmpty();
        boolean mayGossipAgain =
                world.nodeOf(member.id()).filter(node -> node.mayFork).isPresent();
        return isGone || mayGossipAgain ? 1 + member.incarnation() : 1;
    }

    private boolean isReached() {
        if (world.nodes.size() < world.expectedNodes) {
            return false;
        }
        View agreed = null;
        List<SimulatedNode> together =
                world.nodes.stream().filter(this::mustAgree).toList();
        for (SimulatedNode node : together) {
            View view = node.core().ledgerView();
            if ((agreed != null && !agreed.equals(view))
                    || !view.equals(node.core().shownView())) {
                return false;
            }
            agreed = view;
        }
        return agreed != null && isTrue(agreed) && isCutOff(agreed, together);
    }

    boolean mustAgree(SimulatedNode node) {
        return node.isRunning()
                && node.core().phase() != Phase.GONE
                && !isTurnedAway(node)
                && !isThrownOutAndAlone(node);
    }

    /**
     * Whether the node may be refused: its invite has expired, is void or is overused; all its contacts have lost their
     * disks or turned malicious; or its inviter was refused too.
     */
    private boolean mayBeTurnedAway(SimulatedNode node) {
        return node.token != null
                && (world.trueWallMillis() > node.token.invite().expiresAtMillis()
                        || isOverused(node)
                        || hasNoContact(node.token)
                        || world.isDoomed(node)
                        || world.nodeOf(node.token.invite().inviterId())
                                .filter(this::isTurnedAway)
                                .isPresent());
    }

    private boolean isTurnedAway(SimulatedNode node) {
        return mayBeTurnedAway(node) && isUnknown(node);
    }

    /** Whether all of the token's contacts are gone. */
    private boolean hasNoContact(InviteToken token) {
        return token.contacts().stream()
                .noneMatch(contact -> world.nodes.stream()
                        .anyMatch(node -> node.isInRunningPhase()
                                && !node.isClone
                                && node.id.equals(contact.node())
                                && contact.endpoints().contains(Endpoint.of(node.address))));
    }

    /** A revoked node that knows no peer's address never learns of its revocation, because no peer contacts it. */
    private boolean isThrownOutAndAlone(SimulatedNode node) {
        boolean isOut = world.nodes.stream()
                .filter(other -> other.isInRunningPhase() && other != node)
                .anyMatch(other -> other.core().ledger().overruledBy(node.id).isPresent());
        return isOut && new Whereabouts(world).findsNobody(node);
    }

    /**
     * Whether a node in its chain of inviters has forked too often, which also excludes all of that node's invitees.
     */
    private boolean hasOverruledInviter(SimulatedNode node) {
        if (node.token == null) {
            return false;
        }
        NodeId inviter = node.token.invite().inviterId();
        return isFullOfForks(inviter)
                || world.nodeOf(inviter).filter(this::hasOverruledInviter).isPresent();
    }

    /** A node that was shut out without knowing it retries all peers forever. */
    private boolean isLetIn(int index) {
        SimulatedNode node = world.nodes.get(index);
        return !isTurnedAway(node);
    }

    /**
     * Whether the node was never admitted, or the founder does not know of it because its admitter lost power before
     * syncing or was refused too. Also true if only its admission survives, without an address.
     */
    private boolean isUnknown(SimulatedNode node) {
        return world.nodes.stream()
                .filter(other -> other != node && other.isInRunningPhase() && isKnownToFounder(other.id))
                .noneMatch(other -> other.core()
                        .ledger()
                        .record(node.id)
                        .filter(record -> !record.controlEndpoints().isEmpty())
                        .isPresent());
    }

    private boolean isKnownToFounder(NodeId id) {
        SimulatedNode founder = world.nodes.get(0);
        return founder.isRunning() && founder.core().ledger().record(id).isPresent();
    }

    private boolean isOverused(SimulatedNode node) {
        return node.token != null
                && joins.usesOf(node.token.invite()) > node.token.invite().uses();
    }

    private boolean isTrue(View view) {
        Set<NodeId> thrownOut = thrownOut(view);
        return world.nodes.stream().filter(node -> !node.isClone).allMatch(node -> {
            Optional<Member> member = view.member(node.id);
            if (node.isTraitor) {
                return member.isEmpty() || !member.get().status().isPresent();
            }
            boolean isRevoked = member.isEmpty() || member.get().status() == MemberStatus.REVOKED;
            boolean mustBeOut = thrownOut.contains(node.id) || isShutOut(node, view);
            return mustBeOut ? isRevoked : isTrue(node, member);
        });
    }

    /** The nodes revoked by running members, which are sure to know their own revocations. */
    private Set<NodeId> thrownOut(View view) {
        return revocations(view).map(Revoked::target).collect(Collectors.toSet());
    }

    /** A signer that was demoted may owe its new role to the target, and the revocation would then void itself. */
    private Stream<Revoked> revocations(View view) {
        return entriesOfMembers(view)
                .flatMap(entry -> EventCodec.decode(entry) instanceof Revoked revoked
                                && !(world.rights.wasDemoted(entry.author())
                                        && world.rights.hasAppointed(revoked.target()))
                                && !world.rights.isAbove(revoked.target(), entry.author(), view)
                        ? Stream.of(revoked)
                        : Stream.empty());
    }

    /** Whether every node has discarded the entries that revoked members wrote after their cut. */
    private boolean isCutOff(View view, List<SimulatedNode> together) {
        return revocations(view)
                .allMatch(revoked -> together.stream()
                        .allMatch(
                                node -> node.core().ledger().feeds().headSequence(revoked.target()) <= revoked.cut()));
    }

    /**
     * A node that wrote a leave entry must have left. Any other running node must be alive, unless it was never
     * admitted. A stopped node must be dead, or unknown because the only node that knew it lost power before syncing.
     */
    private boolean isTrue(SimulatedNode node, Optional<Member> member) {
        if (member.isEmpty()) {
            return !node.isRunning()
                    || mayBeTurnedAway(node)
                    || hasLeft(node)
                    || world.condemned.contains(node.id)
                    || hasOverruledInviter(node);
        }
        MemberStatus status = member.get().status();
        if (status == MemberStatus.REVOKED) {
            return world.condemned.contains(node.id) || isFullOfForks(node);
        }
        if (node.mayFork && status == MemberStatus.LEFT) {
            return node.leaving;
        }
        if (hasLeft(node)) {
            return status == MemberStatus.LEFT || (mayBeTurnedAway(node) && status == MemberStatus.DEAD);
        }
        boolean isAlive = node.isInRunningPhase() && !isTurnedAway(node);
        return status == (isAlive ? MemberStatus.ALIVE : MemberStatus.DEAD)
                && (!isAlive || node.mayFork || hasCurrentFacts(node, member.get()));
    }

    /** Whether the view has the machine's current facts. */
    private static boolean hasCurrentFacts(SimulatedNode node, Member member) {
        LocalFacts facts = node.facts();
        return member.name().equals(facts.name())
                && member.wireguardKey().equals(facts.wireguardKey())
                && member.services().equals(facts.services())
                && member.endpoints().containsAll(facts.endpoints());
    }

    /**
     * The entries written by running members, except those that may have lost a role: a demotion voids the decisions
     * that its signer had not seen, or left out on purpose.
     */
    private Stream<Entry> entriesOfMembers(View view) {
        return world.nodes.stream()
                .filter(node -> node.isInRunningPhase() && !node.isClone)
                .filter(node -> !world.mayBeDemoted(node.id, view))
                .filter(node -> view.member(node.id)
                        .filter(member -> member.status() == MemberStatus.ALIVE)
                        .isPresent())
                .flatMap(node ->
                        node.disk.load().stream().filter(entry -> entry.author().equals(node.id)));
    }

    /** Whether the node's invite was withdrawn by a running member that did not know of the node. */
    private boolean isShutOut(SimulatedNode node, View view) {
        if (node.token == null || !world.withdrawn.contains(node.token.invite().inviteKey())) {
            return false;
        }
        if (world.rights.mayBeOwner(node.id)) {
            return false; // An appointment holds whatever becomes of the admission.
        }
        PublicKey32 inviteKey = node.token.invite().inviteKey();
        return entriesOfMembers(view)
                .filter(entry -> EventCodec.decode(entry) instanceof InviteWithdrawn withdrawn
                        && withdrawn.inviteKey().equals(inviteKey))
                .collect(Collectors.groupingBy(Entry::author))
                .values()
                .stream()
                .anyMatch(parts -> parts.stream()
                        .noneMatch(entry -> ((InviteWithdrawn) EventCodec.decode(entry))
                                .admitted()
                                .contains(node.id)));
    }

    private boolean isFullOfForks(SimulatedNode node) {
        return node.mayFork && isFullOfForks(node.id);
    }

    private boolean isFullOfForks(NodeId id) {
        return world.nodes.stream()
                .filter(SimulatedNode::isInRunningPhase)
                .anyMatch(other -> other.core().ledger().feeds().isFullOfForks(id));
    }

    private static boolean hasLeft(SimulatedNode node) {
        return node.disk.load().stream()
                .anyMatch(entry -> entry.author().equals(node.id) && EventCodec.decode(entry) instanceof Left);
    }
}
