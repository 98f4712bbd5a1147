package dev.weft.controlplane.nodeplane.core;

import dev.weft.controlplane.StopNotice;
import dev.weft.controlplane.Topic;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.Pruning;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.event.Invitees;
import dev.weft.controlplane.nodeplane.delivery.GossipQueue;
import dev.weft.controlplane.nodeplane.delivery.Transmitter;
import dev.weft.controlplane.nodeplane.delivery.UnsentEntries;
import dev.weft.controlplane.nodeplane.replication.Startup;
import dev.weft.controlplane.nodeplane.step.CoreClock;
import dev.weft.controlplane.nodeplane.step.Outbox;
import dev.weft.controlplane.routing.SealedKey;
import dev.weft.controlplane.routing.StrandedGuests;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Asks the members how far this node's feed goes: at its start, and if nobody answers then, as soon as somebody is
 * heard. The answer decides whether the {@link UnsentEntries} are sent or dropped.
 */
final class OwnFeedCheck {
    /** These facts were worked out from a ledger that turned out to be old. */
    private static final Set<String> DERIVED_TOPICS =
            Set.of(StopNotice.TOPIC.name(), Invitees.TOPIC.name(), SealedKey.TOPIC.name(), StrandedGuests.TOPIC.name());

    private final CoreClock clock;
    private final long recoveryMillis;
    private final Ledger ledger;
    private final Transmitter transmitter;
    private final UnsentEntries unsent;
    private final GossipQueue news;
    private final Outbox outbox;
    private final Supplier<List<NodeId>> peers;
    /** By topic and key, so no more than a member may state. */
    private final Map<List<String>, Event.Stated> droppedFacts = new LinkedHashMap<>();

    private @Nullable Startup round;
    private @Nullable NodeId lastHeard;
    private long askAgainAt = Long.MIN_VALUE;

    /** @param peers draws the members to ask */
    OwnFeedCheck(
            CoreClock clock,
            long recoveryMillis,
            Ledger ledger,
            Transmitter transmitter,
            GossipQueue news,
            Outbox outbox,
            Supplier<List<NodeId>> peers) {
        this.clock = clock;
        this.recoveryMillis = recoveryMillis;
        this.ledger = ledger;
        this.transmitter = transmitter;
        this.unsent = transmitter.unsent();
        this.news = news;
        this.outbox = outbox;
        this.peers = peers;
    }

    /** Begins a round of questions, and returns false if there is nobody to ask. */
    boolean begin() {
        int asked = peers.get().size();
        if (asked > 0) {
            round = new Startup(clock.millis(), recoveryMillis, asked, !ledger.isFounded());
        }
        return asked > 0;
    }

    /** The round that an answer belongs to. A late answer begins one, since another member may know more. */
    Optional<Startup> round() {
        if (round == null && unsent.isHolding() && !begin()) {
            release();
        }
        return Optional.ofNullable(round);
    }

    void stop() {
        round = null;
    }

    long nextWakeMillis() {
        return round == null ? Long.MAX_VALUE : round.nextWakeMillis();
    }

    /** Goes on with the round, and returns whether it has just ended. */
    boolean advance() {
        Startup current = round;
        if (current == null) {
            return false;
        }
        long head = ledger.feeds().headSequence(ledger.self());
        if (current.isDone(head, clock.millis())) {
            round = null;
            if (current.isConfirmed(head)) {
                release();
            }
            return true;
        } else if (current.shouldAsk(clock.millis())) {
            Stream.concat(peers.get().stream(), Stream.ofNullable(lastHeard))
                    .distinct()
                    .forEach(peer -> transmitter.introduceNow(peer, clock.millis()));
        }
        return false;
    }

    void heardFrom(NodeId member, InetSocketAddress from) {
        lastHeard = member;
        if (unsent.isHolding() && round == null && clock.millis() >= askAgainAt) {
            askAgainAt = clock.millis() + Startup.ASK_AGAIN_MILLIS;
            transmitter.introduceAt(member, List.of(from));
        }
    }

    /** @param isPassive whether this node sends no probes, whose answers would lead to a question */
    void signed(Entry entry, boolean isPassive) {
        if (unsent.isHolding() && !UnsentEntries.isRoutine(entry)) {
            unsent.release();
        } else if (unsent.isHolding() && isPassive) {
            peers.get().forEach(peer -> transmitter.introduce(peer, clock.millis()));
        }
    }

    /** The last entry makes each member fetch those before it. */
    void release() {
        unsent.release().stream().reduce((earlier, later) -> later).ifPresent(news::addOwn);
    }

    /** Makes way for the entries of an earlier run. */
    void drop() {
        Pruning pruning = ledger.dropOwnAfter(unsent.after());
        outbox.prune(pruning);
        news.remove(pruning.dropped());
        for (Entry entry : pruning.dropped()) {
            if (EventCodec.decode(entry) instanceof Event.Stated fact && !DERIVED_TOPICS.contains(fact.topic())) {
                droppedFacts.put(List.of(fact.topic(), fact.key()), fact);
            }
        }
        outbox.log(
                "feed.outdated",
                "after",
                unsent.after(),
                "dropped",
                pruning.dropped().size());
    }

    /**
     * What the dropped entries said about this machine, and the ledger does not. Their writers were told that it is
     * stored.
     */
    List<TrustChange> takeRestatements() {
        List<TrustChange> changes = new ArrayList<>();
        for (Event.Stated fact : droppedFacts.values()) {
            if (!ledger.facts()
                    .history(ledger.facts().slot(ledger.self(), fact))
                    .fields()
                    .equals(fact.fields())) {
                Topic<Map<String, String>> topic =
                        new Topic<>(fact.topic(), false, fields -> fields, (key, fields) -> fields);
                changes.add(new TrustChange.State<>(topic, fact.key(), fact.isRemoval() ? null : fact.fields()));
            }
        }
        droppedFacts.clear();
        return changes;
    }
}
