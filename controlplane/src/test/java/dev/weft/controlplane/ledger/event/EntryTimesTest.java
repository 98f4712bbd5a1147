package dev.weft.controlplane.ledger.event;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.ledger.Author;
import dev.weft.controlplane.ledger.Checkpoints;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.LedgerStory;
import dev.weft.controlplane.ledger.Replay;
import dev.weft.controlplane.ledger.event.Event.Checkpoint;
import dev.weft.controlplane.ledger.event.Event.ClockWasAhead;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The time that users are shown for an entry whose author's clock was ahead. */
class EntryTimesTest extends LedgerStory {
    private static final long YEARS = Duration.ofDays(1_500).toMillis();
    private static final long DAY = Duration.ofDays(1).toMillis();
    private static final Instant BACK = Instant.ofEpochMilli(Author.START_MILLIS + 2 * DAY);

    /** Anna's clock is years ahead for a day; a day later it is right, and her feed goes on from there. */
    private void runAheadAndComeBack() {
        foundWithTwoMembers();
        take(anna.at(Author.START_MILLIS + DAY + YEARS).announce("ahead"));
        take(anna.at(Author.START_MILLIS + 2 * DAY + YEARS).write(new ClockWasAhead(YEARS)));
    }

    @Test
    void entriesAfterAClockCorrectionGetTheCorrectDate() {
        runAheadAndComeBack();
        take(anna.at(Author.START_MILLIS + 3 * DAY + YEARS).announce("back"));
        assertThat(member(anna).since()).isEqualTo(BACK.plusMillis(DAY));
    }

    @Test
    void entriesDatedInTheFutureAreRedated() {
        runAheadAndComeBack();
        assertThat(member(anna).since()).isEqualTo(BACK.minusMillis(DAY));
        assertThat(ledger.times().at(anna.feed.get(1)))
                .as("written before the clock ran ahead")
                .isBefore(Instant.ofEpochMilli(LATER));
    }

    /** An accusation's time is shown with the accused member. */
    @Test
    void accusationsAreRedatedToo() {
        foundWithTwoMembers();
        take(anna.at(Author.START_MILLIS + DAY + YEARS).suspect(life(boris)));
        assertThat(member(boris).since()).isAfter(BACK);
        take(anna.at(Author.START_MILLIS + 2 * DAY + YEARS).write(new ClockWasAhead(YEARS)));
        assertThat(member(boris).since()).isEqualTo(BACK.minusMillis(DAY));
    }

    @Test
    void clockCorrectionSurvivesACheckpointAndAReplay() {
        runAheadAndComeBack();
        assertThat(Checkpoints.next(ledger, anna.id, BACK.toEpochMilli()).kept())
                .containsExactly(3L, 4L);
        take(anna.write(new Checkpoint(List.of(3L), 0, 0)));
        Ledger replayed =
                Replay.ofHeld(network, CRYPTO, founder.id, ledger.feeds().entries());
        assertThat(replayed.view()).isEqualTo(ledger.view());
    }

    @Test
    void correctedTimeIsClampedToTheEpoch() {
        foundWithTwoMembers();
        Entry said = take(anna.write(new ClockWasAhead(ClockWasAhead.MAX_MILLIS)));
        assertThat(ledger.times().at(said)).isEqualTo(Instant.EPOCH);
    }
}
