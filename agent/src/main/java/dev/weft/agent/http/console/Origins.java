package dev.weft.agent.http.console;

import dev.weft.agent.os.LineFile;
import dev.weft.agent.os.MachineException;
import dev.weft.controlplane.identity.KeyFileException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers for which device this machine has signed an entry. An entry does not say so itself, so it counts as a
 * device's if it was written while that device's request was the only one that could change something.
 */
final class Origins {
    static final String FILE = "console-changes";

    /** One more forgets the oldest. */
    static final int MAX_CHANGES = 1_000;

    private static final String HEADER = "weft console changes 1";
    private static final Logger LOG = LoggerFactory.getLogger(Origins.class);

    private final LongSupplier lastEntry;
    private final Deque<Change> changes = new ArrayDeque<>();
    private @Nullable LineFile file;
    private int running;
    private long begun;

    /** The numbers of this machine's entries, both included. */
    private record Change(long first, long last, String device) {}

    /**
     * @param lastEntry the number of this machine's newest entry
     * @param path null keeps them in memory only
     */
    Origins(LongSupplier lastEntry, @Nullable Path path) {
        this.lastEntry = lastEntry;
        try {
            if (path != null) {
                LineFile stored = new LineFile(path, HEADER);
                stored.read("Remove it, which only forgets from which devices earlier changes came", this::read);
                file = stored;
            }
        } catch (MachineException | KeyFileException e) {
            changes.clear();
            LOG.atWarn().addKeyValue("reason", e.getMessage()).log("console-changes.unreadable");
        }
    }

    private void read(String line) {
        String[] words = line.split(" ", -1);
        if (words.length != 3) {
            throw new IllegalArgumentException("a line is no change");
        }
        changes.add(new Change(Long.parseLong(words[0]), Long.parseLong(words[1]), words[2]));
    }

    /**
     * Notes that a request begins which may sign something.
     *
     * @param device null if it comes from this machine
     * @return to be run when it has ended
     */
    Runnable begin(@Nullable String device) {
        long number;
        boolean isAlone;
        synchronized (this) {
            number = ++begun;
            isAlone = running++ == 0;
        }
        long before = device != null && isAlone ? lastEntry() : 0;
        return () -> {
            long after = before == 0 ? 0 : lastEntry();
            synchronized (this) {
                running--;
                if (device != null && after > before && number == begun) {
                    add(new Change(before + 1, after, device));
                }
            }
        };
    }

    /** 0 if the control plane does not say. */
    private long lastEntry() {
        try {
            return lastEntry.getAsLong();
        } catch (RuntimeException e) {
            LOG.debug("cannot read the ledger", e);
            return 0;
        }
    }

    private void add(Change change) {
        changes.add(change);
        while (changes.size() > MAX_CHANGES) {
            changes.removeFirst();
        }
        if (file != null) {
            file.write(changes.stream()
                    .map(one -> one.first() + " " + one.last() + " " + one.device())
                    .toList());
        }
    }

    synchronized Optional<String> deviceOf(long entry) {
        return changes.stream()
                .filter(change -> change.first() <= entry && entry <= change.last())
                .map(Change::device)
                .findFirst();
    }
}
