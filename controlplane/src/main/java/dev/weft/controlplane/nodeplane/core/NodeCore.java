package dev.weft.controlplane.nodeplane.core;

import dev.weft.controlplane.DataPath;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Governance;
import dev.weft.controlplane.InviteRequest;
import dev.weft.controlplane.LocalFacts;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.Snapshot.Standing;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.View;
import dev.weft.controlplane.detector.FailureDetector;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.IdentityKeys;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.invite.Contact;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.Verdict;
import dev.weft.controlplane.ledger.event.Event.Left;
import dev.weft.controlplane.ledger.plan.DeparturePlan;
import dev.weft.controlplane.ledger.plan.Plan;
import dev.weft.controlplane.ledger.plan.Planner;
import dev.weft.controlplane.ledger.plan.Rehearsal;
import dev.weft.controlplane.ledger.plan.ReviewPlan;
import dev.weft.controlplane.nodeplane.admission.Announcer;
import dev.weft.controlplane.nodeplane.admission.Calling;
import dev.weft.controlplane.nodeplane.admission.Caretaker;
import dev.weft.controlplane.nodeplane.admission.Credentials;
import dev.weft.controlplane.nodeplane.admission.Expulsion;
import dev.weft.controlplane.nodeplane.admission.IntroductionHandler;
import dev.weft.controlplane.nodeplane.admission.Inviter;
import dev.weft.controlplane.nodeplane.admission.Joining;
import dev.weft.controlplane.nodeplane.admission.LeaveAnnouncement;
import dev.weft.controlplane.nodeplane.admission.MissedMembers;
import dev.weft.controlplane.nodeplane.admission.OwnStanding;
import dev.weft.controlplane.nodeplane.admission.RecoverySpread;
import dev.weft.controlplane.nodeplane.admission.SuccessorSearch;
import dev.weft.controlplane.nodeplane.admission.Sweeper;
import dev.weft.controlplane.nodeplane.delivery.ActiveRole;
import dev.weft.controlplane.nodeplane.delivery.AddressBook;
import dev.weft.controlplane.nodeplane.delivery.GossipQueue;
import dev.weft.controlplane.nodeplane.delivery.LanSearch;
import dev.weft.controlplane.nodeplane.delivery.LedgerMembership;
import dev.weft.controlplane.nodeplane.delivery.PeerDirectory;
import dev.weft.controlplane.nodeplane.delivery.SourceWatch;
import dev.weft.controlplane.nodeplane.delivery.Transmitter;
import dev.weft.controlplane.nodeplane.delivery.TunnelPaths;
import dev.weft.controlplane.nodeplane.delivery.UnsentEntries;
import dev.weft.controlplane.nodeplane.reach.DirectCalls;
import dev.weft.controlplane.nodeplane.reach.Firewalls;
import dev.weft.controlplane.nodeplane.reach.GuestSurvey;
import dev.weft.controlplane.nodeplane.reach.ObservedEndpoints;
import dev.weft.controlplane.nodeplane.reach.Reachability;
import dev.weft.controlplane.nodeplane.reach.RelayChoice;
import dev.weft.controlplane.nodeplane.reach.Sightings;
import dev.weft.controlplane.nodeplane.reach.TunnelProbes;
import dev.weft.controlplane.nodeplane.reach.TunnelSurvey;
import dev.weft.controlplane.nodeplane.replication.ClockAheadDetector;
import dev.weft.controlplane.nodeplane.replication.CloneEcho;
import dev.weft.controlplane.nodeplane.replication.CloneWarning;
import dev.weft.controlplane.nodeplane.replication.EntryIntake;
import dev.weft.controlplane.nodeplane.replication.GossipRounds;
import dev.weft.controlplane.nodeplane.replication.OwnFeed;
import dev.weft.controlplane.nodeplane.replication.Pull;
import dev.weft.controlplane.nodeplane.replication.Retention;
import dev.weft.controlplane.nodeplane.replication.Startup;
import dev.weft.controlplane.nodeplane.replication.SyncDialogue;
import dev.weft.controlplane.nodeplane.replication.SyncEngine;
import dev.weft.controlplane.nodeplane.replication.TimeRequests;
import dev.weft.controlplane.nodeplane.step.CoreClock;
import dev.weft.controlplane.nodeplane.step.CoreConfig;
import dev.weft.controlplane.nodeplane.step.EveryPart;
import dev.weft.controlplane.nodeplane.step.Outbox;
import dev.weft.controlplane.nodeplane.step.Step;
import dev.weft.controlplane.nodeplane.wire.Beacons;
import dev.weft.controlplane.nodeplane.wire.Message;
import dev.weft.controlplane.nodeplane.wire.Message.Introduced;
import dev.weft.controlplane.nodeplane.wire.Message.Refused;
import dev.weft.controlplane.nodeplane.wire.Packet;
import dev.weft.controlplane.nodeplane.wire.SealedDatagrams;
import dev.weft.controlplane.time.AgeClock;
import dev.weft.controlplane.time.Moment;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
 *
 * <p>A running node recovers once more if its {@link OwnFeedCheck} finds out late that its disk is an old copy.
 */
public final class NodeCore {
    private final CoreConfig config;
    private final Crypto crypto;
    private final IdentityKeys keys;
    private final RandomGenerator random;
    private final Ledger ledger;
    private final NodeId self;
    private final Map<NodeId, Contact> contacts;
    private final CoreClock clock = new CoreClock();
    private final Outbox outbox = new Outbox(clock);
    private final GossipQueue news = new GossipQueue();
    private final LedgerMembership members;
    private final ActiveRole activeRole;
    private final SealedDatagrams sealed;
    private final SessionRenewal renewal;
    private final Transmitter transmitter;
    private final SyncDialogue dialogue;
    private final EntryIntake intake;
    private final Inbox inbox;
    private final Inviter inviter;
    private final Caretaker caretaker;
    private final Sweeper sweeper;
    private final RecoverySpread recoverySpread;
    private final GossipRounds gossip;
    private final OwnFeed ownFeed;
    private final OwnFeedCheck feedCheck;
    private final Announcer announcer;
    private final AnnouncedKey announcedKey = new AnnouncedKey();
    private final Expulsion expulsion;
    private final OwnStanding standing;
    private final Joining joining;
    private final Retention retention;
    private final ClockAheadDetector ownTimes;
    private final TimeRequests timeRequests;
    private final LeaveAnnouncement leaveAnnouncement;
    private final FailureDetector detector;
    private final Reachability reachability;
    private final CloneWarning cloneWarning;
    private final CloneEcho cloneEcho;
    private final LanSearch lan;
    private final Calling calling;
    private final Credentials credentials;
    private final MissedMembers missed;
    private final SuccessorSearch successors;
    private final SourceWatch sources = new SourceWatch();
    private Phase phase = Phase.IDLE;

    private boolean isExpelled;
    private List<Endpoint> ownEndpoints = List.of();
    private @Nullable DataPath path;
    private Consumer<Entry> verifier = entry -> {};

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
        this.keys = keys;
        this.random = random;
        this.self = NodeId.of(crypto.signingPublicKey(keys.signing()));
        this.contacts = contacts.stream()
                .filter(contact -> !contact.node().equals(self))
                .collect(Collectors.toMap(Contact::node, contact -> contact, (a, b) -> a, TreeMap::new));
        this.missed = new MissedMembers(clock, crypto, ledger);
        PeerDirectory directory = new PeerDirectory(ledger, this.contacts, missed::controlKeyOf);
        this.members = new LedgerMembership(ledger, self);
        this.activeRole = new ActiveRole(clock, members);
        // A snapshot restores the random source too, unless the kernel reseeds it. The time then still differs.
        RandomGenerator salts = () -> random.nextLong() ^ clock.wallMillis();
        this.sealed = new SealedDatagrams(crypto, ledger.network(), self, keys.control(), salts);
        this.sealed.readsShort();
        TunnelPaths tunnels = new TunnelPaths(ledger);
        AddressBook addresses = new AddressBook(directory::endpointsOf, tunnels);
        SyncEngine sync = new SyncEngine(config, ledger.feeds());
        this.ownFeed = new OwnFeed(crypto, keys, ledger);
        this.transmitter =
                new Transmitter(self, config, ledger, members, sealed, addresses, directory, news, outbox, random);
        this.feedCheck =
                new OwnFeedCheck(clock, config.recoveryMillis(), ledger, transmitter, news, outbox, this::peersToAsk);
        this.renewal = new SessionRenewal(clock, ledger, sealed, transmitter, outbox, random);
        this.dialogue = new SyncDialogue(
                self,
                config,
                clock,
                activeRole::beginsSync,
                members::isDead,
                sync,
                new Pull(ledger.feeds()),
                transmitter::reply,
                outbox);
        this.intake = new EntryIntake(clock, ledger, ownFeed, news, dialogue, outbox, new News());
        this.expulsion = new Expulsion(self, ledger);
        this.standing = new OwnStanding(self, ledger, members, expulsion);
        this.joining =
                new Joining(clock, config, activeRole, ledger, members, this.contacts.keySet(), transmitter, outbox);
        this.retention = new Retention(self, clock, config.retention(), ledger, intake);
        this.ownTimes = new ClockAheadDetector(clock, ledger, ownFeed, intake, outbox);
        this.timeRequests = new TimeRequests(clock, ledger, members, transmitter);
        this.gossip = new GossipRounds(config, activeRole, ledger, members, news, transmitter, random);
        this.announcer = new Announcer(self, clock, ledger, ownFeed, intake, gossip, outbox, this::slowness);
        this.inviter = new Inviter(self, clock, crypto, keys, ledger, members, intake, announcer, random);
        this.caretaker = new Caretaker(clock, ledger, intake);
        this.sweeper = new Sweeper(self, clock, config, activeRole, ledger, members, intake, outbox);
        this.recoverySpread = new RecoverySpread(self, ledger, transmitter, random);
        this.leaveAnnouncement =
                new LeaveAnnouncement(self, ledger, members, this.contacts.keySet(), gossip, transmitter, random);
        this.detector = new FailureDetector(
                self,
                config.detector(),
                members,
                new ProbeActions(self, clock, ledger, transmitter, intake, gossip, outbox, random),
                random);
        TunnelProbes probes = new TunnelProbes(ledger, tunnels, activeRole, transmitter, detector::patience, random);
        RelayChoice relays = new RelayChoice(self, ledger, members, tunnels, transmitter);
        this.reachability = new Reachability(
                clock,
                addresses,
                tunnels,
                new Sightings(clock, ledger, members, addresses, tunnels, transmitter),
                new ObservedEndpoints(clock, tunnels, members::isPresent),
                relays,
                probes,
                new Firewalls(self, activeRole, ledger, tunnels, probes, transmitter),
                new DirectCalls(ledger, tunnels, probes, transmitter, random),
                new TunnelSurvey(members, tunnels, relays, transmitter),
                new GuestSurvey(self, ledger, transmitter),
                outbox);
        this.credentials = new Credentials(clock, directory, members, transmitter);
        this.calling = new Calling(clock, crypto, keys.signing(), directory, credentials, outbox);
        this.successors = new SuccessorSearch(clock, directory, members, activeRole, calling);
        this.inbox = new Inbox(
                clock,
                ledger,
                sealed,
                renewal,
                directory,
                transmitter,
                reachability,
                intake,
                new IntroductionHandler(
                        self, clock, ledger, sealed, intake, sync, transmitter, reachability, missed, outbox),
                calling,
                dialogue,
                detector,
                new IntroductionAnswers(),
                outbox,
                random);
        this.cloneWarning = new CloneWarning(clock, outbox);
        this.cloneEcho = new CloneEcho(clock, ownFeed, intake, announcer::announce);
        Beacons beacons = new Beacons(crypto, ledger.network(), sealed, directory::controlKeyOf, salts);
        this.lan = new LanSearch(self, clock, directory, members, activeRole, beacons, outbox, random);
        unsent().holdAfter(ledger.feeds().heldSequence(self));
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
        return ShownView.of(ledger.reviews().applyTo(ledger.view()), detector::isShownDead);
    }

    /** Whether a datagram has just come from the member. */
    public boolean isHeard(NodeId member) {
        return transmitter.isHeard(member, clock.millis());
    }

    /** How many members {@link #shownView} has as dead, without the cost of building it. */
    public long shownDead() {
        return members.dead().stream().filter(detector::isShownDead).count();
    }

    public Ledger ledger() {
        return ledger;
    }

    public UnsentEntries unsent() {
        return transmitter.unsent();
    }

    public AgeClock age() {
        return clock.age();
    }

    public Phase phase() {
        return phase;
    }

    public Standing standing() {
        return standing.now();
    }

    public boolean isPulling() {
        return dialogue.isPulling();
    }

    /** See {@link EntryIntake.Listener#isCatchingUp}. Nothing is worth deriving from such a ledger. */
    public boolean isCatchingUp() {
        return dialogue.isPulling() && !members.isSynced();
    }

    /** @param verifier gets the entries of a first sync before their turn, for {@link Entry#verifyAhead} */
    public void verifyAheadWith(Consumer<Entry> verifier) {
        this.verifier = verifier;
    }

    /** A status note for the user; empty when all is well. */
    public String note() {
        return expulsion.isExpelled() ? expulsion.text() : joining.note();
    }

    public SortedMap<String, Long> counters() {
        return outbox.counters();
    }

    /** Returns the effects accumulated since the last call. */
    public Step takeStep() {
        inbox.stepTaken();
        return outbox.take();
    }

    /**
     * Tells the time before a command that goes directly to a part, so that it sends nothing in an outdated session.
     */
    public void setTime(Moment at) {
        renewal.setTime(at, this::nextWakeMillis);
    }

    /** Starts the protocol. */
    public void start(LocalFacts localFacts, Moment at) {
        setTime(at);
        setFacts(localFacts);
        ledger.feeds().entries().forEach(entry -> ownFeed.witness(entry, at.wallMillis()));
        if (!members.isSynced()) {
            // A newcomer's first sync ends only when a member holds its entries.
            unsent().release();
        }
        resume();
    }

    /**
     * Starts the core that takes this one's place when an entry that it has signed cannot be stored. As after a crash,
     * that entry is gone, and nobody has seen it.
     *
     * @param stored what the store holds
     */
    public NodeCore successor(Ledger stored, String storeFailure, Moment at) {
        NodeCore next = new NodeCore(config, crypto, keys, stored, List.copyOf(contacts.values()), random);
        next.counters().putAll(counters());
        next.verifyAheadWith(verifier);
        next.age().resume(age().note());
        if (unsent().isHolding()) {
            next.unsent().holdAfter(unsent().after());
        } else {
            next.unsent().release();
        }
        next.setStoreFailure(storeFailure, at);
        next.setPassive(activeRole.isPassive(), at);
        if (!members.isSynced()) {
            next.awaitFirstSync();
        }
        next.start(announcedKey.given().orElseThrow(), at);
        next.lan.follow(lan);
        next.reachability().survey().follow(reachability().survey());
        next.reachability().guests().follow(reachability().guests());
        if (path != null) {
            next.see(path, at);
        }
        next.outbox.viewChanged();
        return next;
    }

    /**
     * While nothing can be stored, the node goes on hearing and answering, but signs nothing. So it cannot refute a
     * suspicion either.
     *
     * @param failure empty once all that the node holds is stored again
     */
    public void setStoreFailure(String failure, Moment at) {
        setTime(at);
        boolean ends = failure.isEmpty() && !intake.canStore();
        intake.setStoreFailure(failure);
        if (ends && phase == Phase.RUNNING) {
            announcer.announce();
            govern();
        }
    }

    private void resume() {
        if (standing() == Standing.REVOKED) {
            expel();
            return;
        }
        if (standing() == Standing.LEFT) {
            republishLeave();
            return;
        }
        phase = Phase.RECOVERING;
        if (!feedCheck.begin()) {
            feedCheck.release();
            retention.feedConfirmed();
            begin();
        } else {
            wake(new Moment(clock.millis(), clock.wallMillis()));
        }
    }

    /**
     * Switches between only responding and also initiating requests: see {@code ActiveRole}. A node that becomes active
     * makes no accusations at first, as after a start.
     */
    public void setPassive(boolean passive, Moment at) {
        setTime(at);
        if (passive == activeRole.isPassive()) {
            return;
        }
        activeRole.setPassive(passive);
        if (phase != Phase.RUNNING) {
            return;
        }
        if (passive) {
            detector.stop();
            gossip.pause();
        } else {
            detector.start(clock.millis(), clock.wallMillis());
            gossip.soon(clock.millis());
            joining.start();
        }
        outbox.viewChanged();
        outbox.log("node.initiative", "passive", passive);
    }

    /** See {@link EntryIntake#takeFound}. */
    public Map<Entry, Verdict> takeFound(List<Entry> entries, Moment at) {
        setTime(at);
        return phase == Phase.IDLE || phase == Phase.GONE ? Map.of() : intake.takeFound(entries);
    }

    /** See {@code LedgerMembership#awaitFirstSync}; call it before the start. */
    public void awaitFirstSync() {
        members.awaitFirstSync();
    }

    /** See {@code LedgerMembership#holdsAllOf}. */
    public void holdsAllOf(@Nullable NodeId source) {
        if (source != null || !unsent().isHolding()) {
            retention.feedConfirmed();
        }
        if (caretaker.caughtUp() && phase == Phase.RUNNING && members.isSynced()) {
            caretaker.ledgerChanged();
        }
        if (members.holdsAllOf(source)) {
            intake.reportIfDue();
            outbox.flush();
            outbox.viewChanged();
            if (phase == Phase.RUNNING) {
                caretaker.ledgerChanged();
            }
        }
    }

    /** A coordinator holds the same entries. Unlike a members file, it has followed this node's earlier runs. */
    public void agreesWithCoordinator() {
        if (unsent().isHolding() && (phase == Phase.RECOVERING || phase == Phase.RUNNING)) {
            retention.feedConfirmed();
            feedCheck.round().ifPresent(round -> round.answered(clock.millis()));
        }
        holdsAllOf(null);
    }

    /** Announces changed facts. */
    public void announce(LocalFacts localFacts, Moment at) {
        setTime(at);
        PublicKey32 key = localFacts.wireguardKey();
        if (announcedKey
                        .given()
                        .filter(before -> !before.wireguardKey().equals(key))
                        .isPresent()
                && ledger.record(self)
                        .filter(own -> !key.equals(own.wireguardKey()))
                        .isPresent()) {
            // Other facts can wait, but the caller uses a new key at once.
            intake.requireStore();
        }
        setFacts(localFacts);
        if (phase == Phase.RUNNING) {
            announcer.announceIfChanged();
        }
    }

    private void setFacts(LocalFacts facts) {
        announcedKey.give(facts);
        followOwnKey();
        reachability.announces(facts);
        lan.announces(facts);
        if (!facts.controlEndpoints().equals(ownEndpoints)) {
            ownEndpoints = facts.controlEndpoints();
            detector.moved(clock.millis());
        }
    }

    private void followOwnKey() {
        announcedKey.facts(ledger.record(self).map(own -> own.wireguardKey())).ifPresent(announcer::setFacts);
    }

    /** Replaces the contacts, and introduces this node at once wherever one of them is new. */
    public void setContacts(List<Contact> now, Moment at) {
        setTime(at);
        Map<NodeId, Contact> before = new TreeMap<>(contacts);
        contacts.clear();
        now.stream()
                .filter(contact -> !contact.node().equals(self))
                .forEach(contact -> contacts.putIfAbsent(contact.node(), contact));
        if (phase != Phase.RUNNING || activeRole.isPassive()) {
            return;
        }
        if (before.isEmpty()) {
            joining.start();
        }
        contacts.values().stream()
                .filter(contact -> !contact.equals(before.get(contact.node())))
                .forEach(contact -> transmitter.introduceAt(
                        contact.node(),
                        contact.endpoints().stream()
                                .map(Endpoint::toSocketAddress)
                                .toList()));
    }

    /** Introduces this node to a member or a contact at these endpoints, and pings it there. */
    public void call(NodeId member, List<Endpoint> candidates, Moment at) {
        setTime(at);
        if (phase == Phase.RUNNING && ledger.overruledBy(member).isEmpty()) {
            List<InetSocketAddress> to =
                    candidates.stream().map(Endpoint::toSocketAddress).toList();
            transmitter.introduceAt(member, to);
            Packet ping = Packet.of(new Message.Ping(random.nextLong() >>> 1, ledger.digest()), List.of());
            to.forEach(address -> transmitter.reply(member, address, ping));
        }
    }

    /** Asks whoever of this network is at these endpoints to introduce itself. */
    public void callAt(List<Endpoint> endpoints, Moment at) {
        setTime(at);
        if (phase == Phase.RUNNING) {
            endpoints.forEach(calling::call);
        }
    }

    public SuccessorSearch successors() {
        return successors;
    }

    /** See {@link Reachability#see}. */
    public void see(DataPath path, Moment at) {
        setTime(at);
        this.path = path;
        reachability.see(path);
    }

    public LanSearch lan() {
        return lan;
    }

    public SourceWatch sources() {
        return sources;
    }

    public Reachability reachability() {
        return reachability;
    }

    /** Issues an invite and returns its token's text. */
    public String invite(InviteRequest request, Moment at) {
        setTime(at);
        standing.require(phase == Phase.RUNNING, "it cannot invite");
        return inviter.issue(request).toText();
    }

    /**
     * Issues an invite for one machine that becomes an owner, replaces a member, or both, and returns its token's text.
     *
     * @param vacating the plan of the {@link TrustChange.Replace}, if there is one
     */
    public String invite(Duration validity, Role role, @Nullable NodeId replaced, Plan vacating, Moment at) {
        setTime(at);
        standing.require(phase == Phase.RUNNING, "it cannot invite");
        return inviter.issue(validity, role, replaced, vacating).toText();
    }

    /** Plans on the ledger itself, which takes long where {@link Planner#replays} says so. */
    public Planner planner(Moment at) {
        standing.require(phase == Phase.RUNNING, "it cannot decide anything");
        return new Planner(ledger, crypto, at.wallMillis());
    }

    /** For planning and previewing these changes on another thread. */
    public Rehearsal rehearsal(List<TrustChange> changes, Moment at) {
        requireStanding(changes);
        return new Rehearsal(ledger, crypto, at.wallMillis());
    }

    /** Any running node may leave, and an expelled one may recover the network. */
    private void requireStanding(List<TrustChange> changes) {
        if (changes.stream().allMatch(TrustChange.Leave.class::isInstance)) {
            standing.requireRunning(phase == Phase.RUNNING);
        } else if (!(isExpelled && changes.stream().allMatch(TrustChange.Recover.class::isInstance))) {
            standing.require(phase == Phase.RUNNING, "it cannot decide anything");
        }
    }

    /** What this node signs without being asked, and plans on another thread; see {@link Planner#replays}. */
    public List<TrustChange> dueChanges() {
        return phase == Phase.RUNNING && standing() == Snapshot.Standing.MEMBER && intake.canStore()
                ? Stream.concat(DeparturePlan.due(ledger).stream(), new ReviewPlan(ledger).removals().stream())
                        .toList()
                : List.of();
    }

    /** Plans a change other than a leave, and signs it. */
    public Plan sign(TrustChange change, Moment at) {
        requireStanding(List.of(change));
        Plan plan = new Planner(ledger, crypto, at.wallMillis()).plan(change);
        commit(plan, at);
        return plan;
    }

    /** Signs a plan. Entries that have arrived since it was made are like those that are still on their way. */
    public void commit(Plan plan, Moment at) {
        setTime(at);
        if (!isExpelled || !plan.events().isEmpty()) {
            standing.require(phase == Phase.RUNNING, "it cannot decide anything");
        }
        intake.commit(plan);
    }

    /** The number of this node's newest entry. */
    public long lastEntry() {
        return ledger.feeds().headSequence(ledger.self());
    }

    /** Leaves permanently; {@link Phase#GONE} is reached a moment later. */
    public void leave(Moment at) {
        setTime(at);
        standing.requireRunning(phase == Phase.RUNNING);
        intake.requireStore();
        Plan plan = new Planner(ledger, crypto, at.wallMillis()).plan(new TrustChange.Leave());
        phase = Phase.LEAVING;
        plan.events().forEach(intake::publish);
        detector.stop();
        leaveAnnouncement.begin(clock.millis(), LeaveAnnouncement.LEAVE_MILLIS);
        if (ledger.record(self).filter(own -> own.terms().isEphemeral()).isEmpty()) {
            leaveAnnouncement.awaitConfirmations(clock.millis());
        }
    }

    /** See {@link Governance#awareOfLeave}. */
    public Set<NodeId> awareOfLeave() {
        return leaveAnnouncement.aware();
    }

    /** Publishes the leave again, so that this run's session is newer than the previous run's. */
    private void republishLeave() {
        phase = Phase.LEAVING;
        sealed.startSession(ownHead() + 1);
        if (intake.canStore()) {
            intake.publish(new Left());
        }
        detector.stop();
        leaveAnnouncement.begin(clock.millis(), LeaveAnnouncement.LEFT_BEFORE_MILLIS);
    }

    /** When {@link #wake} has something to do; {@link Long#MAX_VALUE} when never. Monotonic milliseconds. */
    public long nextWakeMillis() {
        return earliest(
                feedCheck.nextWakeMillis(),
                gossip.nextWakeMillis(),
                recoverySpread.nextWakeMillis(),
                joining.nextWakeMillis(),
                leaveAnnouncement.nextWakeMillis(),
                inbox.nextWakeMillis(),
                detector.nextWakeMillis(),
                reachability.nextWakeMillis(),
                phase == Phase.RUNNING ? nextWorkMillis() : Long.MAX_VALUE);
    }

    /** When {@link #work} has something to do. */
    private long nextWorkMillis() {
        return earliest(
                renewal.nextWakeMillis(),
                announcer.nextWakeMillis(),
                cloneEcho.nextWakeMillis(),
                lan.nextWakeMillis(),
                successors.nextWakeMillis(),
                intake.canStore()
                        ? earliest(
                                unsent().isHolding() ? Long.MAX_VALUE : sweeper.nextWakeMillis(),
                                retention.nextWakeMillis(),
                                ownTimes.nextWakeMillis())
                        : Long.MAX_VALUE);
    }

    private static long earliest(long... times) {
        long earliest = Long.MAX_VALUE;
        for (long time : times) {
            earliest = Math.min(earliest, time);
        }
        return earliest;
    }

    /** Does what is due. */
    public void wake(Moment at) {
        setTime(at);
        long millis = at.millis();
        EveryPart.run(
                this::checkOwnFeed,
                () -> joining.wake(millis),
                () -> recoverySpread.wake(millis),
                () -> inbox.wake(millis),
                () -> reachability.wake(millis),
                () -> work(millis),
                () -> detector.wake(millis, at.wallMillis()),
                () -> gossip.wake(millis),
                () -> leaveAnnouncement.wake(millis));
        if (phase == Phase.LEAVING && leaveAnnouncement.isOver()) {
            gossip.stop();
            joining.stop();
            recoverySpread.stop();
            phase = Phase.GONE;
        }
    }

    /** What only a running node does, because it writes entries or begins sessions. */
    private void work(long now) {
        if (phase == Phase.RUNNING) {
            EveryPart.run(
                    () -> renewal.wake(now),
                    () -> announcer.wake(now),
                    () -> cloneEcho.wake(now),
                    () -> lan.wake(now),
                    () -> successors.wake(now),
                    () -> keepLedger(now));
        }
    }

    private void keepLedger(long now) {
        if (intake.canStore()) {
            EveryPart.run(
                    () -> retention.wake(now),
                    () -> ownTimes.wake(now),
                    () -> timeRequests.wake(now),
                    unsent().isHolding() ? () -> {} : () -> sweeper.wake(now));
        }
    }

    /** The host of a probe's target replied that nothing is listening on the port. */
    public void refused(NodeId target, long probeId, Moment at) {
        setTime(at);
        outbox.count("probes.refused");
        detector.refused(target, probeId, at.millis());
    }

    /** A datagram came in. */
    public void receive(byte[] datagram, InetSocketAddress from, Moment at) {
        setTime(at);
        outbox.count("datagrams.received");
        outbox.count("bytes.received", datagram.length);
        if (Beacons.isBeacon(datagram) || Beacons.isAnswer(datagram)) {
            if (phase == Phase.RUNNING) {
                lan.receive(datagram, from);
            }
        } else if (phase != Phase.IDLE && phase != Phase.GONE) {
            inbox.receive(datagram, from);
        } else if (isExpelled) {
            inbox.receiveExpelled(datagram, from);
        }
    }

    private void checkOwnFeed() {
        if (!feedCheck.advance()) {
            return;
        }
        if (phase == Phase.RECOVERING) {
            begin();
        } else if (phase == Phase.RUNNING) {
            gossip.soon(clock.millis());
        }
    }

    private void begin() {
        if (standing() == Standing.LEFT) {
            republishLeave();
            return;
        }
        phase = Phase.RUNNING;
        sealed.startSession(ledger.feeds().headSequence(self) + 1);
        EveryPart.run(
                intake.canStore() ? announcer::announce : () -> {},
                activeRole.isPassive() ? () -> {} : () -> detector.start(clock.millis(), clock.wallMillis()),
                this::startWork,
                this::govern,
                intake.canStore() ? this::restate : () -> {});
        outbox.log("node.started", "node", self.shortText(), "incarnation", ownHead());
    }

    private void restate() {
        feedCheck
                .takeRestatements()
                .forEach(fact -> intake.commit(new Planner(ledger, crypto, clock.wallMillis()).plan(fact)));
    }

    private void startWork() {
        joining.start();
        retention.start();
        ownTimes.start();
        timeRequests.start();
        reachability.start();
    }

    private void govern() {
        recoverySpread.running(clock.millis());
        sweeper.ledgerChanged();
        if (!isCatchingUp()) {
            successors.ledgerChanged();
        }
        if (activeRole.isPassive()) {
            // It compares its ledger with no member's, so it would wait for ever.
            caretaker.caughtUp();
        }
        if (members.isSynced()) {
            caretaker.ledgerChanged();
        }
    }

    private List<NodeId> peersToAsk() {
        return members.somePeers(contacts.keySet(), Startup.MAX_ASKED, random);
    }

    /** Logs that this node has been expelled, and stops sending. */
    private void expel() {
        if (phase == Phase.GONE) {
            return;
        }
        recoverySpread.expelled(clock.millis(), phase == Phase.IDLE);
        isExpelled = true;
        phase = Phase.GONE;
        detector.stop();
        gossip.stop();
        inbox.stop();
        feedCheck.stop();
        joining.stop();
        retention.stop();
        ownTimes.stop();
        reachability.stop();
        outbox.viewChanged();
        expulsion.warn(outbox);
    }

    /** Reacts to new entries. */
    private final class News implements EntryIntake.Listener {
        @Override
        public void changed(List<NodeId> about) {
            followOwnKey();
            members.changed();
            gossip.membersChanged();
            dialogue.ledgerChanged(members.isSynced() ? news.thrift() : 1);
            reachability.ledgerChanged();
            expulsion.recheck();
            if (expulsion.isExpelled()) {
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
                republishLeave();
            } else if (phase == Phase.RUNNING) {
                announcer.refuteIfAccused();
                if (detector.isStrained(clock.millis())) {
                    gossip.stopRepeating();
                }
                govern();
            }
            if (phase == Phase.RUNNING || phase == Phase.LEAVING) {
                gossip.soon(clock.millis());
            }
        }

        @Override
        public boolean isCatchingUp() {
            return NodeCore.this.isCatchingUp();
        }

        @Override
        public void signed(Entry entry) {
            feedCheck.signed(entry, activeRole.isPassive());
        }

        @Override
        public void ownEntryArrives(Entry entry) {
            if (phase != Phase.GONE
                    && !unsent().isEmpty()
                    && unsent().covers(entry)
                    && !ledger.feeds().holds(entry)
                    && entry.hasValidSignature(crypto)
                    && feedCheck.begin()) {
                phase = Phase.RECOVERING;
                detector.stop();
                gossip.stop();
                feedCheck.drop();
                members.changed();
            }
        }

        @Override
        public void ownEntryFromOutside(Entry entry, Verdict verdict) {
            if (verdict.isTaken() && unsent().covers(entry)) {
                unsent().holdAfter(entry.sequence());
            }
            if (phase == Phase.RECOVERING && verdict.isEarly() && entry.hasValidSignature(crypto)) {
                if (verdict == Verdict.DETACHED) {
                    feedCheck.round().ifPresent(Startup::contradicted);
                    sealed.startSession(Math.max(ownHead(), entry.sequence()) + 1);
                }
                feedCheck.round().ifPresent(round -> round.proven(entry.sequence(), clock.millis()));
            } else if (phase == Phase.RUNNING && entry.hasValidSignature(crypto)) {
                ownFeed.cameFromOutside(clock.wallMillis());
                // The machine was cloned or rolled back. Peers may know the other run's session, so start a newer one.
                cloneWarning.shownBy(entry, verdict);
                sealed.startSession(Math.max(ownHead(), entry.sequence()) + 1);
                announcer.contradicted();
                cloneEcho.heard();
            }
        }

        @Override
        public void revokedBy(Entry entry, List<Entry> appointments) {
            expulsion.report(entry, appointments);
            expel();
        }
    }

    private int slowness() {
        return detector.slowness();
    }

    private long ownHead() {
        return ledger.feeds().headSequence(self);
    }

    /** Handles members' responses to this node's introductions. */
    private final class IntroductionAnswers implements Inbox.Answers {
        @Override
        public boolean areAwaitedFrom(NodeId sender) {
            return contacts.containsKey(sender) && !members.isSynced();
        }

        @Override
        public void heardFrom(NodeId sender, InetSocketAddress from) {
            feedCheck.heardFrom(sender, from);
            lan.heardFrom(sender);
            sources.heardFrom(sender, from);
        }

        @Override
        public void isEqual() {
            retention.feedConfirmed();
        }

        @Override
        public void holdsAllOf(NodeId sender) {
            NodeCore.this.holdsAllOf(sender);
        }

        @Override
        public void willTake(List<Entry> entries) {
            entries.stream().filter(entry -> !ledger.feeds().holds(entry)).forEach(verifier);
        }

        @Override
        public void introduced(NodeId sender, InetSocketAddress from, Introduced introduced) {
            if (phase == Phase.RECOVERING || (phase == Phase.RUNNING && unsent().isHolding())) {
                if (introduced.headSequence() == ownHead()) {
                    retention.feedConfirmed();
                }
                feedCheck.round().ifPresent(round -> round.reported(sender, introduced.headSequence(), clock.millis()));
                checkOwnFeed();
            }
            leaveAnnouncement.reported(sender, introduced.headSequence());
            renewal.introduced(sender);

            if (phase == Phase.RUNNING && introduced.digest() != ledger.digest() && joining.asksAtOnce()) {
                dialogue.startJoined(sender, from, introduced.digest());
            } else {
                dialogue.compare(sender, from, introduced.digest());
            }
        }

        @Override
        public void doubted(NodeId sender, InetSocketAddress from, Refused refused) {
            credentials.refused(sender, from, refused.reason());
        }

        @Override
        public void refused(NodeId sender, Refused refused) {
            if (refused.reason().equals(Verdict.UNKNOWN_INVITER.word())) {
                transmitter.introduceWithVouchers(sender, clock.millis());
            } else if (phase != Phase.GONE) {
                joining.refused(sender, refused.reason());
            }
        }
    }
}
