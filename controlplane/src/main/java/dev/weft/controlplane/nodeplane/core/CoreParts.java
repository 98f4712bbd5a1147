package dev.weft.controlplane.nodeplane.core;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.LocalFacts;
import dev.weft.controlplane.detector.FailureDetector;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.IdentityKeys;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.invite.Contact;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.nodeplane.admission.Announcer;
import dev.weft.controlplane.nodeplane.admission.Authority;
import dev.weft.controlplane.nodeplane.admission.Expulsion;
import dev.weft.controlplane.nodeplane.admission.IntroductionHandler;
import dev.weft.controlplane.nodeplane.admission.Inviter;
import dev.weft.controlplane.nodeplane.admission.Joining;
import dev.weft.controlplane.nodeplane.admission.LeaveAnnouncement;
import dev.weft.controlplane.nodeplane.admission.OwnStanding;
import dev.weft.controlplane.nodeplane.admission.OwnerDecisions;
import dev.weft.controlplane.nodeplane.admission.RecoverySpread;
import dev.weft.controlplane.nodeplane.admission.RulesWriter;
import dev.weft.controlplane.nodeplane.admission.Sweeper;
import dev.weft.controlplane.nodeplane.delivery.ActiveRole;
import dev.weft.controlplane.nodeplane.delivery.AddressBook;
import dev.weft.controlplane.nodeplane.delivery.GossipQueue;
import dev.weft.controlplane.nodeplane.delivery.LedgerMembership;
import dev.weft.controlplane.nodeplane.delivery.PeerDirectory;
import dev.weft.controlplane.nodeplane.delivery.Transmitter;
import dev.weft.controlplane.nodeplane.delivery.TunnelPaths;
import dev.weft.controlplane.nodeplane.reach.Firewalls;
import dev.weft.controlplane.nodeplane.reach.ObservedEndpoints;
import dev.weft.controlplane.nodeplane.reach.Reachability;
import dev.weft.controlplane.nodeplane.reach.RelayChoice;
import dev.weft.controlplane.nodeplane.reach.Sightings;
import dev.weft.controlplane.nodeplane.reach.TunnelProbes;
import dev.weft.controlplane.nodeplane.reach.TunnelSurvey;
import dev.weft.controlplane.nodeplane.replication.ClockAheadDetector;
import dev.weft.controlplane.nodeplane.replication.EntryIntake;
import dev.weft.controlplane.nodeplane.replication.GossipRounds;
import dev.weft.controlplane.nodeplane.replication.OwnFeed;
import dev.weft.controlplane.nodeplane.replication.Pull;
import dev.weft.controlplane.nodeplane.replication.Retention;
import dev.weft.controlplane.nodeplane.replication.SyncDialogue;
import dev.weft.controlplane.nodeplane.replication.SyncEngine;
import dev.weft.controlplane.nodeplane.step.CoreClock;
import dev.weft.controlplane.nodeplane.step.CoreConfig;
import dev.weft.controlplane.nodeplane.step.EveryPart;
import dev.weft.controlplane.nodeplane.step.Outbox;
import dev.weft.controlplane.nodeplane.wire.SealedDatagrams;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/** Wires together the parts of one node's protocol; {@link NodeCore} drives them. */
final class CoreParts {
    final NodeId self;
    final Map<NodeId, Contact> contacts;
    final CoreClock clock = new CoreClock();
    final Outbox outbox = new Outbox(clock);
    final GossipQueue news = new GossipQueue();
    final LedgerMembership members;
    final ActiveRole activeRole;
    final SealedDatagrams sealed;
    final Transmitter transmitter;
    final SyncDialogue dialogue;
    final EntryIntake intake;
    final Inbox inbox;
    final Inviter inviter;
    final Authority authority;
    final RulesWriter rulesWriter;
    final OwnerDecisions ownerDecisions;
    final Sweeper sweeper;
    final RecoverySpread recoverySpread;
    final GossipRounds gossip;
    final OwnFeed ownFeed;
    final Announcer announcer;
    final Expulsion expulsion;
    final OwnStanding standing;
    final Joining joining;
    final Retention retention;
    final ClockAheadDetector ownTimes;
    final LeaveAnnouncement leaveAnnouncement;
    final FailureDetector detector;
    final Reachability reachability;

    CoreParts(
            CoreConfig config,
            Crypto crypto,
            IdentityKeys keys,
            Ledger ledger,
            List<Contact> contacts,
            RandomGenerator random,
            EntryIntake.Listener listener,
            Inbox.Answers answers) {
        this.self = NodeId.of(crypto.signingPublicKey(keys.signing()));
        this.contacts = contacts.stream()
                .filter(contact -> !contact.node().equals(self))
                .collect(Collectors.toMap(Contact::node, contact -> contact, (a, b) -> a, TreeMap::new));
        PeerDirectory directory = new PeerDirectory(ledger, this.contacts);
        this.members = new LedgerMembership(ledger, self);
        this.activeRole = new ActiveRole(clock, members);
        this.sealed = new SealedDatagrams(crypto, ledger.network(), self, keys.control(), random);
        this.sealed.readsShort();
        TunnelPaths tunnels = new TunnelPaths(ledger);
        AddressBook addresses = new AddressBook(directory::endpointsOf, tunnels);
        SyncEngine sync = new SyncEngine(config, ledger.feeds());
        this.ownFeed = new OwnFeed(crypto, keys, ledger);
        this.transmitter =
                new Transmitter(self, config, ledger, members, sealed, addresses, directory, news, outbox, random);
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
        this.intake = new EntryIntake(clock, ledger, ownFeed, news, dialogue, outbox, listener);
        this.authority = new Authority(self, ledger, intake);
        this.rulesWriter = new RulesWriter(self, ledger, intake);
        this.expulsion = new Expulsion(self, ledger);
        this.standing = new OwnStanding(self, ledger, members, expulsion);
        this.joining =
                new Joining(clock, config, activeRole, ledger, members, this.contacts.keySet(), transmitter, outbox);
        this.retention = new Retention(self, clock, config.retention(), ledger, intake);
        this.ownTimes = new ClockAheadDetector(clock, ledger, ownFeed, intake, outbox);
        this.gossip = new GossipRounds(config, activeRole, ledger, members, news, transmitter, random);
        this.announcer = new Announcer(self, clock, ledger, ownFeed, intake, gossip, outbox);
        this.inviter = new Inviter(self, clock, crypto, keys, ledger, members, intake, announcer, random);
        this.ownerDecisions = new OwnerDecisions(self, ledger, intake, inviter, authority);
        this.sweeper = new Sweeper(self, clock, config, activeRole, ledger, members, intake, outbox);
        this.recoverySpread = new RecoverySpread(self, ledger, transmitter, random);
        this.leaveAnnouncement = new LeaveAnnouncement(self, ledger, members, this.contacts.keySet(), gossip, random);
        this.detector = new FailureDetector(
                self,
                config.detector(),
                members,
                new ProbeActions(self, clock, ledger, transmitter, intake, outbox, random),
                random);
        TunnelProbes probes = new TunnelProbes(ledger, tunnels, transmitter, random);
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
                new TunnelSurvey(members, tunnels, relays, probes, transmitter),
                outbox);
        this.inbox = new Inbox(
                clock,
                ledger,
                sealed,
                directory,
                transmitter,
                reachability,
                intake,
                new IntroductionHandler(self, clock, ledger, sealed, intake, sync, transmitter, reachability, outbox),
                dialogue,
                detector,
                answers,
                outbox,
                random);
    }

    /** Replaces the contacts, and introduces this node at once wherever one of them is new. */
    void setContacts(List<Contact> now, boolean running) {
        Map<NodeId, Contact> before = new TreeMap<>(contacts);
        contacts.clear();
        now.stream()
                .filter(contact -> !contact.node().equals(self))
                .forEach(contact -> contacts.putIfAbsent(contact.node(), contact));
        if (!running || activeRole.isPassive()) {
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

    void setFacts(LocalFacts facts) {
        announcer.setFacts(facts);
        reachability.announces(facts);
    }

    /** A node that becomes active makes no accusations at first, as after a start. */
    void setPassive(boolean passive, boolean running) {
        if (passive == activeRole.isPassive()) {
            return;
        }
        activeRole.setPassive(passive);
        if (!running) {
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

    /** Starts the parts that work while the node is running. */
    void begin() {
        joining.start();
        retention.start();
        ownTimes.start();
        reachability.start();
    }

    /** Stops those parts, so that the node goes silent. */
    void end() {
        inbox.stop();
        joining.stop();
        retention.stop();
        ownTimes.stop();
        reachability.stop();
    }

    void ledgerChanged() {
        members.changed();
        gossip.membersChanged();
        dialogue.ledgerChanged(news.isFrugal() && members.isSynced());
        reachability.ledgerChanged();
    }

    /** The earliest time at which any part has work to do. */
    long nextWakeMillis(boolean running) {
        long always = Math.min(
                Math.min(
                        Math.min(gossip.nextWakeMillis(), recoverySpread.nextWakeMillis()),
                        Math.min(joining.nextWakeMillis(), leaveAnnouncement.nextWakeMillis())),
                Math.min(inbox.nextWakeMillis(), Math.min(detector.nextWakeMillis(), reachability.nextWakeMillis())));
        return running
                ? Math.min(
                        always,
                        Math.min(
                                Math.min(announcer.nextWakeMillis(), sweeper.nextWakeMillis()),
                                Math.min(retention.nextWakeMillis(), ownTimes.nextWakeMillis())))
                : always;
    }

    /** Runs everything that is due, except probes, gossip and the leave announcement. */
    void wake(long now, boolean running) {
        Runnable atWork = () -> EveryPart.run(
                () -> announcer.wake(now),
                () -> retention.wake(now),
                () -> ownTimes.wake(now),
                () -> sweeper.wake(now));
        EveryPart.run(
                () -> joining.wake(now),
                () -> recoverySpread.wake(now),
                () -> inbox.wake(now),
                () -> reachability.wake(now),
                running ? atWork : () -> {});
    }
}
