package dev.weft.controlplane.time;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The time by which things are deleted or given up. It follows the wall clock back at once, but believes a leap forward
 * only after the program has run with it for a whole lifetime of the thing. So what the wall clock has dated, however
 * wrongly, gets all of its lifetime. The time between two runs is a leap too, since nothing tells it from a wrong
 * clock. For one thread.
 */
public final class AgeClock {
    /** Beyond it, two neighbours become one, which only makes things last longer. */
    static final int MAX_SETTINGS = 64;

    /** The two clocks are not read at the same instant. */
    private static final long JITTER_MILLIS = 1_000;

    private final long longestLifetimeMillis;
    /** The oldest first. Each is further ahead than the one before, since only the earliest time counts. */
    private final List<Setting> settings = new ArrayList<>();

    /** Of all runs together. */
    private long ranMillis;

    private @Nullable Moment last;
    private @Nullable Setting saved;

    /** Until that running time, the wall clock was ahead of the running time by at least so much. */
    private record Setting(long untilMillis, long offsetMillis) {}

    public AgeClock(long longestLifetimeMillis) {
        this.longestLifetimeMillis = longestLifetimeMillis;
    }

    /** Before the first reading of data that has no note: takes the newest date in it for the end of the last run. */
    public void resumeAt(long wallMillis) {
        if (settings.isEmpty() && wallMillis > 0) {
            settings.add(new Setting(0, wallMillis));
        }
    }

    /**
     * Before the first reading: goes on from a {@link #note}, which may be empty.
     *
     * @throws IllegalArgumentException if it is no such note
     */
    public void resume(String note) {
        long[] numbers = note.isEmpty()
                ? new long[0]
                : Stream.of(note.split(" ")).mapToLong(Long::parseLong).toArray();
        if (numbers.length % 2 != 0 || numbers.length > 2 * MAX_SETTINGS) {
            throw new IllegalArgumentException("the note of the running time is damaged");
        }
        for (int i = 0; i < numbers.length; i += 2) {
            ranMillis = numbers[i];
            saved = new Setting(ranMillis, numbers[i + 1]);
            settings.add(saved);
        }
    }

    /** Takes a reading. Nothing may be dated by one that this has not seen. */
    public void see(Moment now) {
        ranMillis += last == null ? 0 : Math.max(0, now.millis() - last.millis());
        last = now;
        long offset = now.wallMillis() - ranMillis;
        long lowest = offset;
        while (!settings.isEmpty() && newest().offsetMillis >= offset - JITTER_MILLIS) {
            lowest = Math.min(lowest, settings.remove(settings.size() - 1).offsetMillis);
        }
        settings.add(new Setting(ranMillis, lowest));
        while (ranMillis - settings.get(0).untilMillis > longestLifetimeMillis) {
            settings.remove(0);
        }
        if (settings.size() > MAX_SETTINGS) {
            int first = IntStream.range(1, MAX_SETTINGS - 1)
                    .boxed()
                    .min(Comparator.comparingLong(
                            i -> settings.get(i + 1).untilMillis - settings.get(i - 1).untilMillis))
                    .orElseThrow();
            settings.set(first, new Setting(settings.remove(first + 1).untilMillis, settings.get(first).offsetMillis));
        }
    }

    private Setting newest() {
        return settings.get(settings.size() - 1);
    }

    /** The time of the last reading, since 1970, for things with that lifetime. */
    public long millis(long lifetimeMillis) {
        return ranMillis
                + settings.stream()
                        .filter(setting -> ranMillis - setting.untilMillis <= lifetimeMillis)
                        .mapToLong(Setting::offsetMillis)
                        .findFirst()
                        .orElse(0);
    }

    /** What the next run needs. */
    public String note() {
        return settings.stream()
                .map(setting -> setting.untilMillis + " " + setting.offsetMillis)
                .collect(Collectors.joining(" "));
    }

    /** The note, if the clock has gone back or that period has passed since the last one was taken. */
    public Optional<String> takeNote(long periodMillis) {
        if (last == null
                || (saved != null
                        && ranMillis - saved.untilMillis < periodMillis
                        && newest().offsetMillis >= saved.offsetMillis - JITTER_MILLIS)) {
            return Optional.empty();
        }
        saved = newest();
        return Optional.of(note());
    }
}
