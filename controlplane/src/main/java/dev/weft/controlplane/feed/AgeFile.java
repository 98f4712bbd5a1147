package dev.weft.controlplane.feed;

import dev.weft.controlplane.time.AgeClock;
import java.nio.file.Path;

/** Carries the {@link AgeClock} of a ledger from one run to the next. */
public final class AgeFile {
    /** A shorter run does not age the ledger. */
    private static final long PERIOD_MILLIS = 3_600_000;

    private final NoteFile file;

    /** Resumes the clock, which has had no reading yet. */
    public AgeFile(Path folder, AgeClock clock, FeedSet feeds) {
        file = new NoteFile(folder, "running-time");
        file.read(clock::resume);
        feeds.authors().stream()
                .flatMap(author -> feeds.head(author).stream())
                .mapToLong(head -> HybridTime.wallMillis(head.time()))
                .max()
                .ifPresent(clock::resumeAt);
    }

    public void saveIfDue(AgeClock clock) {
        clock.takeNote(PERIOD_MILLIS).ifPresent(file::write);
    }
}
