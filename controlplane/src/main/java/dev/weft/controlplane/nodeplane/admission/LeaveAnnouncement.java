package dev.weft.controlplane.nodeplane.admission;

import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.nodeplane.delivery.LedgerMembership;
import dev.weft.controlplane.nodeplane.delivery.Transmitter;
import dev.weft.controlplane.nodeplane.replication.GossipRounds;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;

/** Tells all members that this node is leaving or has already left, and finds out which of them know. */
public final class LeaveAnnouncement {
    /** How long a leaving node stays to pass the news on. */
    public static final long LEAVE_MILLIS = 400;

    /**
     * How long a node stays if it is started again after leaving; it may have been stopped before any member heard the
     * news.
     */
    public static final long LEFT_BEFORE_MILLIS = 5_000;

    /** How long it stays at most while a member that seems to be running has not confirmed. */
    static final long CONFIRM_MILLIS = 3_000;

    private static final long PERIOD_MILLIS = 1_000;

    /** Lets the entry arrive before the question whether it has. */
    private static final long ASK_AFTER_MILLIS = 100;

    private final NodeId self;
    private final Ledger ledger;
    private final LedgerMembership members;
    private final Set<NodeId> contacts;
    private final GossipRounds gossip;
    private final RandomGenerator random;
    private final Transmitter transmitter;
    private final Set<NodeId> aware = new HashSet<>();
    private long askAt = Long.MAX_VALUE;
    private long givesUpAt = Long.MIN_VALUE;
    private long nextAt = Long.MAX_VALUE;
    private long endsAt = Long.MAX_VALUE;

    /**
     * Creates the announcement for one node.
     *
     * @param contacts from the token it joined with
     */
    public LeaveAnnouncement(
            NodeId self,
            Ledger ledger,
            LedgerMembership members,
            Set<NodeId> contacts,
            GossipRounds gossip,
            Transmitter transmitter,
            RandomGenerator random) {
        this.transmitter = transmitter;
        this.self = self;
        this.ledger = ledger;
        this.members = members;
        this.contacts = contacts;
        this.gossip = gossip;
        this.random = random;
    }

    public void begin(long now, long stayMillis) {
        endsAt = now + stayMillis;
        sendLeave(now);
    }

    /** Also asks the members how much of this node's feed they hold, which every version answers. */
    public void awaitConfirmations(long now) {
        askAt = now + ASK_AFTER_MILLIS;
        givesUpAt = now + CONFIRM_MILLIS;
    }

    /** A member holds this node's feed up to that number. */
    public void reported(NodeId member, long headSequence) {
        if (!isOver()
                && headSequence >= ledger.feeds().headSequence(self)
                && ledger.record(member).isPresent()) {
            aware.add(member);
        }
    }

    /** The members that have confirmed. */
    public Set<NodeId> aware() {
        return Set.copyOf(aware);
    }

    public boolean isOver() {
        return endsAt == Long.MAX_VALUE;
    }

    public long nextWakeMillis() {
        return Math.min(askAt, Math.min(nextAt, endsAt));
    }

    public void wake(long now) {
        if (now >= endsAt && now < givesUpAt && !aware.containsAll(members.present())) {
            endsAt = Math.min(givesUpAt, now + LEAVE_MILLIS);
        }
        if (now >= endsAt) {
            endsAt = Long.MAX_VALUE;
            nextAt = Long.MAX_VALUE;
            askAt = Long.MAX_VALUE;
        } else if (now >= nextAt) {
            sendLeave(now);
        } else if (now >= askAt) {
            askAt = now + PERIOD_MILLIS;
            members.somePeers(List.of(), GossipRounds.MAX_BROADCAST_PEERS, random).stream()
                    .filter(member -> !aware.contains(member))
                    .forEach(member -> transmitter.introduceNow(member, now));
        }
    }

    /**
     * Includes members considered dead, and the token's contacts: this node may have been cut off, or never have
     * learned of others.
     */
    private void sendLeave(long now) {
        nextAt = now + PERIOD_MILLIS;
        List<NodeId> peers = members.somePeers(contacts, GossipRounds.MAX_BROADCAST_PEERS, random);
        ledger.feeds().head(self).ifPresent(left -> gossip.sendLeave(left, peers, now));
    }
}
