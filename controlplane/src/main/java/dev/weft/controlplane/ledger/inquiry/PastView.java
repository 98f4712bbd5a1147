package dev.weft.controlplane.ledger.inquiry;

import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.View;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.EntryRef;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Gaps;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.NodeRecord;
import dev.weft.controlplane.ledger.NonVerifyingCrypto;
import dev.weft.controlplane.ledger.Replay;
import dev.weft.controlplane.ledger.event.EntryTimes;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.rules.MemberNames;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The view derived from the entries up to a given time. It uses the authors' timestamps, so the entries of a node with
 * a wrong clock are misplaced, and an entry that was written in time but arrived later counts.
 *
 * @param view the members and their states, as far as the held entries prove them
 * @param unknown further members whose state can no longer be determined here
 * @param wholeSince the time from which all entries that count or counted are held; null if none is missing for the
 *     requested time
 * @param doubts for each member that was suspect or dead
 */
public record PastView(
        View view, List<NodeId> unknown, @Nullable Instant wholeSince, Map<NodeId, Doubt> doubts) {
    public PastView {
        unknown = List.copyOf(unknown);
    }

    /**
     * Who doubted a member.
     *
     * @param announcedAt when the doubted incarnation began
     * @param accusers the authors of the suspicions and outages that stood against it, ordered by id
     */
    public record Doubt(Instant announcedAt, List<NodeId> accusers) {}

    /** Replays the entries written at or before {@code time}. */
    public static PastView at(LedgerCopy ledger, Instant time) {
        EntryTimes times = EntryTimes.of(ledger.entries());
        List<Entry> entries = ledger.entries().stream()
                .filter(entry -> times.isUntil(entry, time))
                .sorted(times.order())
                .toList();
        Ledger past = Replay.ofHeld(ledger.view().network(), NonVerifyingCrypto.CRYPTO, ledger.self(), entries);
        View view = past.viewOfAllSides();
        Map<NodeId, Doubt> doubts = past.records().stream()
                .filter(member -> member.status() == MemberStatus.SUSPECT || member.status() == MemberStatus.DEAD)
                .collect(Collectors.toMap(NodeRecord::id, member -> doubt(member, past)));
        Gaps gaps = Gaps.of(ledger);
        Instant over = gaps.overAt(time).orElse(null);
        if (over == null) {
            return new PastView(view, List.of(), null, doubts);
        }
        Map<NodeId, Instant> ends = ends(ledger, times, time);
        Predicate<Member> isKnown = member -> !MemberNames.isCurrent(member)
                || ends.getOrDefault(member.id(), Instant.MAX).isAfter(over);
        return new PastView(
                view.withMembers(view.members().stream().filter(isKnown).toList()),
                view.members().stream().filter(isKnown.negate()).map(Member::id).toList(),
                gaps.over().orElse(over),
                doubts);
    }

    private static Doubt doubt(NodeRecord member, Ledger past) {
        return new Doubt(
                past.times().at(member.newestSelf()),
                Stream.concat(member.accusers().stream(), past.outages().authorsAgainst(member))
                        .distinct()
                        .sorted()
                        .toList());
    }

    /**
     * When each node next wrote about itself, or was expelled or finally declared dead. No checkpoint releases an
     * incarnation or its accusations before then, so the record of an incarnation that outlasted all gaps is complete.
     */
    private static Map<NodeId, Instant> ends(LedgerCopy ledger, EntryTimes times, Instant time) {
        Map<NodeId, Instant> ends = new HashMap<>();
        Map<EntryRef, NodeId> ended = new HashMap<>();
        ledger.view().members().stream()
                .filter(member -> member.status() == MemberStatus.DEAD || member.status() == MemberStatus.REVOKED)
                .forEach(member -> ended.put(member.cause(), member.id()));
        for (Entry entry : ledger.entries()) {
            boolean isAboutSelf = entry.kind() == EventCodec.ANNOUNCED || entry.kind() == EventCodec.LEFT;
            NodeId node = isAboutSelf ? entry.author() : ended.get(entry.ref());
            if (node != null && !times.isUntil(entry, time)) {
                ends.merge(node, times.at(entry), (a, b) -> a.isBefore(b) ? a : b);
            }
        }
        return ends;
    }
}
