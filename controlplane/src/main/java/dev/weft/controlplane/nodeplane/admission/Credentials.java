package dev.weft.controlplane.nodeplane.admission;

import dev.weft.controlplane.collection.LruMap;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.Verdict;
import dev.weft.controlplane.nodeplane.delivery.AdmissionChain;
import dev.weft.controlplane.nodeplane.delivery.LedgerMembership;
import dev.weft.controlplane.nodeplane.delivery.Transmitter;
import dev.weft.controlplane.nodeplane.step.CoreClock;
import dev.weft.controlplane.nodeplane.wire.Introduction;
import java.net.InetSocketAddress;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * What a member shows to a peer that refuses it because it has missed its joining: the admissions of its inviters, and
 * a late entry of each of them and of the peer itself. {@link MissedMembers} judges them.
 */
public final class Credentials {
    private static final Set<String> DOUBTS =
            Set.of(Verdict.INVITE_EXPIRED.word(), Verdict.UNKNOWN_INVITER.word(), Verdict.INVITER_NOT_ADMIN.word());

    private static final long PERIOD_MILLIS = 1_000;
    private static final int MAX_PEERS = 1_024;

    /** How many of a feed's newest entries are searched for one that fits. */
    private static final int MAX_SEARCHED = 256;

    private final CoreClock clock;
    private final Ledger ledger;
    private final LedgerMembership members;
    private final Transmitter transmitter;
    private final Calling calling;
    private final LruMap<NodeId, Long> shownAt = new LruMap<>(MAX_PEERS);

    public Credentials(
            CoreClock clock, Ledger ledger, LedgerMembership members, Transmitter transmitter, Calling calling) {
        this.clock = clock;
        this.ledger = ledger;
        this.members = members;
        this.transmitter = transmitter;
        this.calling = calling;
    }

    /**
     * Answers a member's sealed refusal. That of a restored machine is of an outdated session, and so may be a replay:
     * its source counts only if this node has a reason of its own to send there.
     */
    public void refused(NodeId peer, InetSocketAddress from, String reason) {
        long now = clock.millis();
        Long last = shownAt.get(peer);
        if (DOUBTS.contains(reason)
                && members.isSynced()
                && (members.isPresent(peer) || members.isDead(peer))
                && (last == null || now - last >= PERIOD_MILLIS)
                && (calling.takePartner(from)
                        || transmitter.destinationsOf(peer, now).contains(from))) {
            shownAt.put(peer, now);
            ledger.feeds().first(ledger.self()).ifPresent(own -> show(own, peer, List.of(from)));
        }
    }

    private void show(Entry own, NodeId peer, List<InetSocketAddress> to) {
        Introduction plain = new Introduction(own.wire(), ledger.feeds().headSequence(own.author()));
        Set<NodeId> authors = new LinkedHashSet<>(List.of(peer));
        for (Entry voucher : AdmissionChain.of(own, ledger)) {
            Introduction vouching = new Introduction(own.wire(), plain.headSequence(), voucher.wire());
            if (authors.add(voucher.author()) && vouching.fits()) {
                transmitter.introduce(peer, to, vouching);
            }
        }
        ledger.founder().ifPresent(authors::add);
        for (NodeId author : authors) {
            long head = ledger.feeds().headSequence(author);
            ledger.feeds().range(author, Math.max(1, head - MAX_SEARCHED), head).stream()
                    .filter(MissedMembers::isForMembersOnly)
                    .map(entry -> plain.withNews(entry.wire()))
                    .filter(Introduction::fits)
                    .reduce((earlier, later) -> later)
                    .ifPresent(introduction -> transmitter.introduce(peer, to, introduction));
        }
    }
}
