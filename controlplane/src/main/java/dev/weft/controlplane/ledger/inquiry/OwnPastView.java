package dev.weft.controlplane.ledger.inquiry;

import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.View;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.NonVerifyingCrypto;
import dev.weft.controlplane.ledger.Replay;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The members as this node saw them at a past time. {@link PastView} merges what all sides of a partition wrote, so
 * that everyone appears dead; this leaves out what had not arrived yet (see {@link Sides}) and reports it separately.
 *
 * @param view the members and their states; this node is {@code unknown} if it may have been switched off
 * @param disputes the members that the far side saw differently
 */
public record OwnPastView(View view, List<Dispute> disputes) {
    /**
     * A member that others could not reach, unknown to this node at the time.
     *
     * @param status its status for the others: suspect or dead
     * @param by the members that accused it
     */
    public record Dispute(NodeId member, MemberStatus status, List<NodeId> by) {}

    /** Narrows {@code merged}, the view of {@link PastView} for the same time, to what this node knew. */
    public static OwnPastView of(LedgerCopy ledger, View merged, Instant time) {
        if (merged.members().stream().noneMatch(OwnPastView::isAccused)) {
            return new OwnPastView(merged, List.of());
        }
        Sides sides = new Sides(ledger, time);
        List<Sides.Charge> unheard = sides.unheard();
        // An agent that was not running had no view of its own.
        if (unheard.isEmpty() || sides.wasStopped()) {
            return new OwnPastView(merged, List.of());
        }
        Map<NodeId, Member> known = replayWithout(unheard, sides.unheardFrom(), ledger, time).members().stream()
                .collect(Collectors.toMap(Member::id, member -> member));
        Map<NodeId, Set<NodeId>> accusers = unheard.stream()
                .collect(Collectors.groupingBy(
                        Sides.Charge::accused,
                        Collectors.mapping(charge -> charge.entry().author(), Collectors.toCollection(TreeSet::new))));
        List<Member> members = new ArrayList<>();
        List<Dispute> disputes = new ArrayList<>();
        for (Member theirs : merged.members()) {
            Member ours = known.get(theirs.id());
            if (ours == null) {
                continue; // invited on the far side
            }
            Set<NodeId> by = accusers.get(theirs.id());
            if (by != null && isAccused(theirs) && ours.status() == MemberStatus.ALIVE) {
                disputes.add(new Dispute(theirs.id(), theirs.status(), List.copyOf(by)));
            }
            boolean isInDoubt =
                    theirs.id().equals(ledger.self()) && theirs.status() == MemberStatus.DEAD && sides.mayHaveBeenOff();
            members.add(isInDoubt ? theirs.withStatus(MemberStatus.UNKNOWN) : ours);
        }
        return new OwnPastView(merged.withMembers(members), List.copyOf(disputes));
    }

    private static boolean isAccused(Member member) {
        return member.status() == MemberStatus.SUSPECT || member.status() == MemberStatus.DEAD;
    }

    private static View replayWithout(
            List<Sides.Charge> unheard, Map<NodeId, Long> unheardFrom, LedgerCopy ledger, Instant time) {
        Set<Entry> accusations = unheard.stream().map(Sides.Charge::entry).collect(Collectors.toSet());
        List<Entry> arrived = LedgerPage.until(ledger, time).stream()
                .filter(entry -> !accusations.contains(entry)
                        && entry.sequence() < unheardFrom.getOrDefault(entry.author(), Long.MAX_VALUE))
                .toList();
        return Replay.ofHeld(ledger.view().network(), NonVerifyingCrypto.CRYPTO, ledger.self(), arrived)
                .view();
    }
}
