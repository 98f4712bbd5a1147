package dev.weft.simulator.laws;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.FeatureLevel;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.FeedSet;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.IdentityKeys;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.StandInCrypto;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.Verdict;
import dev.weft.controlplane.ledger.event.Event.Announced;
import dev.weft.controlplane.ledger.plan.Plan;
import dev.weft.controlplane.ledger.plan.Planner;
import dev.weft.controlplane.ledger.plan.ReviewPlan;
import dev.weft.controlplane.ledger.trust.Act;
import dev.weft.controlplane.ledger.trust.Limits;
import dev.weft.controlplane.nodeplane.StoredEntries;
import dev.weft.controlplane.nodeplane.admission.Announcer;
import dev.weft.controlplane.nodeplane.admission.Caretaker;
import dev.weft.controlplane.nodeplane.admission.Inviter;
import dev.weft.controlplane.nodeplane.admission.Sweeper;
import dev.weft.controlplane.nodeplane.delivery.ActiveRole;
import dev.weft.controlplane.nodeplane.delivery.GossipQueue;
import dev.weft.controlplane.nodeplane.delivery.LedgerMembership;
import dev.weft.controlplane.nodeplane.replication.EntryIntake;
import dev.weft.controlplane.nodeplane.replication.OwnFeed;
import dev.weft.controlplane.nodeplane.replication.Pull;
import dev.weft.controlplane.nodeplane.replication.Retention;
import dev.weft.controlplane.nodeplane.replication.SyncDialogue;
import dev.weft.controlplane.nodeplane.step.CoreClock;
import dev.weft.controlplane.nodeplane.step.CoreConfig;
import dev.weft.controlplane.nodeplane.step.Outbox;
import dev.weft.controlplane.nodeplane.step.RetentionConfig;
import dev.weft.controlplane.nodeplane.step.Step;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** The parts of an agent that hold and sign entries, without datagrams, probes or a disk. */
final class Machine {
    static final Crypto CRYPTO = new StandInCrypto();

    private static final InetSocketAddress ADDRESS = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);

    final String name;
    final NodeId id;
    final IdentityKeys keys;
    final Ledger ledger;
    final Inviter inviter;

    private final CoreClock clock;
    private final Outbox outbox;
    private final LedgerMembership members;
    private final EntryIntake intake;
    private final Retention retention;
    private final Caretaker caretaker;
    private final Sweeper sweeper;

    /** What all machines of a walk have in common. */
    record Setting(NetworkId network, Limits limits, RetentionConfig retention, CoreClock clock, Random random) {}

    /** Starts with these entries on its disk. */
    Machine(String name, IdentityKeys keys, Setting setting, List<Entry> stored) {
        this.name = name;
        this.keys = keys;
        id = NodeId.of(CRYPTO.signingPublicKey(keys.signing()));
        clock = setting.clock();
        ledger = new Ledger(setting.network(), CRYPTO, id, setting.limits());
        assertThat(StoredEntries.fill(ledger, stored))
                .as("what keeps %s from starting", name)
                .isEmpty();
        outbox = new Outbox(clock);
        members = new LedgerMembership(ledger, id);
        OwnFeed feed = new OwnFeed(CRYPTO, keys, ledger);
        SyncDialogue unused = new SyncDialogue(
                id,
                CoreConfig.DEFAULT,
                clock,
                () -> false,
                any -> false,
                null,
                new Pull(ledger.feeds()),
                (to, address, message) -> {},
                outbox);
        intake = new EntryIntake(clock, ledger, feed, new GossipQueue(), unused, outbox, new Changes());
        retention = new Retention(id, clock, setting.retention(), ledger, intake);
        caretaker = new Caretaker(clock, ledger, intake);
        sweeper = new Sweeper(
                id, clock, CoreConfig.DEFAULT, new ActiveRole(clock, members), ledger, members, intake, outbox);
        Announcer announcer = new Announcer(id, clock, ledger, feed, intake, null, outbox, () -> 0);
        inviter = new Inviter(id, clock, CRYPTO, keys, ledger, members, intake, announcer, setting.random());
        retention.start();
    }

    private final class Changes implements EntryIntake.Listener {
        @Override
        public boolean isCatchingUp() {
            return false;
        }

        @Override
        public void changed(List<NodeId> about) {
            members.changed();
        }

        @Override
        public void ownEntryFromOutside(Entry entry, Verdict verdict) {}

        @Override
        public void revokedBy(Entry entry, List<Entry> appointments) {}
    }

    /** One that knows that it is out signs nothing. */
    boolean isRunning() {
        return ledger.isFounded() && ledger.trust().isMember(id);
    }

    boolean isOwner() {
        return ledger.rights().may(id, Act.GOVERN);
    }

    Plan plan(TrustChange change) {
        return new Planner(ledger, CRYPTO, clock.wallMillis()).plan(change);
    }

    void commit(Plan plan) {
        intake.commit(plan);
    }

    void announce() {
        intake.publish(new Announced(
                name,
                CRYPTO.agreementPublicKey(keys.wireguard()),
                List.of(),
                List.of(),
                List.of(new Service(
                        Service.MESH, 1, Map.of(FeatureLevel.ATTRIBUTE, String.valueOf(FeatureLevel.CURRENT))))));
    }

    /** What a sync with the other machine would bring of one feed, in the order in which it is sent. */
    List<Entry> lacking(Machine other, NodeId author) {
        FeedSet theirs = other.ledger.feeds();
        return theirs.digestOf(author) == ledger.feeds().digestOf(author)
                ? List.of()
                : theirs.after(author, 0, Integer.MAX_VALUE).stream()
                        .filter(entry -> !ledger.feeds().holds(entry))
                        .toList();
    }

    Verdict take(Entry entry, Machine sender) {
        return intake.take(entry, sender.id, ADDRESS);
    }

    void synced() {
        retention.feedConfirmed();
        var _ = members.holdsAllOf(null);
    }

    void upkeep() {
        if (isRunning() && members.isSynced()) {
            caretaker.caughtUp();
            caretaker.ledgerChanged();
        }
    }

    /** The removals of a removed machine that this one has to repeat. */
    List<TrustChange> removalsToRepeat() {
        return isRunning() && members.isSynced() ? new ReviewPlan(ledger).removals() : List.of();
    }

    /** The same while entries are still on their way. */
    void upkeepAmidSync() {
        caretaker.ledgerChanged();
    }

    /** Writes a checkpoint if one is due, and prunes. */
    void retain() {
        retention.wake(clock.millis());
    }

    /** One of the periodic checks after which an owner forgets the ephemeral members that are gone. */
    void sweep() {
        sweeper.ledgerChanged();
        sweeper.wake(clock.millis());
    }

    /** What it has stored and logged since the last call. */
    Step effects() {
        return outbox.take();
    }

    @Override
    public String toString() {
        return name + "(" + id.shortText() + ")";
    }
}
