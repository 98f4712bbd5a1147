package dev.weft.chat.core.group;

import dev.weft.chat.core.step.CoreContext;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.EntryRef;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Verifies that entries are authentic. Each entry contains the hash of its predecessor, so its signature covers that
 * one too. For a run of entries that arrive together, only the last signature is checked.
 */
public final class Signatures {
    private final CoreContext context;
    private final Feeds feeds;

    /** The entries received in this step, by author and number; the first one wins. */
    private final Map<EntryRef, Entry> came = new HashMap<>();

    private final Map<Entry, Boolean> verdicts = new HashMap<>();

    public Signatures(CoreContext context, Feeds feeds) {
        this.context = context;
        this.feeds = feeds;
    }

    /** Registers an entry of this step, so that it can vouch for its predecessor. */
    public void came(Entry entry) {
        came.putIfAbsent(entry.ref(), entry);
    }

    /** The step was taken. */
    public void settle() {
        came.clear();
        verdicts.clear();
    }

    boolean isGood(Entry entry) {
        Deque<Entry> row = new ArrayDeque<>();
        for (Entry each = entry; each != null && !verdicts.containsKey(each); each = following(each)) {
            row.push(each);
        }
        for (Entry each : row) {
            Entry next = following(each);
            boolean isGood = (next != null && verdicts.getOrDefault(next, false)) || hasValidOwnSignature(each);
            verdicts.put(each, isGood);
        }
        return verdicts.getOrDefault(entry, false);
    }

    private @Nullable Entry following(Entry entry) {
        Entry next = came.get(new EntryRef(entry.author(), entry.sequence() + 1));
        return next != null && next.follows(entry) ? next : null;
    }

    /**
     * An entry accepted because of its successor must be accepted on every node, even where it arrives after the
     * successor.
     */
    private boolean hasValidOwnSignature(Entry entry) {
        context.counters.count("signatures.checked");
        return entry.hasValidSignature(context.crypto)
                || feeds.get(entry.author(), entry.sequence() + 1)
                        .filter(next -> next.follows(entry))
                        .isPresent();
    }
}
