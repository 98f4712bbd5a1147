package dev.weft.controlplane.coordinator.service.core;

import dev.weft.controlplane.coordinator.protocol.Report;
import dev.weft.controlplane.coordinator.protocol.Update.Window;
import dev.weft.controlplane.feed.Entry;
import java.util.ArrayList;
import java.util.List;

/**
 * The newest entries in the order in which they were accepted, which is also an order in which others can accept them.
 * Machines that keep up receive the next entries from here. A large burst is not sent at all: most machines may already
 * hold the entries, as when a coordinator is being refilled, and they find any gaps when they compare.
 */
final class EntryLog {
    static final int MAX_ENTRIES = 64;

    /** The framing overhead of an entry in an update. */
    private static final int FRAME_BYTES = 3;

    private final Entry[] newest = new Entry[MAX_ENTRIES];
    private long count;

    /** A part of the log. */
    record Part(Window window, List<byte[]> entries) {}

    void add(Entry entry) {
        newest[(int) (count % MAX_ENTRIES)] = entry;
        count++;
    }

    long count() {
        return count;
    }

    /**
     * Returns as many entries after the first {@code number} as fit the budget. If the backlog is too long, returns an
     * empty part that skips to the end.
     */
    Part after(long number, int budgetBytes) {
        long from = Math.min(number, count);
        if (count - from > MAX_ENTRIES) {
            return new Part(new Window(from, count, count), List.of());
        }
        List<byte[]> part = new ArrayList<>();
        int left = budgetBytes;
        for (long next = from; next < count && part.size() < Report.MAX_ENTRIES; next++) {
            Entry entry = newest[(int) (next % MAX_ENTRIES)];
            left -= entry.wireLength() + FRAME_BYTES;
            if (left < 0) {
                break;
            }
            part.add(entry.wire());
        }
        return new Part(new Window(from, from + part.size(), count), part);
    }
}
