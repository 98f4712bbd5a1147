package dev.weft.controlplane.nodeplane.core;

import dev.weft.controlplane.DataPath;
import dev.weft.controlplane.Governance;
import dev.weft.controlplane.InviteRequest;
import dev.weft.controlplane.LocalFacts;
import dev.weft.controlplane.Readmissions;
import dev.weft.controlplane.Snapshot.Standing;
import dev.weft.controlplane.View;
import dev.weft.controlplane.detector.FailureDetector;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.IdentityKeys;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.RecoveryPhrase;
import dev.weft.controlplane.invite.Contact;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.RecoveryPlan;
import dev.weft.controlplane.ledger.Verdict;
import dev.weft.controlplane.ledger.event.Event.Left;
import dev.weft.controlplane.nodeplane.admission.FactWriter;
import dev.weft.controlplane.nodeplane.admission.LeaveAnnouncement;
import dev.weft.controlplane.nodeplane.admission.OwnerDecisions;
import dev.weft.controlplane.nodeplane.reach.Reachability;
import dev.weft.controlplane.nodeplane.replication.CloneWarning;
import dev.weft.controlplane.nodeplane.replication.EntryIntake;
import dev.weft.controlplane.nodeplane.replication.GossipRounds;
import dev.weft.controlplane.nodeplane.replication.Startup;
import dev.weft.controlplane.nodeplane.step.CoreClock;
import dev.weft.controlplane.nodeplane.step.CoreConfig;
import dev.weft.controlplane.nodeplane.step.EveryPart;
import dev.weft.controlplane.nodeplane.step.Outbox;
import dev.weft.controlplane.nodeplane.step.Step;
import dev.weft.controlplane.nodeplane.wire.Message.Introduced;
import dev.weft.controlplane.nodeplane.wire.Message.Refused;
import dev.weft.controlplane.time.Moment;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The protocol of one node, without clock, socket, file or thread: it is told what arrived and what time it is, and
 * says what to store, to send and when to wake it. One thread drives it.
 *
 * <pre>
 *   phase        begins with                       what it does                              ends with
 *   IDLE         –                                 nothing                                   start
 *   RECOVERING   start, when there are peers       asks them for the own last entry          see {@link Startup}
 *   RUNNING      announcement stored               probes, gossips, syncs                    leave
 *   LEAVING      Left stored                       tells everybody                           see {@link LeaveAnnouncement}
 *   GONE         –                                 nothing                                   a recovery, if expelled
 * </pre>
 */
public final class NodeCore {
    private final CoreConfig config;
    private final Crypto crypto;
    private final RandomGenerator random;
    private final Ledger ledger;
    private final CoreParts parts;
    private final NodeId self;
    private final CoreClock clock;
    private final Outbox outbox;
    private final EntryIntake intake;
    private final FailureDetector detector;
    private final GossipRounds gossip;
    private final CloneWarning cloneWarning;
    private Phase phase = Phase.IDLE;
    private @Nullable Startup startup;
    private boolean isExpelled;

    /**
     * A node with the entries that its store holds.
     *
     * @param contacts from the token it joined with; asked when no member is known
     */
    public NodeCore(
            CoreConfig config,
            Crypto crypto,
            IdentityKeys keys,
            Ledger ledger,
            List<Contact> contacts,
            RandomGenerator random) {
        this.config = config;
        this.ledger = ledger;
        this.crypto = crypto;
        this.random = random;
        this.parts = new CoreParts(config, crypto, keys, ledger, contacts, random, new News(), new Entrance());
        this.self = parts.self;
        this.clock = parts.clock;
        this.outbox = parts.outbox;
        this.intake = parts.intake;
        this.detector = parts.detector;
        this.gossip = parts.gossip;
        this.cloneWarning = new CloneWarning(clock, outbox);
    }

    public NodeId self() {
        return self;
    }

    /** The view derived from the ledger alone. */
    public View ledgerView() {
        return ledger.view();
    }

    /** The view that this node shows: see {@link ShownView}. */
    public View shownView() {
        return ShownView.of(ledger.view(), detector::isShownDead);
    }

    public Ledger ledger() {
        return ledger;
    }

    public Phase phase() {
        return phase;
    }

    public Standing standing() {
        return parts.standing.now();
    }

    /** A status note for the user; empty when all is well. */
    public String note() {
        return parts.expulsion.isExpelled() ? parts.expulsion.text() : parts.joining.note();
    }

    public SortedMap<String, Long> counters() {
        return outbox.counters();
    }

    /** Returns the effects accumulated since the last call. */
    public Step takeStep() {
        parts.inbox.stepTaken();
        return outbox.take();
    }

    /** Starts the protocol. */
    public void start(LocalFacts localFacts, Moment at) {
        clock.set(at);
        parts.setFacts(localFacts);
        ledger.feeds().entries().forEach(entry -> parts.ownFeed.witness(entry, at.wallMillis()));
        resume();
    }

    private void resume() {
        if (standing() == Standing.REVOKED) {
            expel();
            return;
        }
        if (standing() == Standing.LEFT) {
            sayThatItHadLeft();
            return;
        }
        List<NodeId> peers = peersToAsk();
        startup = new Startup(clock.millis(), config.recoveryMillis(), peers.size(), !ledger.isFounded());
        phase = Phase.RECOVERING;
        if (peers.isEmpty()) {
            begin();
        } else {
            wake(new Moment(clock.millis(), clock.wallMillis()));
        }
    }

    /** Switches between only responding and also initiating requests: see {@code ActiveRole}. */
    public void setPassive(boolean passive, Moment at) {
        clock.set(at);
        parts.setPassive(passive, phase == Phase.RUNNING);
    }

    /** See {@link EntryIntake#takeFound}. */
    public Map<Entry, Verdict> takeFound(List<Entry> entries, Moment at) {
        clock.set(at);
        return phase == Phase.IDLE || phase == Phase.GONE ? Map.of() : intake.takeFound(entries);
    }

    /** See {@code LedgerMembership#awaitFirstSync}; call it before the start. */
    public void awaitFirstSync() {
        parts.members.awaitFirstSync();
    }

    /** See {@code LedgerMembership#holdsAllOf}. */
    public void holdsAllOf(@Nullable NodeId source) {
        if (parts.members.holdsAllOf(source)) {
            outbox.viewChanged();
        }
    }

    /** Announces changed facts. */
    public void announce(LocalFacts localFacts, Moment at) {
        clock.set(at);
        parts.setFacts(localFacts);
        if (phase == Phase.RUNNING) {
            parts.announcer.announceIfChanged();
        }
    }

    /** Replaces the contacts that this node was created with. */
    public void setContacts(List<Contact> contacts, Moment at) {
        clock.set(at);
        parts.setContacts(contacts, phase == Phase.RUNNING);
    }

    /** See {@link Reachability#see}. */
    public void see(DataPath path, Moment at) {
        clock.set(at);
        parts.reachability.see(path);
    }

    public Reachability reachability() {
        return parts.reachability;
    }

    /** Issues an invite and returns its token's text. */
    public String invite(InviteRequest request, Moment at) {
        clock.set(at);
        parts.standing.require(phase == Phase.RUNNING, "it cannot invite");
        return parts.inviter.issue(request).toText();
    }

    /** Revokes a node and restores nothing. */
    public void revoke(NodeId target, OptionalLong cut, Moment at) {
        revoke(target, cut, Set.of(), Set.of(), at);
    }

    /** See {@code Authority#revoke}. */
    public void revoke(NodeId target, OptionalLong cut, Set<NodeId> members, Set<String> invites, Moment at) {
        clock.set(at);
        parts.standing.require(phase == Phase.RUNNING, "it cannot revoke anybody");
        parts.authority.revoke(target, cut, members, invites);
    }

    /** See {@code Authority#readmissions}. */
    public Readmissions readmissions(NodeId target, OptionalLong cut) {
        parts.standing.require(phase == Phase.RUNNING, "it cannot revoke anybody");
        return parts.authority.readmissions(target, cut);
    }

    /** See {@code Authority#withdraw}. */
    public int withdrawInvite(String name, Moment at) {
        clock.set(at);
        parts.standing.require(phase == Phase.RUNNING, "it cannot withdraw an invite");
        return parts.authority.withdraw(name);
    }

    /** See {@code RulesWriter#sign}. */
    public void signRules(String text, long trialMillis, Moment at) {
        clock.set(at);
        parts.standing.require(phase == Phase.RUNNING, "it cannot sign access rules");
        parts.rulesWriter.sign(text, trialMillis, false);
    }

    /** Like {@link #signRules}, but never the network's rules. */
    public void signOwnRules(String text, long trialMillis, Moment at) {
        clock.set(at);
        parts.standing.require(phase == Phase.RUNNING, "it cannot sign access rules");
        parts.rulesWriter.sign(text, trialMillis, true);
    }

    /** For one decision, which checks this node's role itself. */
    public OwnerDecisions asOwner(Moment at) {
        clock.set(at);
        parts.standing.require(phase == Phase.RUNNING, "it cannot decide anything");
        return parts.ownerDecisions;
    }

    /** For one statement. */
    public FactWriter facts(Moment at) {
        clock.set(at);
        parts.standing.require(phase == Phase.RUNNING, "it cannot state anything");
        return new FactWriter(self, ledger, intake);
    }

    /** See {@link Governance#recover}. */
    public View recover(RecoveryPhrase phrase, List<Governance.Loss> losses, boolean dryRun, Moment at) {
        clock.set(at);
        if (!isExpelled) {
            parts.standing.require(phase == Phase.RUNNING, "it cannot recover the network");
        }
        RecoveryPlan plan = new RecoveryPlan(ledger, crypto, phrase, self, losses, at.wallMillis());
        if (dryRun) {
            return plan.outcome();
        }
        Map<Entry, Verdict> refused = intake.takeFound(plan.entries());
        if (!refused.isEmpty()) {
            throw new IllegalStateException("a recovery that was tried is refused: " + refused);
        }
        return ledger.view();
    }

    /** Leaves permanently; {@link Phase#GONE} is reached a moment later. */
    public void leave(Moment at) {
        clock.set(at);
        parts.standing.requireRunning(phase == Phase.RUNNING);
        phase = Phase.LEAVING;
        intake.publish(new Left());
        detector.stop();
        parts.leaveAnnouncement.begin(clock.millis(), LeaveAnnouncement.LEAVE_MILLIS);
    }

    /** Publishes the leave again, so that this run's session is newer than the previous run's. */
    private void sayThatItHadLeft() {
        phase = Phase.LEAVING;
        parts.sealed.startSession(ownHead() + 1);
        intake.publish(new Left());
        detector.stop();
        parts.leaveAnnouncement.begin(clock.millis(), LeaveAnnouncement.LEFT_BEFORE_MILLIS);
    }

    /** When {@link #wake} has something to do; {@link Long#MAX_VALUE} when never. Monotonic milliseconds. */
    public long nextWakeMillis() {
        long next = parts.nextWakeMillis(phase == Phase.RUNNING);
        return phase == Phase.RECOVERING && startup != null ? Math.min(next, startup.nextWakeMillis()) : next;
    }

    /** Does what is due. */
    public void wake(Moment at) {
        clock.set(at);
        long millis = at.millis();
        EveryPart.run(
                phase == Phase.RECOVERING ? this::recoverOwnFeed : () -> {},
                () -> parts.wake(millis, phase == Phase.RUNNING),
                () -> detector.wake(millis, at.wallMillis()),
                () -> gossip.wake(millis),
                () -> parts.leaveAnnouncement.wake(millis));
        if (phase == Phase.LEAVING && parts.leaveAnnouncement.isOver()) {
            gossip.stop();
            parts.joining.stop();
            parts.recoverySpread.stop();
            phase = Phase.GONE;
        }
    }

    /** The host of a probe's target replied that nothing is listening on the port. */
    public void refused(NodeId target, long probeId, Moment at) {
        clock.set(at);
        outbox.count("probes.refused");
        detector.refused(target, probeId, at.millis());
    }

    /** A datagram came in. */
    public void receive(byte[] datagram, InetSocketAddress from, Moment at) {
        clock.set(at);
        outbox.count("datagrams.received");
        outbox.count("bytes.received", datagram.length);
        if (phase != Phase.IDLE && phase != Phase.GONE) {
            parts.inbox.receive(datagram, from);
        } else if (isExpelled) {
            parts.inbox.receiveExpelled(datagram, from);
        }
    }

    private void recoverOwnFeed() {
        Startup current = startup;
        if (current == null) {
            return;
        }
        long millis = clock.millis();
        if (current.isDone(ledger.feeds().headSequence(self), millis)) {
            begin();
        } else if (current.shouldAsk(millis)) {
            peersToAsk().forEach(peer -> parts.transmitter.introduceNow(peer, millis));
        }
    }

    private void begin() {
        startup = null;
        if (standing() == Standing.LEFT) {
            sayThatItHadLeft();
            return;
        }
        phase = Phase.RUNNING;
        parts.sealed.startSession(ledger.feeds().headSequence(self) + 1);
        EveryPart.run(
                parts.announcer::announce,
                parts.activeRole.isPassive() ? () -> {} : () -> detector.start(clock.millis(), clock.wallMillis()),
                parts::begin,
                this::govern);
        outbox.log("node.started", "node", self.shortText(), "incarnation", ownHead());
    }

    private void govern() {
        parts.recoverySpread.running(clock.millis());
        parts.sweeper.ledgerChanged();
        if (parts.members.isSynced()) {
            parts.ownerDecisions.carryOutTerms();
        }
    }

    private List<NodeId> peersToAsk() {
        return parts.members.somePeers(parts.contacts.keySet(), Startup.MAX_ASKED, random);
    }

    /** Logs that this node has been expelled, and stops sending. */
    private void expel() {
        if (phase == Phase.GONE) {
            return;
        }
        parts.recoverySpread.expelled(clock.millis(), phase == Phase.IDLE);
        isExpelled = true;
        phase = Phase.GONE;
        detector.stop();
        gossip.stop();
        parts.end();
        outbox.viewChanged();
        parts.expulsion.warn(outbox);
    }

    /** Reacts to new entries. */
    private final class News implements EntryIntake.Listener {
        @Override
        public void changed(List<NodeId> about) {
            parts.ledgerChanged();
            parts.expulsion.recheck();
            if (parts.expulsion.isExpelled()) {
                expel();
                return;
            }
            if (isExpelled) {
                isExpelled = false;
                outbox.log("node.restored", "node", self.shortText());
                resume();
                return;
            }
            about.forEach(node -> detector.review(node, clock.millis()));
            if (phase == Phase.RUNNING && standing() == Standing.LEFT) {
                // A clone has left, or this machine did before it was restored from an old copy.
                sayThatItHadLeft();
            } else if (phase == Phase.RUNNING) {
                parts.announcer.refuteIfAccused();
                if (detector.isStrained(clock.millis())) {
                    gossip.stopInsisting();
                }
                govern();
            }
            if (phase == Phase.RUNNING || phase == Phase.LEAVING) {
                gossip.soon(clock.millis());
            }
        }

        @Override
        public void ownEntryFromOutside(Entry entry, Verdict verdict) {
            if (phase == Phase.RECOVERING && startup != null && verdict.isEarly() && entry.hasValidSignature(crypto)) {
                if (verdict == Verdict.DETACHED) {
                    startup.contradicted();
                }
                startup.proven(entry.sequence(), clock.millis());
            } else if (phase == Phase.RUNNING && entry.hasValidSignature(crypto)) {
                parts.ownFeed.cameFromOutside(clock.wallMillis());
                // The machine was cloned or rolled back. Peers may know the other run's session, so start a newer one.
                cloneWarning.shownBy(entry, verdict);
                parts.sealed.startSession(Math.max(ownHead(), entry.sequence()) + 1);
                parts.announcer.contradicted();
            }
        }

        @Override
        public void revokedBy(Entry entry) {
            parts.expulsion.told(entry);
            expel();
        }
    }

    private long ownHead() {
        return ledger.feeds().headSequence(self);
    }

    /** Handles members' responses to this node's introductions. */
    private final class Entrance implements Inbox.Answers {
        @Override
        public void isEqual() {
            gossip.peerIsEqual();
        }

        @Override
        public void holdsAllOf(NodeId sender) {
            NodeCore.this.holdsAllOf(sender);
        }

        @Override
        public void introduced(NodeId sender, InetSocketAddress from, Introduced introduced) {
            if (startup != null && phase == Phase.RECOVERING) {
                startup.told(sender, introduced.headSequence(), clock.millis());
                recoverOwnFeed();
            }
            parts.transmitter.isWelcome(clock.millis());
            if (phase == Phase.RUNNING && introduced.digest() != ledger.digest() && parts.joining.asksAtOnce()) {
                parts.dialogue.startJoined(sender, from, introduced.digest());
            } else {
                parts.dialogue.compare(sender, from, introduced.digest());
            }
        }

        @Override
        public void refused(NodeId sender, Refused refused) {
            if (refused.reason().equals(Verdict.UNKNOWN_INVITER.word())) {
                parts.transmitter.introduceWithVouchers(sender, clock.millis());
            } else if (phase != Phase.GONE) {
                parts.joining.refused(sender, refused.reason());
            }
        }
    }
}
