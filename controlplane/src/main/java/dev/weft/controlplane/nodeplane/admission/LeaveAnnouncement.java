package dev.weft.controlplane.nodeplane.admission;

import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.nodeplane.delivery.LedgerMembership;
import dev.weft.controlplane.nodeplane.replication.GossipRounds;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;

/** Tells all members that this node is leaving or has already left. */
public final class LeaveAnnouncement {
    /** How long a leaving node stays to pass the news on. */
    public static final long LEAVE_MILLIS = 400;

    /**
     * How long a node stays if it is started again after leaving; it may have been stopped before any member heard the
     * news.
     */
    public static final long LEFT_BEFORE_MILLIS = 5_000;

    private static final long PERIOD_MILLIS = 1_000;

    private final NodeId self;
    private final Ledger ledger;
    private final LedgerMembership members;
    private final Set<NodeId> contacts;
    private final GossipRounds gossip;
    private final RandomGenerator random;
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
            RandomGenerator random) {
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

    public boolean isOver() {
        return endsAt == Long.MAX_VALUE;
    }

    public long nextWakeMillis() {
        return Math.min(nextAt, endsAt);
    }

    public void wake(long now) {
        if (now >= endsAt) {
            endsAt = Long.MAX_VALUE;
            nextAt = Long.MAX_VALUE;
        } else if (now >= nextAt) {
            sendLeave(now);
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
