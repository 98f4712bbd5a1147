package dev.weft.controlplane.nodeplane.core;

import dev.weft.controlplane.collection.LruMap;
import dev.weft.controlplane.detector.DetectorActions;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.NodeRecord;
import dev.weft.controlplane.ledger.event.Event.Evidence;
import dev.weft.controlplane.ledger.event.Event.Outage;
import dev.weft.controlplane.ledger.event.Event.Suspected;
import dev.weft.controlplane.nodeplane.delivery.Transmitter;
import dev.weft.controlplane.nodeplane.replication.EntryIntake;
import dev.weft.controlplane.nodeplane.replication.GossipRounds;
import dev.weft.controlplane.nodeplane.step.CoreClock;
import dev.weft.controlplane.nodeplane.step.Outbox;
import dev.weft.controlplane.nodeplane.wire.Message.Ping;
import dev.weft.controlplane.nodeplane.wire.Message.PingRequest;
import dev.weft.controlplane.nodeplane.wire.Packet;
import java.util.List;
import java.util.random.RandomGenerator;

/** Carries out the detector's actions: sends pings, and writes suspicions, verdicts and outages to this node's feed. */
final class ProbeActions implements DetectorActions {
    /** Maximum members for which the first ping of the latest probe is tracked; more than are ever probed at once. */
    private static final int MAX_FIRST_PINGS = 256;

    private final NodeId self;
    private final CoreClock clock;
    private final Ledger ledger;
    private final Transmitter transmitter;
    private final EntryIntake intake;
    private final GossipRounds gossip;
    private final Outbox outbox;
    private final RandomGenerator random;
    private final LruMap<NodeId, FirstPing> firstPings = new LruMap<>(MAX_FIRST_PINGS);

    /** The first ping of a probe. */
    private record FirstPing(long probeId, long sentAt) {}

    ProbeActions(
            NodeId self,
            CoreClock clock,
            Ledger ledger,
            Transmitter transmitter,
            EntryIntake intake,
            GossipRounds gossip,
            Outbox outbox,
            RandomGenerator random) {
        this.self = self;
        this.clock = clock;
        this.ledger = ledger;
        this.transmitter = transmitter;
        this.intake = intake;
        this.gossip = gossip;
        this.outbox = outbox;
        this.random = random;
    }

    @Override
    public void ping(NodeId target, long probeId, boolean again) {
        outbox.count("probes.sent");
        FirstPing known = firstPings.get(target);
        Ping ping = new Ping(probeId, ledger.digest());
        if (known == null || known.probeId() != probeId) {
            firstPings.put(target, new FirstPing(probeId, clock.millis()));
            if (!again) {
                transmitter.probe(target, ping, clock.millis());
                return;
            }
        }
        if (again) {
            transmitter.introduce(target, clock.millis());
        }
        transmitter.probeAgain(target, ping, again, clock.millis());
    }

    @Override
    public void pingThroughIdleTunnel(NodeId target, long probeId) {
        transmitter.probeThroughIdleTunnel(target, new Ping(probeId, ledger.digest()));
    }

    @Override
    public void askToPing(NodeId helper, NodeId target, long probeId) {
        outbox.count("probes.indirect");
        transmitter.send(helper, new PingRequest(probeId, target), clock.millis());
    }

    @Override
    public void contact(NodeId dead, boolean isThorough) {
        // After a split, the introductions of all members to the other side would be much of the load.
        if (!transmitter.wasHeard(dead)
                || (isThorough
                        && ledger.record(dead)
                                .filter(NodeRecord::isDeadByOutage)
                                .isEmpty())) {
            transmitter.introduce(dead, clock.millis());
        }
        Ping ping = new Ping(random.nextLong() >>> 1, ledger.digest());
        if (isThorough) {
            transmitter.send(dead, ping, clock.millis());
            transmitter.seek(dead, clock.millis());
        } else {
            // The accusations would be most of the bytes, and the digest starts a sync that brings them.
            transmitter.send(dead, Packet.of(ping, List.of()), clock.millis());
        }
    }

    @Override
    public void suspect(NodeId target, Evidence evidence) {
        if (!intake.hasRoom()) {
            return;
        }
        ledger.record(target).ifPresent(record -> {
            long incarnation = record.incarnation().sequence();
            Suspected suspected = new Suspected(record.incarnation(), evidence, unansweredMillis(target));
            Entry entry = intake.publish(suspected);
            outbox.count("suspicions.written");
            outbox.log(
                    "suspicion.written",
                    "target",
                    target.shortText(),
                    "incarnation",
                    incarnation,
                    "evidence",
                    evidence.word(),
                    "unansweredMillis",
                    suspected.unansweredMillis(),
                    "entry",
                    entry.ref().shortText());
        });
    }

    private long unansweredMillis(NodeId target) {
        FirstPing first = firstPings.get(target);
        return first == null
                ? Suspected.NOT_REPORTED
                : Math.min(Suspected.MAX_UNANSWERED_MILLIS, clock.millis() - first.sentAt());
    }

    @Override
    public void declareDead(NodeId target) {
        if (!intake.hasRoom()) {
            return;
        }
        ledger.record(target).flatMap(record -> record.verdictBy(self)).ifPresent(verdict -> {
            Entry entry = intake.publish(verdict);
            outbox.count("verdicts.written");
            outbox.log(
                    "verdict.written",
                    "target",
                    target.shortText(),
                    "incarnation",
                    verdict.target().sequence(),
                    "suspicions",
                    verdict.suspicions().size(),
                    "entry",
                    entry.ref().shortText());
        });
    }

    @Override
    public void call(NodeId target) {
        transmitter.send(
                target, Packet.of(new Ping(random.nextLong() >>> 1, Ping.NO_DIGEST), List.of()), clock.millis());
    }

    @Override
    public void declareOutage(List<NodeId> silent) {
        ledger.outages().declare(silent).forEach(this::write);
    }

    @Override
    public void retractOutage(List<NodeId> answered) {
        ledger.outages().retract(answered, clock.wallMillis()).forEach(this::write);
    }

    private void write(Outage outage) {
        if (intake.hasRoom()) {
            Entry entry = intake.publish(outage);
            // A member that misses this one entry is wrong about many.
            gossip.startRepeating(entry, clock.millis());
            outbox.count("outages.written");
            outbox.log(
                    "outage.written",
                    "unreachable",
                    outage.silent().size(),
                    "lastedMillis",
                    outage.lastedMillis(),
                    "entry",
                    entry.ref().shortText());
        }
    }

    @Override
    public void confirmedDead(NodeId target) {
        outbox.log("verdict.confirmed", "target", target.shortText());
        outbox.viewChanged();
    }
}
