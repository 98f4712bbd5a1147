package dev.weft.controlplane.nodeplane.admission;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.LocalFacts;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.MeshSize;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.NodeRecord;
import dev.weft.controlplane.ledger.event.Event.Announced;
import dev.weft.controlplane.nodeplane.replication.EntryIntake;
import dev.weft.controlplane.nodeplane.replication.GossipRounds;
import dev.weft.controlplane.nodeplane.replication.OwnFeed;
import dev.weft.controlplane.nodeplane.step.CoreClock;
import dev.weft.controlplane.nodeplane.step.Outbox;
import dev.weft.controlplane.time.TokenBucket;
import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/** Announces this node's facts, and refutes accusations against it. */
public final class Announcer {
    /**
     * When another machine, such as a clone, announces with this node's key, this node repeats its own facts. This is
     * the minimum interval, since the other machine does the same.
     */
    private static final long REPEAT_MILLIS = 10_000;

    /**
     * A misbehaving member may accuse each new incarnation immediately. At this rate the next refutation still comes
     * before a suspicion times out.
     */
    private static final int REFUTATIONS_PER_SECOND = 1;

    private static final int REFUTATIONS_AT_ONCE = 60;

    /**
     * How long a node that an outage lists waits for the author to take it off the list, times its machine's slowness.
     * The author of a short list is done sooner, and its members' refutations cost little.
     */
    private static final long RETRACTION_MILLIS_PER_MEMBER = 400;

    private static final long MAX_RETRACTION_MILLIS = 8_000;

    private final TokenBucket refutations = new TokenBucket(REFUTATIONS_PER_SECOND, REFUTATIONS_AT_ONCE);
    private final NodeId self;
    private final CoreClock clock;
    private final Ledger ledger;
    private final OwnFeed ownFeed;
    private final EntryIntake intake;
    private final GossipRounds gossip;
    private final Outbox outbox;
    private final IntSupplier slowness;
    private final EndpointChangeBackoff places = new EndpointChangeBackoff();
    private @Nullable LocalFacts facts;
    private long repeatAt = Long.MAX_VALUE;
    private long endpointChangeAt = Long.MAX_VALUE;
    private long refuteAt = Long.MAX_VALUE;
    private long listedSince = Long.MAX_VALUE;
    private long lastAt = Long.MIN_VALUE / 2;

    public Announcer(
            NodeId self,
            CoreClock clock,
            Ledger ledger,
            OwnFeed ownFeed,
            EntryIntake intake,
            GossipRounds gossip,
            Outbox outbox,
            IntSupplier slowness) {
        this.slowness = slowness;
        this.self = self;
        this.clock = clock;
        this.ledger = ledger;
        this.ownFeed = ownFeed;
        this.intake = intake;
        this.gossip = gossip;
        this.outbox = outbox;
    }

    public void setFacts(LocalFacts now) {
        facts = now;
    }

    /** The control endpoints according to this machine's own facts. */
    List<Endpoint> controlEndpoints() {
        LocalFacts current = facts;
        return current == null ? List.of() : current.controlEndpoints();
    }

    /** Announces the facts, which also shows that this node is alive. */
    public void announce() {
        LocalFacts current = facts;
        if (current == null) {
            throw new IllegalStateException("started without facts");
        }
        lastAt = clock.millis();
        listedSince = Long.MAX_VALUE;
        repeatAt = Long.MAX_VALUE;
        endpointChangeAt = Long.MAX_VALUE;
        Announced now = Announced.of(current);
        if (announced().filter(before -> !hasSameEndpoints(before, now)).isPresent()) {
            places.announced(changesFirstEndpoint(), clock.millis());
        }
        intake.publish(now);
    }

    public void announceIfChanged() {
        endpointChangeAt = Long.MAX_VALUE;
        if (isAnnounced()) {
            return;
        }
        long allowedAt = places.nextAt(changesFirstEndpoint());
        if (clock.millis() < allowedAt && onlyEndpointsChanged()) {
            endpointChangeAt = allowedAt;
            outbox.count("announcements.delayed");
            return;
        }
        if (intake.hasRoom()) {
            announce();
        } else {
            repeatAt = clock.millis() + REPEAT_MILLIS;
        }
    }

    /** Refutes an accusation, and makes sure that all members receive the refutation. */
    public void refuteIfAccused() {
        Optional<Entry> outage = ledger.outages().listingSelf().stream().findFirst();
        if (awaitsRetraction(ledger.outages().isSelfAccusedAcrossASplit())) {
            return;
        }
        Optional<NodeRecord> accused = ledger.record(self)
                .filter(own -> outage.isPresent()
                        || own.status() == MemberStatus.SUSPECT
                        || own.status() == MemberStatus.DEAD);
        if (accused.isEmpty()) {
            return;
        }
        if (ownFeed.nextSequence(clock.wallMillis())
                <= accused.get().incarnation().sequence()) {
            // The accused incarnation is from another run with this node's key, whose entries are still arriving.
            refuteAt = clock.millis() + OwnFeed.SETTLED_MILLIS;
            return;
        }
        if (!refutations.take(clock.millis()) || !intake.hasRoom()) {
            refuteAt = clock.millis() + 1_000 / REFUTATIONS_PER_SECOND;
            return;
        }
        outbox.count("refutations");
        String accusation = outage.orElse(accused.get().cause()).ref().shortText();
        announce();
        ledger.feeds().head(self).ifPresent(refutation -> {
            outbox.log(
                    "refuted",
                    "accusation",
                    accusation,
                    "entry",
                    refutation.ref().shortText());
            gossip.startRepeating(refutation, clock.millis());
        });
    }

    /**
     * One entry of an outage's author saves a refutation by each listed member. Other accusations wait too: with a new
     * incarnation, this node would begin to believe the outage, and doubt all members on its own side.
     */
    private boolean awaitsRetraction(boolean isListed) {
        listedSince = isListed ? Math.min(listedSince, clock.millis()) : Long.MAX_VALUE;
        long until = isListed ? listedSince + retractionMillis() : Long.MIN_VALUE;
        if (clock.millis() >= until) {
            return false;
        }
        refuteAt = until;
        return true;
    }

    private long retractionMillis() {
        return Math.min(MAX_RETRACTION_MILLIS, RETRACTION_MILLIS_PER_MEMBER * MeshSize.of(ledger.view()))
                * slowness.getAsInt();
    }

    /** An announcement with this node's key came from outside. */
    public void contradicted() {
        repeatAt = Math.max(clock.millis(), lastAt + REPEAT_MILLIS);
    }

    public long nextWakeMillis() {
        return Math.min(endpointChangeAt, Math.min(repeatAt, refuteAt));
    }

    public void wake(long now) {
        if (now >= refuteAt) {
            refuteAt = Long.MAX_VALUE;
            refuteIfAccused();
        }
        if (now >= repeatAt || now >= endpointChangeAt) {
            repeatAt = now >= repeatAt ? Long.MAX_VALUE : repeatAt;
            announceIfChanged();
        }
    }

    private boolean isAnnounced() {
        return announced()
                .filter(announced -> facts != null && announced.equals(Announced.of(facts)))
                .isPresent();
    }

    private Optional<Announced> announced() {
        return ledger.record(self).flatMap(NodeRecord::announced);
    }

    /** Whether only this node's endpoints have changed. */
    private boolean onlyEndpointsChanged() {
        return announced()
                .filter(before ->
                        facts != null && withEndpointsOf(before, facts).equals(Announced.of(facts)))
                .isPresent();
    }

    private boolean changesFirstEndpoint() {
        return facts != null
                && !facts.endpoints().stream()
                        .findFirst()
                        .equals(announced()
                                .flatMap(before -> before.endpoints().stream().findFirst()));
    }

    private static Announced withEndpointsOf(Announced announced, LocalFacts places) {
        return new Announced(
                announced.name(),
                announced.wireguardKey(),
                places.endpoints(),
                places.controlEndpoints(),
                announced.services());
    }

    private static boolean hasSameEndpoints(Announced one, Announced other) {
        return one.endpoints().equals(other.endpoints())
                && one.controlEndpoints().equals(other.controlEndpoints());
    }
}
