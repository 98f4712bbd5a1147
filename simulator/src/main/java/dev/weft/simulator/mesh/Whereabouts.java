package dev.weft.simulator.mesh;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.invite.Contact;
import dev.weft.controlplane.ledger.NodeRecord;
import dev.weft.controlplane.nodeplane.core.NodeCore;
import dev.weft.controlplane.nodeplane.core.Phase;
import dev.weft.controlplane.nodeplane.delivery.AddressBook;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Tracks which nodes know each other's addresses. Machines that all moved while out of contact cannot find each other
 * again, so one of them gets its old address back in addition to the new one.
 */
final class Whereabouts {
    private final World world;

    Whereabouts(World world) {
        this.world = world;
    }

    /** Restores old addresses until all running nodes can find each other, directly or indirectly. */
    void reconnect() {
        List<SimulatedNode> running =
                world.nodes.stream().filter(SimulatedNode::isRunning).toList();
        for (SimulatedNode node : running) {
            Set<SimulatedNode> found = foundFrom(node, running);
            for (SimulatedNode other : running) {
                if (!found.contains(other) && bringTogether(node, other)) {
                    found = foundFrom(node, running);
                }
            }
        }
    }

    /**
     * The nodes that {@code start} finds or is found by, transitively. Nodes that are leaving, gone or revoked do not
     * connect others.
     */
    private Set<SimulatedNode> foundFrom(SimulatedNode start, List<SimulatedNode> running) {
        Set<SimulatedNode> found = new LinkedHashSet<>(List.of(start));
        Deque<SimulatedNode> left = new ArrayDeque<>(found);
        while (!left.isEmpty()) {
            SimulatedNode node = left.remove();
            if (node != start && (node.leaving || node.core().phase() == Phase.GONE || isRevoked(node, running))) {
                continue;
            }
            for (SimulatedNode other : running) {
                if ((finds(node, other) || finds(other, node)) && found.add(other)) {
                    left.add(other);
                }
            }
        }
        return found;
    }

    /** Those who seek it now may hear of the revocation before they reach it. */
    private static boolean isRevoked(SimulatedNode node, List<SimulatedNode> running) {
        return running.stream()
                .flatMap(other -> other.core().ledgerView().member(node.id).stream())
                .anyMatch(member -> member.status() == MemberStatus.REVOKED);
    }

    /** Whether no running peer is at an address that the node knows for it. */
    boolean findsNobody(SimulatedNode seeker) {
        return world.nodes.stream()
                .noneMatch(other -> other != seeker && other.isInRunningPhase() && finds(seeker, other));
    }

    private boolean finds(SimulatedNode seeker, SimulatedNode sought) {
        return placesOf(sought, seeker).stream().anyMatch(place -> world.holderOf(place) == sought);
    }

    private boolean bringTogether(SimulatedNode one, SimulatedNode other) {
        return restoreAddress(one, other) || restoreAddress(other, one);
    }

    private boolean restoreAddress(SimulatedNode sought, SimulatedNode seeker) {
        for (InetSocketAddress place : placesOf(sought, seeker)) {
            if (world.isFree(place)) {
                world.report.foundAgain++;
                world.note("node" + sought.index + " is at " + place + " again, too, for node" + seeker.index);
                world.addAddress(sought, place);
                return true;
            }
        }
        return false;
    }

    /** Whether {@code seeker} would try this address to reach {@code sought}. */
    static boolean isSoughtAt(SimulatedNode sought, InetSocketAddress place, SimulatedNode seeker) {
        return placesOf(sought, seeker).contains(place);
    }

    private static List<InetSocketAddress> placesOf(SimulatedNode sought, SimulatedNode seeker) {
        List<InetSocketAddress> places = new ArrayList<>();
        Stream.concat(announced(sought.id, seeker.core()), named(sought.id, seeker))
                .map(Endpoint::toSocketAddress)
                .limit(AddressBook.MAX_ADDRESSES)
                .forEach(places::add);
        return places;
    }

    /** A node does not try to reach members that it ignores or that have left. */
    private static Stream<Endpoint> announced(NodeId node, NodeCore seeker) {
        boolean isSought = seeker.ledgerView()
                .member(node)
                .filter(member -> member.status() != MemberStatus.LEFT && member.status() != MemberStatus.REVOKED)
                .isPresent();
        return seeker.ledger().record(node).filter(record -> isSought).map(NodeRecord::controlEndpoints).stream()
                .flatMap(List::stream);
    }

    private static Stream<Endpoint> named(NodeId node, SimulatedNode seeker) {
        return seeker.token == null
                ? Stream.empty()
                : seeker.token.contacts().stream()
                        .filter(contact -> contact.node().equals(node))
                        .map(Contact::endpoints)
                        .flatMap(List::stream);
    }
}
