package dev.weft.controlplane.nodeplane.admission;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.collection.LruMap;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.Verdict;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.event.Invitees;
import dev.weft.controlplane.nodeplane.delivery.AdmissionChain;
import dev.weft.controlplane.nodeplane.delivery.LedgerMembership;
import dev.weft.controlplane.nodeplane.delivery.PeerDirectory;
import dev.weft.controlplane.nodeplane.delivery.Transmitter;
import dev.weft.controlplane.nodeplane.step.CoreClock;
import dev.weft.controlplane.nodeplane.wire.Introduction;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What a member shows to a peer that may have missed its joining: the admissions of its inviters, and the entries that
 * confirm their joining and its own. Each travels in an introduction, and {@link MissedMembers} judges them.
 */
public final class Credentials {
    /** Of each kind of record that is kept here. */
    public static final int MAX_PEERS = 1_024;

    private static final Set<String> DOUBTS =
            Set.of(Verdict.INVITE_EXPIRED.word(), Verdict.UNKNOWN_INVITER.word(), Verdict.INVITER_NOT_ADMIN.word());
    private static final long PERIOD_MILLIS = 1_000;

    private final CoreClock clock;
    private final Ledger ledger;
    private final PeerDirectory directory;
    private final LedgerMembership members;
    private final Transmitter transmitter;
    private final LruMap<NodeId, Long> shownAt = new LruMap<>(MAX_PEERS);
    private final LruMap<NodeId, Integer> answeredCalls = new LruMap<>(MAX_PEERS);
    private final LruMap<InetSocketAddress, Boolean> called = new LruMap<>(MAX_PEERS);

    public Credentials(CoreClock clock, PeerDirectory directory, LedgerMembership members, Transmitter transmitter) {
        this.clock = clock;
        this.ledger = directory.ledger();
        this.directory = directory;
        this.members = members;
        this.transmitter = transmitter;
    }

    /** Records that this node has a reason of its own to send there. */
    void called(InetSocketAddress address) {
        called.put(address, true);
    }

    /** A call's source may be forged, so each call gets one part. The last comes first, since it is usually enough. */
    void answerCall(NodeId caller, InetSocketAddress from) {
        List<Introduction> parts = partsFor(caller);
        int before = answeredCalls.merge(caller, 1, Integer::sum) - 1;
        if (!parts.isEmpty()) {
            transmitter.introduce(caller, List.of(from), parts.get(Math.floorMod(before - 1, parts.size())));
        }
    }

    /**
     * Shows all parts to a member that refuses this node. A refusal may be a replay, so they go only to an address that
     * this node has called, or that the member has announced.
     */
    public void refused(NodeId peer, InetSocketAddress from, String reason) {
        long now = clock.millis();
        Long last = shownAt.get(peer);
        if (DOUBTS.contains(reason)
                && members.isSynced()
                && (members.isPresent(peer) || members.isDead(peer))
                && (last == null || now - last >= PERIOD_MILLIS)
                && (called.remove(from) != null || directory.endpointsOf(peer).contains(Endpoint.of(from)))) {
            shownAt.put(peer, now);
            partsFor(peer).forEach(part -> transmitter.introduce(peer, List.of(from), part));
        }
    }

    private List<Introduction> partsFor(NodeId peer) {
        return ledger.feeds().first(ledger.self()).map(own -> parts(own, peer)).orElse(List.of());
    }

    /** Each builds on those before it. */
    private List<Introduction> parts(Entry own, NodeId peer) {
        Introduction plain = new Introduction(own.wire(), transmitter.unsent().sentHead());
        List<Introduction> parts = new ArrayList<>();
        for (Entry voucher : AdmissionChain.of(own, ledger)) {
            if (voucher.author().equals(peer)) {
                parts.clear();
            } else {
                parts.add(new Introduction(own.wire(), plain.headSequence(), voucher.wire()));
                confirming(voucher, plain).ifPresent(parts::add);
            }
        }
        parts.removeIf(part -> !part.fits());
        parts.add(confirming(own, plain).orElse(plain));
        return parts;
    }

    /** Adds the inviter's newest confirmation, or else an owner's. */
    private Optional<Introduction> confirming(Entry admission, Introduction plain) {
        if (!(EventCodec.decode(admission) instanceof Event.Admission joining)) {
            return Optional.empty();
        }
        return Stream.concat(Stream.of(joining.invite().inviterId()), ledger.rights().appointed().stream())
                .distinct()
                .flatMap(author -> ledger.feeds().counting(author).stream()
                        .filter(entry -> !transmitter.unsent().covers(entry))
                        .filter(entry -> Invitees.confirmedBy(entry).contains(admission.author()))
                        .max(Comparator.comparingLong(Entry::sequence))
                        .stream())
                .map(entry -> plain.withNews(entry.wire()))
                .filter(Introduction::fits)
                .findFirst();
    }
}
