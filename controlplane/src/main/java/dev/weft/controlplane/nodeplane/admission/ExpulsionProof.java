package dev.weft.controlplane.nodeplane.admission;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.nodeplane.delivery.AdmissionChain;
import dev.weft.controlplane.nodeplane.delivery.GossipQueue;
import dev.weft.controlplane.nodeplane.wire.SealedDatagrams;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Proves to a node that it has been expelled: the expelling entry, plus the entries needed to verify it. The node may
 * lack the admissions between the founder's and its own, which show who may revoke it, and the appointment of an owner
 * that was made in its absence. Too many forks are proved by all the forks, not by the first entry, and a used-up
 * invite by all its valid admissions. A proof too large for one datagram rotates through its parts, one per second and
 * in step on all members, so a node that asks them in turn gets every part.
 */
public final class ExpulsionProof {
    /** How long all members send the same part. */
    public static final long PART_MILLIS = 1_000;

    /** The space left in a packet after the reason. */
    private static final int BUDGET_BYTES = SealedDatagrams.MAX_PACKET_BYTES - 60;

    private ExpulsionProof() {}

    /**
     * The part for the current second.
     *
     * @param overruling the entry that expelled the node
     * @param admission the node's own; empty when it is not known here
     */
    static List<Entry> of(Entry overruling, Optional<Entry> admission, Ledger ledger, long wallMillis) {
        int budget = BUDGET_BYTES - overruling.wireLength();
        List<List<Entry>> parts = new ArrayList<>();
        // Without the entry before it, the node could not store the revocation.
        Stream<Entry> review =
                ledger.feeds().before(overruling).filter(entry -> entry.kind() == EventCodec.REVIEW).stream();
        GossipQueue.pack(
                        Stream.concat(path(overruling, admission, ledger).stream(), review)
                                .toList(),
                        budget)
                .forEach(path -> parts.add(
                        Stream.concat(path.stream(), Stream.of(overruling)).toList()));
        GossipQueue.pack(forks(overruling, ledger), budget)
                .forEach(forks -> parts.add(
                        Stream.concat(Stream.of(overruling), forks.stream()).toList()));
        appointments(overruling, ledger).ifPresent(parts::add);
        parts.addAll(GossipQueue.pack(recovery(overruling, ledger), BUDGET_BYTES));
        parts.addAll(GossipQueue.pack(ledger.inviteesUpTo(overruling), BUDGET_BYTES));
        return parts.isEmpty()
                ? List.of(overruling)
                : parts.get((int) Math.floorMod(wallMillis / PART_MILLIS, (long) parts.size()));
    }

    /** The founder's first entry and the chain of admissions from there to the node's inviter. */
    private static List<Entry> path(Entry overruling, Optional<Entry> admission, Ledger ledger) {
        Stream<Entry> genesis =
                ledger.founder().stream().flatMap(founder -> ledger.feeds().range(founder, 1, 1).stream());
        return Stream.concat(genesis, admission.stream().flatMap(own -> AdmissionChain.of(own, ledger).stream()))
                .filter(entry -> !entry.equals(overruling))
                .toList();
    }

    /** As many appointments as fit, in order up to that of the entry's author, and then the entry. */
    private static Optional<List<Entry>> appointments(Entry overruling, Ledger ledger) {
        List<Entry> part = new ArrayList<>(List.of(overruling));
        int bytes = overruling.wireLength();
        for (Entry appointment : ledger.rights().appointmentsOf(overruling.author())) {
            bytes += appointment.wireLength();
            if (bytes <= BUDGET_BYTES) {
                part.add(0, appointment);
            }
        }
        return part.size() > 1 ? Optional.of(part) : Optional.empty();
    }

    /** The recovery key is no member, so only its own feed shows who has signed the entry. */
    private static List<Entry> recovery(Entry overruling, Ledger ledger) {
        return overruling.author().equals(ledger.recoveryKeys().signer())
                ? ledger.feeds().range(overruling.author(), 1, overruling.sequence())
                : List.of();
    }

    private static List<Entry> forks(Entry overruling, Ledger ledger) {
        if (overruling.sequence() > 1) {
            return List.of();
        }
        NodeId author = overruling.author();
        long checkpoint = ledger.feeds().base(author);
        // A node that lacks the checkpoint would reject entries that are far from the first one.
        return Stream.concat(
                        checkpoint > 1 ? ledger.feeds().range(author, checkpoint, checkpoint).stream() : Stream.empty(),
                        ledger.contradictions(author).stream())
                .distinct()
                .toList();
    }
}
