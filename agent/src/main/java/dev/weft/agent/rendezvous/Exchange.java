package dev.weft.agent.rendezvous;

import dev.weft.agent.dht.DhtItem;
import dev.weft.agent.dht.DhtRequest;
import dev.weft.agent.dht.DhtResult;
import dev.weft.controlplane.identity.NodeId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ObjLongConsumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Decides when to publish for one {@link Partner} and when to look for its record, and keeps what was found. */
final class Exchange {
    /** A member that merely restarts is no reason to contact strangers. */
    static final long GRACE_MILLIS = 4_000;

    static final long MIN_GAP_MILLIS = 2_000;
    static final long MAX_GAP_MILLIS = 300_000;
    /** The gap between two lookups is this fraction of the wait so far. */
    private static final int GAPS_PER_WAIT = 10;

    /** Somebody waits at a terminal for a join, so the gap stays short while a default invite is valid. */
    static final long JOIN_GAP_MILLIS = 10_000;

    static final long JOIN_MILLIS = 3_600_000;

    /** The nodes that hold a record come and go. */
    static final long REPUBLISH_SECONDS = 1_800;

    /** Some nodes acknowledge a record and drop it, so the word of fewer than these is not relied on. */
    static final int MIN_HOLDERS = 4;

    /** For a record with too few holders, and for those who share a token and overwrite each other's records. */
    static final long EARLY_REPUBLISH_SECONDS = 15;

    /** Anybody can store an old record again. A record's sequence number is its time. */
    static final long MAX_AGE_SECONDS = 7_200;

    /** Covers one round in which both ends fall silent and open their routers again. */
    static final long URGENT_MILLIS = 240_000;

    /** Of those who join with one invite at the same time. */
    static final int MAX_FOUND = 8;

    private final Partner partner;
    private final Mailbox mailbox;
    private final Map<NodeId, Found> found = new LinkedHashMap<>();
    private long sinceMillis;
    private long dueMillis;
    private long sequence;
    private @Nullable EndpointRecord published;
    private long publishedSeconds;
    private int holders;

    record Found(EndpointRecord record, long sequence, long urgentUntilMillis) {}

    /** A request to the DHT, and what to do with its result and the time of that. */
    record Task(DhtRequest request, ObjLongConsumer<DhtResult> done) {}

    Exchange(Partner partner, Mailbox mailbox, long nowMillis) {
        this.partner = partner;
        this.mailbox = mailbox;
        this.sinceMillis = nowMillis + (partner instanceof Partner.Silent ? GRACE_MILLIS : 0);
        this.dueMillis = sinceMillis;
    }

    long dueMillis() {
        return dueMillis;
    }

    boolean hasBegun(long nowMillis) {
        return nowMillis >= sinceMillis;
    }

    boolean hasPublished(@Nullable EndpointRecord own) {
        return own != null && reply(own).equals(published);
    }

    private EndpointRecord reply(EndpointRecord own) {
        return found.isEmpty()
                ? own
                : own.awaiting(found().get(found.size() - 1).record());
    }

    /** The newest last. */
    List<Found> found() {
        return List.copyOf(found.values());
    }

    /** This machine's endpoints have changed, so what has failed before may work now. */
    void moved(long nowMillis) {
        sinceMillis = Math.max(sinceMillis, nowMillis);
        dueMillis = sinceMillis;
        found.replaceAll((node, old) -> new Found(old.record(), old.sequence(), nowMillis + URGENT_MILLIS));
    }

    /** @param own null while this machine does not know its outer endpoints */
    List<Task> begin(@Nullable EndpointRecord own, long nowMillis, long epochSeconds, RandomGenerator random) {
        long waited = nowMillis - sinceMillis;
        long longest = partner instanceof Partner.Silent || waited > JOIN_MILLIS ? MAX_GAP_MILLIS : JOIN_GAP_MILLIS;
        dueMillis = nowMillis + Math.max(MIN_GAP_MILLIS, Math.min(longest, waited / GAPS_PER_WAIT));
        found.values().removeIf(old -> old.sequence() < epochSeconds - MAX_AGE_SECONDS);

        List<Task> tasks = new ArrayList<>();
        if (own != null && !(hasPublished(own) && isFresh(epochSeconds))) {
            sequence = Math.max(sequence + 1, epochSeconds);
            EndpointRecord record = reply(own);
            DhtItem item = mailbox.seal(record, mailbox.day(epochSeconds), sequence, random);
            tasks.add(new Task(DhtRequest.put(item), (result, at) -> stored(record, item, result, epochSeconds)));
        }
        for (long day : mailbox.daysToRead(epochSeconds)) {
            tasks.add(new Task(
                    DhtRequest.get(mailbox.incomingKey(day)),
                    (result, at) -> result.item()
                            .filter(item -> item.sequence() >= epochSeconds - MAX_AGE_SECONDS)
                            .ifPresent(item -> read(item, day, at))));
        }
        return tasks;
    }

    /** By the wall clock, which also runs while a laptop sleeps. */
    private boolean isFresh(long epochSeconds) {
        return mailbox.day(epochSeconds) == mailbox.day(publishedSeconds)
                && Math.abs(epochSeconds - publishedSeconds)
                        < (partner instanceof Partner.Issuer || holders < MIN_HOLDERS
                                ? EARLY_REPUBLISH_SECONDS
                                : REPUBLISH_SECONDS);
    }

    private void stored(EndpointRecord own, DhtItem item, DhtResult result, long epochSeconds) {
        // A record from before the clock was set back, or another newcomer's, has to be outbid.
        long rival = result.item()
                .filter(before -> !Arrays.equals(before.value(), item.value()))
                .map(DhtItem::sequence)
                .orElse(0L);
        published = result.stored() > 0 && rival < item.sequence() ? own : null;
        publishedSeconds = epochSeconds;
        holders = result.stored();
        sequence = Math.max(sequence, Math.min(rival, epochSeconds + 2 * Mailbox.DAY_SECONDS));
    }

    private void read(DhtItem item, long day, long nowMillis) {
        EndpointRecord record = mailbox.open(item.value(), day).orElse(null);
        if (record == null || !partner.speaksFor(record.node())) {
            return;
        }
        Found old = found.get(record.node());
        if (old != null && old.sequence() >= item.sequence()) {
            return;
        }
        long urgentUntil = nowMillis + URGENT_MILLIS;
        if (old != null && old.record().equals(record)) {
            urgentUntil = old.urgentUntilMillis();
        } else {
            dueMillis = Math.min(dueMillis, nowMillis + MIN_GAP_MILLIS);
        }
        found.remove(record.node());
        found.put(record.node(), new Found(record, item.sequence(), urgentUntil));
        if (found.size() > MAX_FOUND) {
            found.remove(found.keySet().iterator().next());
        }
    }
}
