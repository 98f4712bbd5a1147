package dev.weft.controlplane.ledger.inquiry;

import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.EntryRef;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.EntryKinds;
import dev.weft.controlplane.ledger.event.EntryText;
import dev.weft.controlplane.ledger.event.EntryTimes;
import dev.weft.controlplane.ledger.event.Event.Evidence;
import dev.weft.controlplane.ledger.event.EventCodec;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Explains a node's state as the chain of entries from its invite to the present.
 *
 * @param member the node, according to the ledger alone
 * @param lines the chain: the node's own entries and the accusations against it, in the order of their times
 * @param leftOut how many entries about it are omitted: older incarnations, and accusations beyond the first few per
 *     incarnation
 * @param wholeSince the time from which all entries about it are held; null if nothing older was dropped
 */
public record Explanation(
        Member member,
        List<Line> lines,
        int leftOut,
        @Nullable Instant wholeSince) {
    /** The kind of line that reports the ping that led to a suspicion. */
    public static final String MISSED_PROBE = "missed-probe";

    /**
     * One entry of the chain.
     *
     * @param entry its reference; for a {@link #MISSED_PROBE}, the suspicion that reports the ping
     * @param time see {@link EntryTimes}
     * @param authorName the author's current name
     * @param kind see {@link EntryKinds}, or {@link #MISSED_PROBE}
     * @param text a human-readable sentence about the node, which it calls {@code it}
     * @param evidence what a suspicion rests on; null for other entries
     * @param probedAt when a suspicion's ping was sent; null for other entries, or if not recorded
     * @param cites the entries that a verdict rests on
     */
    public record Line(
            EntryRef entry,
            Instant time,
            String authorName,
            String kind,
            String text,
            @Nullable Evidence evidence,
            @Nullable Instant probedAt,
            List<EntryRef> cites) {}

    /**
     * Explains why a node that joined is not a member: its invite no longer counts.
     *
     * @param id its id, or the short form of it
     * @return a human-readable sentence; empty if nothing is known about the node
     */
    public static Optional<String> ofOutcast(LedgerCopy ledger, String id) {
        return ledger.outcasts().entrySet().stream()
                .filter(outcast -> outcast.getKey().toString().equals(id)
                        || outcast.getKey().shortText().equals(id))
                .findFirst()
                .map(outcast -> {
                    Entry cause = outcast.getValue();
                    String what = cause.sequence() > 1
                            ? new EntryText(ledger::nameOf).of(EventCodec.decode(cause)) + ", entry "
                                    + cause.ref().shortText()
                            : isExpelledForForking(ledger, cause)
                                    ? "has contradicted itself too often"
                                    : "joined earlier and took its last use, entry "
                                            + cause.ref().shortText();
                    return outcast.getKey().shortText()
                            + " is not a member: the invite that it joined with has been cancelled" + " since "
                            + ledger.nameOf(cause.author()) + " " + what;
                });
    }

    /**
     * Whether a node's first entry is the cause because that node forked, rather than because it took an invite's last
     * use.
     */
    private static boolean isExpelledForForking(LedgerCopy ledger, Entry first) {
        return ledger.view()
                .member(first.author())
                .filter(member -> member.status() != MemberStatus.REVOKED
                        || !member.cause().equals(first.ref()))
                .isEmpty();
    }

    /** Empty when the ledger has no such member. */
    public static Optional<Explanation> of(LedgerCopy ledger, NodeId node) {
        return ledger.view().member(node).map(member -> new Explainer(ledger, member).explain());
    }
}
