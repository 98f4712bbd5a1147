package dev.weft.controlplane.nodeplane.admission;

import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.detector.Shuffle;
import dev.weft.controlplane.feed.Cut;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.NodeRecord;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.nodeplane.delivery.GossipQueue;
import dev.weft.controlplane.nodeplane.delivery.Transmitter;
import dev.weft.controlplane.nodeplane.wire.Message;
import dev.weft.controlplane.nodeplane.wire.Packet;
import dev.weft.controlplane.nodeplane.wire.SealedDatagrams;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Carries a recovery to machines that a thief has revoked, which have gone silent and cannot sync. Members send the
 * recovery key's feed to those that do not answer, and an expelled machine keeps asking in case it cannot be reached.
 */
public final class RecoverySpread {
    private static final long SEND_PERIOD_MILLIS = 1_000;
    private static final int MAX_QUICK_ROUNDS = 30;

    /** For asking, and for sending after those rounds: a member that was away may take everybody else to be revoked. */
    private static final long SLOW_PERIOD_MILLIS = 60_000;

    private static final int MAX_PEERS_AT_ONCE = 8;
    private static final int MAX_PACKETS_AT_ONCE = 4;

    /** The golden ratio in 64 bits. */
    private static final long SPREAD = 0x9e3779b97f4a7c15L;

    /** The space left in a packet after its message. */
    private static final int BUDGET_BYTES = SealedDatagrams.MAX_PACKET_BYTES - 60;

    private final NodeId self;
    private final Ledger ledger;
    private final Transmitter transmitter;
    private final RandomGenerator random;
    private boolean isExpelled;
    private long sentDigest;
    private int roundsLeft;
    private long nextAt = Long.MAX_VALUE;

    public RecoverySpread(NodeId self, Ledger ledger, Transmitter transmitter, RandomGenerator random) {
        this.self = self;
        this.ledger = ledger;
        this.transmitter = transmitter;
        this.random = random;
    }

    /** Called when this node runs and its ledger may have changed. */
    public void running(long now) {
        NodeId key = ledger.recoveryKeys().signer();
        long digest = key == null ? 0 : ledger.feeds().digestOf(key);
        if (digest != sentDigest || isExpelled) {
            sentDigest = digest;
            roundsLeft = MAX_QUICK_ROUNDS;
            nextAt = now;
        }
        isExpelled = false;
    }

    /** Called when this node has left. */
    public void stop() {
        nextAt = Long.MAX_VALUE;
    }

    /** @param atStart whether the node was expelled before this run, so that it may have missed a recovery */
    public void expelled(long now, boolean atStart) {
        isExpelled = true;
        nextAt = ledger.recoveryKeys().exists() ? now + (atStart ? 0 : SLOW_PERIOD_MILLIS) : Long.MAX_VALUE;
    }

    public long nextWakeMillis() {
        return nextAt;
    }

    public void wake(long now) {
        if (now < nextAt) {
            return;
        }
        if (isExpelled) {
            some(record -> record.status() != MemberStatus.LEFT).forEach(peer -> transmitter.introduceNow(peer, now));
            nextAt = now + SLOW_PERIOD_MILLIS;
        } else {
            List<Packet> packets = packets(ledger, now);
            some(RecoverySpread::isSilent)
                    .forEach(peer -> packets.forEach(packet -> transmitter.send(peer, packet, now)));
            roundsLeft = Math.max(0, roundsLeft - 1);
            nextAt = packets.isEmpty()
                    ? Long.MAX_VALUE
                    : now + (roundsLeft > 0 ? SEND_PERIOD_MILLIS : SLOW_PERIOD_MILLIS);
        }
    }

    private static boolean isSilent(NodeRecord record) {
        return record.status() == MemberStatus.SUSPECT || record.status() == MemberStatus.DEAD;
    }

    private List<NodeId> some(Predicate<NodeRecord> wanted) {
        List<NodeId> peers = ledger.records().stream()
                .filter(wanted)
                .map(NodeRecord::id)
                .filter(node -> !node.equals(self))
                .toList();
        return Shuffle.some(peers, MAX_PEERS_AT_ONCE, random);
    }

    /** The recovery key's feed, and what a machine needs to see which branch of a fork its cuts keep. */
    static List<Packet> packets(Ledger ledger, long now) {
        NodeId key = ledger.recoveryKeys().signer();
        List<Entry> recoveries = key == null ? List.of() : ledger.feeds().counting(key);
        List<Entry> branches = recoveries.stream()
                .flatMap(entry -> EventCodec.decode(entry) instanceof Event.Revoked revoked
                        ? Stream.of(revoked.target())
                        : Stream.empty())
                .distinct()
                .flatMap(lost -> keptBranch(ledger, lost))
                .toList();
        return Stream.concat(stretch(recoveries, now), stretch(branches, now))
                .map(entries -> Packet.of(new Message.Gossip(ledger.digest()), entries))
                .toList();
    }

    private static Stream<Entry> keptBranch(Ledger ledger, NodeId lost) {
        List<Entry> kept = ledger.feeds().counting(lost);
        Set<Entry> counts = Set.copyOf(kept);
        long fork = ledger.feeds().counting(lost, Cut.NONE).stream()
                .filter(entry -> !counts.contains(entry))
                .mapToLong(Entry::sequence)
                .min()
                .orElse(Long.MAX_VALUE);
        return kept.stream().filter(entry -> entry.sequence() >= fork);
    }

    /** Of many entries, a stretch that varies with the time, whatever the period of the calls. */
    private static Stream<List<Entry>> stretch(List<Entry> entries, long now) {
        List<List<Entry>> all = GossipQueue.pack(entries, BUDGET_BYTES);
        int stretches = Math.max(1, (all.size() + MAX_PACKETS_AT_ONCE - 1) / MAX_PACKETS_AT_ONCE);
        return all.stream()
                .skip((long) Math.floorMod(Long.hashCode(now * SPREAD), stretches) * MAX_PACKETS_AT_ONCE)
                .limit(MAX_PACKETS_AT_ONCE);
    }
}
