package dev.weft.controlplane.nodeplane.replication;

import dev.weft.controlplane.feed.Bucket;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.nodeplane.step.CoreClock;
import dev.weft.controlplane.nodeplane.step.CoreConfig;
import dev.weft.controlplane.nodeplane.step.DropReason;
import dev.weft.controlplane.nodeplane.step.Outbox;
import dev.weft.controlplane.nodeplane.wire.Message;
import dev.weft.controlplane.nodeplane.wire.Message.Buckets;
import dev.weft.controlplane.nodeplane.wire.Message.Have;
import dev.weft.controlplane.nodeplane.wire.Message.Head;
import dev.weft.controlplane.nodeplane.wire.Message.Heads;
import dev.weft.controlplane.nodeplane.wire.Message.SyncEntries;
import dev.weft.controlplane.nodeplane.wire.Message.Want;
import dev.weft.controlplane.nodeplane.wire.Packet;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** Carries the messages of {@link SyncEngine} and {@link Pull} to and from peers. */
public final class SyncDialogue implements EntryIntake.Needs {
    /** A request that leads to follow-up requests is answered only if the rate limit allows all of them. */
    private static final int MIN_ROOM = SyncEngine.MAX_QUESTIONS;

    private static final int FEW_AUTHORS = 3;

    private final NodeId self;
    private final CoreClock clock;
    private final BooleanSupplier mayBegin;
    private final Predicate<NodeId> isDead;
    private final SyncEngine engine;
    private final SyncStarts starts;
    private final Pull pull;
    private final Line line;
    private final Outbox outbox;
    private boolean askedForParts;

    /** Carries a packet to a peer. */
    public interface Line {
        void send(NodeId peer, InetSocketAddress to, Packet packet);
    }

    /**
     * Creates one node's dialogue with all its peers.
     *
     * @param mayBegin consulted before this node initiates a sync
     */
    public SyncDialogue(
            NodeId self,
            CoreConfig config,
            CoreClock clock,
            BooleanSupplier mayBegin,
            Predicate<NodeId> isDead,
            SyncEngine engine,
            Pull pull,
            Line line,
            Outbox outbox) {
        this.self = self;
        this.clock = clock;
        this.mayBegin = mayBegin;
        this.isDead = isDead;
        this.engine = engine;
        this.starts = new SyncStarts(config);
        this.pull = pull;
        this.line = line;
        this.outbox = outbox;
    }

    /** @param thrift see {@link SyncStarts#setThrift} */
    public void ledgerChanged(double thrift) {
        starts.setThrift(thrift);
        starts.ledgerChanged(clock.millis());
    }

    /** Asks a peer for everything that this node lacks just after joining. */
    public void startJoined(NodeId peer, InetSocketAddress to, long theirDigest) {
        starts.joined(clock.millis());
        start(peer, to, theirDigest);
    }

    /** Called when a datagram from the peer has been opened, before its entries are in the ledger. */
    public void heardFrom(NodeId peer) {
        if (isDead.test(peer)) {
            starts.returned(peer);
        }
    }

    /** Compares a peer's digest with the local one, and may start a sync. */
    public void compare(NodeId peer, InetSocketAddress from, long digest) {
        if (!pull.isActive()
                && starts.shouldStart(peer, engine.digest(), digest, clock.millis())
                && mayBegin.getAsBoolean()) {
            start(peer, from, digest);
        }
    }

    /** Asks the peer for the entries that are missing here. */
    void start(NodeId peer, InetSocketAddress to, long theirDigest) {
        outbox.count("sync.started");
        starts.started(peer, engine.digest(), theirDigest, clock.millis());
        Message question = engine.question();
        askedForParts = question instanceof Buckets;
        reply(peer, to, question);
    }

    public void answer(NodeId peer, InetSocketAddress from, Buckets buckets) {
        boolean whole = buckets.bucket().equals(Bucket.ALL);
        if (mayAnswer(peer, MIN_ROOM) && !yields(peer, whole)) {
            List<Message> questions = engine.compare(buckets);
            questions.forEach(question -> reply(peer, from, question));
            starts.sent(peer, questions.size(), clock.millis());
            if (questions.isEmpty()) {
                send(peer, from, engine.nothing());
            }
        }
    }

    public void answer(NodeId peer, InetSocketAddress from, Heads heads) {
        if (heads.from().compareTo(heads.to()) > 0) {
            outbox.count(DropReason.MALFORMED.counter());
            return;
        }
        boolean whole = heads.from().equals(Bucket.ALL.first()) && heads.to().equals(Bucket.ALL.last());
        if (mayAnswer(peer, MIN_ROOM) && !yields(peer, whole && !askedForParts)) {
            List<Head> missing = engine.missing(heads.heads());
            List<Packet> beyond = engine.beyond(heads, starts.room(peer, clock.millis()));
            send(peer, from, beyond.isEmpty() && missing.isEmpty() ? engine.nothing() : beyond);
            // Entries just requested from another peer would arrive twice. If that request was lost, a node that lacks
            // little should not sit out its timeout.
            boolean asksAnother = starts.isAsking(clock.millis()) && !starts.isAsking(peer, clock.millis());
            if (!asksAnother || (starts.isOverdue(clock.millis()) && missing.size() <= FEW_AUTHORS)) {
                offered(peer, from, missing);
            }
        }
    }

    /**
     * Two nodes whose requests cross would both send everything. So only the one with the higher id responds, and
     * learns what the other lacks.
     *
     * @param whole whether the request covers everything, and so is not part of a response
     */
    private boolean yields(NodeId peer, boolean whole) {
        boolean crossed = whole && starts.isAsking(peer, clock.millis());
        if (!crossed) {
            starts.answered(peer);
            starts.asks(peer, clock.millis());
        }
        return crossed && self.compareTo(peer) < 0;
    }

    public void answer(NodeId peer, InetSocketAddress from, Have have) {
        starts.answered(peer);
        offered(peer, from, engine.missing(have.heads()));
    }

    public void answer(NodeId peer, InetSocketAddress from, Want want) {
        if (mayAnswer(peer, 1)) {
            starts.answered(peer);
            send(peer, from, engine.answer(want, starts.room(peer, clock.millis())));
        }
    }

    /** Called after the entries of a sync datagram are in the ledger. */
    public void received(NodeId peer, InetSocketAddress from, SyncEntries entries) {
        pull.received(peer, entries, clock.millis());
        if (entries.question() == 0 && entries.number() == entries.of()) {
            starts.answered(peer);
            compare(peer, from, entries.digest());
        }
    }

    /** An entry depends on the author's entries up to that number, which the sender has. */
    @Override
    public void missing(NodeId author, long sequence, NodeId sender, InetSocketAddress from) {
        // After a split nearly every entry has a gap, which the answer that is on its way fills.
        if (!starts.awaitsReturned(clock.millis())) {
            offered(sender, from, new Head(author, sequence, 0), true);
        }
    }

    /** Called for every entry received, whatever message carried it. */
    @Override
    public void arrived(NodeId author, long sequence, NodeId sender) {
        pull.arrived(author, sequence, sender);
    }

    private void offered(NodeId peer, InetSocketAddress from, List<Head> missing) {
        missing.forEach(head -> offered(peer, from, head, false));
    }

    private void offered(NodeId peer, InetSocketAddress from, Head head, boolean needed) {
        if (!pull.offered(peer, from, head, needed, clock.millis())) {
            outbox.count("sync.postponed");
        }
    }

    /** Whether entries are being fetched that a peer is known to have. */
    public boolean isPulling() {
        return pull.isActive();
    }

    /** The number of authors being pulled. */
    public int targets() {
        return pull.targets();
    }

    public long nextWakeMillis() {
        return pull.nextWakeMillis();
    }

    /** Sends the requests that are due. */
    public void wake(long now) {
        for (Pull.Ask ask : pull.due(now)) {
            outbox.count("sync.asked");
            reply(ask.peer(), ask.address(), ask.want());
        }
        for (Pull.Finished finished : pull.finished()) {
            if (!pull.isActive() && finished.gained() && finished.digest() != engine.digest()) {
                start(finished.peer(), finished.address(), finished.digest());
            }
        }
    }

    private boolean mayAnswer(NodeId peer, int packets) {
        long now = clock.millis();
        boolean allowed = starts.room(peer, now) >= packets && starts.mayAnswer(peer, now);
        if (!allowed) {
            outbox.count(DropReason.SYNC_RATE.counter());
        }
        return allowed;
    }

    private void send(NodeId peer, InetSocketAddress to, List<Packet> packets) {
        starts.sent(peer, packets.size(), clock.millis());
        packets.forEach(packet -> line.send(peer, to, packet));
    }

    private void reply(NodeId peer, InetSocketAddress to, Message message) {
        line.send(peer, to, Packet.of(message, List.of()));
    }
}
