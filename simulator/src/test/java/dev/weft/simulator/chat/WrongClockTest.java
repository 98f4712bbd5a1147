package dev.weft.simulator.chat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.chat.conversation.ConversationItem;
import dev.weft.chat.conversation.DirectState;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The wall clock is wrong for a while, and is put right. By the manual, messages are kept for 30 days and retried for
 * 7.
 */
class WrongClockTest {
    private static final long DAY = 86_400_000;

    private final Circle circle = Circle.of("alpha", "beta", "gamma");
    private final Circle.Chat alpha = circle.get("alpha");
    private final Circle.Chat beta = circle.get("beta");

    @ParameterizedTest
    @CsvSource({"-40, 0, false", "-40, 0, true", "-20000, 0, true", "0, 400, false", "0, 400, true"})
    void nothingIsLostAndAllStillAges(long daysAtArrival, long daysLater, boolean restarts) {
        setClock(daysAtArrival, restarts);
        circle.join(alpha, beta);
        List.of("one", "two", "three").forEach(text -> circle.say(alpha, text));
        ConversationItem.Direct unread = circle.sendDirect(alpha, beta, "psst");
        ConversationItem.Direct waiting = circle.sendDirect(alpha, circle.get("gamma"), "later");

        setClock(daysLater, restarts);
        runFor(DAY);
        setClock(daysLater, restarts);
        setClock(0, restarts);

        runFor(5 * DAY);
        assertThat(beta.texts()).containsExactly("one", "two", "three");
        assertThat(alpha.state(waiting)).isEqualTo(DirectState.QUEUED);
        runFor(2 * DAY);
        assertThat(alpha.state(waiting)).isEqualTo(DirectState.EXPIRED);
        runFor(21 * DAY);
        assertThat(beta.texts()).hasSize(3);
        assertThat(beta.store.item(unread.message().id())).isPresent();
        setClock(0, restarts);
        runFor(2 * DAY);
        assertThat(beta.texts()).containsExactly("three");
        assertThat(beta.store.item(unread.message().id())).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 8})
    void thirtyDaysLastThirtyDaysOnMachinesThatAreMostlyOff(int hoursPerDay) {
        circle.join(alpha, beta);
        List.of("one", "two", "three").forEach(text -> circle.say(alpha, text));

        for (int day = 0; day < 32; day++) {
            circle.pass(80_000);
            assertThat(beta.texts()).as("on day %d", day).hasSize(day < 30 ? 3 : 1);
            runFor(hoursPerDay * DAY / 24);
            circle.aheadMillis += (24 - hoursPerDay) * DAY / 24;
            circle.chats.values().forEach(Circle.Chat::restart);
            circle.rosters();
            circle.join(alpha, beta);
        }
    }

    private void setClock(long daysAhead, boolean restarts) {
        circle.aheadMillis = daysAhead * DAY;
        if (restarts) {
            circle.chats.values().forEach(Circle.Chat::restart);
            circle.rosters();
        }
        circle.pass(15_000);
    }

    private void runFor(long millis) {
        circle.now += millis;
        circle.pass(1_000);
    }
}
