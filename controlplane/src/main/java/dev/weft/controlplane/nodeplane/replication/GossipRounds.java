package dev.weft.controlplane.nodeplane.replication;

import dev.weft.controlplane.detector.Shuffle;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.nodeplane.delivery.ActiveRole;
import dev.weft.controlplane.nodeplane.delivery.GossipQueue;
import dev.weft.controlplane.nodeplane.delivery.LedgerMembership;
import dev.weft.controlplane.nodeplane.delivery.Transmitter;
import dev.weft.controlplane.nodeplane.step.CoreConfig;
import dev.weft.controlplane.nodeplane.wire.Message.Gossip;
import dev.weft.controlplane.nodeplane.wire.Packet;
import dev.weft.controlplane.nodeplane.wire.SealedDatagrams;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Spreads new entries. An author sends its entry directly to all members, unless there are too many: one hop, one
 * datagram each. Other authors' entries go to a few random peers every period until they reach the send limit, starting
 * immediately if the author cannot have reached every member.
 */
public final class GossipRounds {
    /** Minimum time between two rounds, so that a burst of entries is forwarded in one. */
    private static final long GAP_MILLIS = 20;

    /** Maximum members that get this node's entry directly; in a larger mesh it spreads through rounds. */
    public static final int MAX_BROADCAST_PEERS = 256;

    /**
     * Rounds only repair what a broadcast has lost. That is worth it for a rare verdict, but in a storm of entries the
     * rounds would be most of the load, and sync repairs as well.
     */
    private static final int ROUNDS_AT_ONCE = 6;

    /** A large broadcast lets probes pass between its parts. */
    private static final int PEERS_PER_STEP = 64;

    /** The announcement that begins a run also costs a key agreement for each peer. */
    private static final int FIRST_PEERS_PER_STEP = 4;

    private static final int MAX_PENDING_SHARES = 128;

    /** The space left in a packet after the message. */
    private static final int BROADCAST_BYTES = SealedDatagrams.MAX_PACKET_BYTES - 48;

    private final CoreConfig config;
    private final ActiveRole activeRole;
    private final Ledger ledger;
    private final LedgerMembership members;
    private final GossipQueue news;
    private final Transmitter transmitter;
    private final RandomGenerator random;
    private final RepeatSchedule<Entry> repeatSchedule = new RepeatSchedule<>();

    private final Queue<Share> pendingShares = new ArrayDeque<>();

    /** A part of a broadcast. */
    private record Share(Entry entry, List<NodeId> peers, long dueAt) {}

    private boolean hasKeys;
    private long roundsPaidAt = Long.MIN_VALUE / 2;
    private long nextAt = Long.MAX_VALUE;
    private long lastAt = Long.MIN_VALUE / 2;

    public GossipRounds(
            CoreConfig config,
            ActiveRole activeRole,
            Ledger ledger,
            LedgerMembership members,
            GossipQueue news,
            Transmitter transmitter,
            RandomGenerator random) {
        this.config = config;
        this.activeRole = activeRole;
        this.ledger = ledger;
        this.members = members;
        this.news = news;
        this.transmitter = transmitter;
        this.random = random;
    }

    /**
     * Called when there are new entries. This node's own are sent immediately, even if it is passive; a passive node
     * forwards no others.
     */
    public void soon(long now) {
        for (Entry own : news.takeOwn()) {
            broadcast(own, now);
        }
        if (!activeRole.isTaken() || !news.needsRound()) {
            return;
        }
        boolean urgent = news.takeUrgency() || !news.broadcastReachesAll();
        long at = urgent ? Math.max(now, lastAt + GAP_MILLIS) : now + config.gossipPeriodMillis();
        nextAt = Math.min(nextAt, at);
    }

    private void broadcast(Entry own, long now) {
        List<NodeId> peers = audience(own);
        int peersPerStep = hasKeys || own.kind() != EventCodec.ANNOUNCED ? PEERS_PER_STEP : FIRST_PEERS_PER_STEP;
        hasKeys = true;
        if (pendingShares.isEmpty() ? peers.size() <= peersPerStep : pendingShares.size() >= MAX_PENDING_SHARES) {
            sendOwn(own, peers, now);
            return;
        }
        for (int from = 0; from < peers.size(); from += peersPerStep) {
            pendingShares.add(new Share(own, peers.subList(from, Math.min(peers.size(), from + peersPerStep)), now));
        }
    }

    /**
     * At the end of a split, the verdicts of both sides together leave hardly anybody present. The others would get a
     * refutation only by a sync each.
     */
    private List<NodeId> audience(Entry own) {
        Stream<NodeId> dead = own.kind() == EventCodec.ANNOUNCED
                ? members.dead().stream().filter(transmitter::wasHeard)
                : Stream.empty();
        return Stream.concat(shuffledPeers(), dead).limit(MAX_BROADCAST_PEERS).toList();
    }

    private void sendNextShare(long now) {
        Share share = pendingShares.poll();
        if (share != null) {
            sendOwn(share.entry, share.peers, now);
        }
    }

    /** Called when the number of members may have changed. */
    public void membersChanged() {
        news.setMesh(members.present().size() <= MAX_BROADCAST_PEERS, members.size());
    }

    public void stop() {
        pause();
        repeatSchedule.stop();
        pendingShares.clear();
    }

    /** Stops unsolicited gossip until there are new entries. */
    public void pause() {
        nextAt = Long.MAX_VALUE;
    }

    public long nextWakeMillis() {
        Share share = pendingShares.peek();
        return share != null ? share.dueAt : Math.min(nextAt, repeatSchedule.nextWakeMillis());
    }

    /** Schedules quick repeats of an entry that this node has just written and sent. */
    public void startRepeating(Entry own, long now) {
        repeatSchedule.on(own, now);
    }

    /** Where refutations are no longer rare, repeating each to all members would be most of the load. */
    public void stopRepeating() {
        repeatSchedule.stop();
    }

    public void wake(long now) {
        repeatSchedule.due(now).ifPresent(own -> broadcast(own, now));
        sendNextShare(now);
        if (now < nextAt) {
            return;
        }
        lastAt = now;
        news.forget(transmitter.sendLimit());
        if (!news.needsRound() || (news.broadcastReachesAll() && !takeRound(now))) {
            nextAt = Long.MAX_VALUE;
            return;
        }
        List<NodeId> unsuspected = shuffledPeers()
                .filter(peer -> members.accusers(peer).isEmpty())
                .limit(config.gossipPeers())
                .toList();
        for (NodeId peer : unsuspected) {
            if (!news.isEmpty()) {
                transmitter.send(peer, new Gossip(ledger.digest()), now);
            }
        }
        boolean done = news.isEmpty() || unsuspected.isEmpty();
        nextAt = done ? Long.MAX_VALUE : now + config.gossipPeriodMillis();
    }

    private boolean takeRound(long now) {
        long priceMillis = Math.round(config.gossipPeriodMillis() * (1 + news.thrift()) / 2);
        long paidAt = Math.max(roundsPaidAt, now) + priceMillis;
        boolean isAffordable = paidAt - now <= ROUNDS_AT_ONCE * priceMillis;
        roundsPaidAt = isAffordable ? paidAt : roundsPaidAt;
        return isAffordable;
    }

    /** Sends this node's final entry, and keeps gossiping it until it reaches the send limit. */
    public void sendLeave(Entry left, List<NodeId> peers, long now) {
        news.add(left, true);
        sendOwn(left, peers, now);
        soon(now);
    }

    /** Sends one of this node's entries along with its predecessor, without which a peer could not accept it. */
    private void sendOwn(Entry own, List<NodeId> peers, long now) {
        List<Entry> tail = new ArrayList<>(ledger.feeds().before(own).stream().toList());
        tail.add(own);
        List<List<Entry>> packets = GossipQueue.pack(tail, BROADCAST_BYTES);
        for (NodeId peer : peers) {
            for (List<Entry> entries : packets) {
                transmitter.send(peer, Packet.of(new Gossip(ledger.digest()), entries), now);
            }
        }
    }

    private Stream<NodeId> shuffledPeers() {
        return Shuffle.some(members.present(), members.present().size(), random).stream();
    }
}
