package dev.weft.controlplane.coordinator.service.core;

import dev.weft.controlplane.coordinator.protocol.Bodies.Refused;
import dev.weft.controlplane.coordinator.protocol.Bodies.Taken;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.FeedSet;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.Verdict;
import dev.weft.controlplane.ledger.event.LedgerLimits;
import dev.weft.controlplane.time.AgeClock;
import dev.weft.controlplane.time.Moment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Accepts entries into the ledger under the same rules as every machine: entries with an invalid signature or an
 * unauthorized author are refused.
 */
final class EntryReceiver {
    private static final long RETENTION_MILLIS = Duration.ofDays(7).toMillis();
    private static final long PRUNE_INTERVAL_MILLIS = Duration.ofMinutes(10).toMillis();

    /** The maximum number of refused entries listed in a response. */
    private static final int MAX_NAMED = 20;

    final AgeClock age = new AgeClock(RETENTION_MILLIS);

    private final Ledger ledger;
    private final EntryLog log;
    private final Effects effects;
    private long prunedAt;

    EntryReceiver(Ledger ledger, EntryLog log, Effects effects, long now) {
        this.ledger = ledger;
        this.log = log;
        this.effects = effects;
        this.prunedAt = now;
    }

    /** Accepts the valid entries, regardless of their order. */
    Taken take(List<byte[]> wires, @Nullable NodeId sender) {
        Map<Entry, Verdict> early = new LinkedHashMap<>();
        List<Refused> refused = new ArrayList<>();
        int[] counts = new int[2];
        for (byte[] wire : wires) {
            try {
                early.put(Entry.decode(wire, LedgerLimits.MAX_ENTRY_BYTES), Verdict.GAP);
            } catch (MalformedException | IllegalArgumentException e) {
                effects.count("entries.malformed");
                refused.add(new Refused("", "malformed: " + e.getMessage()));
            }
        }
        int before;
        do {
            // An entry may depend on one that comes later in the list.
            before = early.size();
            early.replaceAll((entry, verdict) -> offer(entry, sender, counts));
            early.values().removeIf(verdict -> verdict.isTaken() || verdict == Verdict.DUPLICATE);
        } while (early.size() < before && early.values().stream().anyMatch(Verdict::isEarly));
        early.forEach((entry, verdict) -> {
            effects.count("entries." + verdict.word());
            refused.add(new Refused(entry.ref().shortText(), verdict.word()));
        });
        return new Taken(counts[0], counts[1], refused.subList(0, Math.min(refused.size(), MAX_NAMED)));
    }

    private Verdict offer(Entry entry, @Nullable NodeId sender, int[] counts) {
        Verdict verdict = ledger.offer(entry, sender);
        if (verdict.isTaken()) {
            ledger.takeProofs().forEach(this::keep);
            keep(entry);
            ledger.takeForgotten().forEach(effects::prune);
            effects.count("entries.taken");
            counts[0]++;
        } else if (verdict == Verdict.DUPLICATE) {
            effects.count("entries.known");
            counts[1]++;
        }
        return verdict;
    }

    private void keep(Entry entry) {
        effects.store(entry);
        log.add(entry);
        FeedSet feeds = ledger.feeds();
        boolean standsAlone = entry.sequence() > 1 && feeds.before(entry).isEmpty();
        if (standsAlone || effects.prunes(entry.author())) {
            effects.prune(feeds.remains(entry.author(), entry.sequence()));
        }
        ledger.pruneCrowded(entry).ifPresent(effects::prune);
    }

    /** Periodically prunes the entries that the machines have released. */
    void wake(Moment now) {
        age.see(now);
        if (now.millis() - prunedAt >= PRUNE_INTERVAL_MILLIS) {
            prunedAt = now.millis();
            ledger.prune(age.millis(RETENTION_MILLIS), RETENTION_MILLIS).forEach(effects::prune);
        }
    }
}
