package dev.weft.agent.http.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.os.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SessionsTest {
    private static final Duration HOUR = Duration.ofHours(1);

    private Duration running = Duration.ZERO;
    private Duration wall = Duration.ofDays(20_000);

    private final Sessions sessions = new Sessions(
            new Clock() {
                @Override
                public long monotonicMillis() {
                    return running.toMillis();
                }

                @Override
                public long epochSeconds() {
                    return wall.toSeconds();
                }
            },
            new Random(1));

    private void pass(Duration time) {
        running = running.plus(time);
        wall = wall.plus(time);
    }

    private String session() {
        return sessions.open(sessions.link(HOUR)).orElseThrow();
    }

    @Test
    void linkOpensOneSessionAndIsNoneItself() {
        String link = sessions.link(HOUR);
        assertThat(sessions.timeLeft(link)).isEmpty();

        String session = sessions.open(link).orElseThrow();

        assertThat(sessions.timeLeft(session)).contains(HOUR);
        assertThat(sessions.timeLeft(link)).isEmpty();
        assertThat(sessions.open(link)).isEmpty();
        assertThat(sessions.open(session)).isEmpty();
    }

    @Test
    void linkExpires() {
        String link = sessions.link(HOUR);
        pass(Sessions.LINK_LIFETIME);
        assertThat(sessions.open(link)).isEmpty();
    }

    @Test
    void sessionCountsFromItsOpeningAndEndsByItself() {
        String link = sessions.link(HOUR);
        pass(Duration.ofMinutes(9));
        String session = sessions.open(link).orElseThrow();

        pass(HOUR.minusSeconds(1));
        assertThat(sessions.timeLeft(session)).contains(Duration.ofSeconds(1));
        pass(Duration.ofSeconds(1));
        assertThat(sessions.timeLeft(session)).isEmpty();
    }

    @Test
    void sessionEndsWhileTheMachineSleeps() {
        String session = session();
        wall = wall.plus(HOUR);
        assertThat(sessions.timeLeft(session)).isEmpty();
    }

    @Test
    void clockThatIsSetBackProlongsNothing() {
        String session = session();
        pass(HOUR);
        wall = wall.minusDays(1);
        assertThat(sessions.timeLeft(session)).isEmpty();
    }

    @Test
    void endingTakesSessionsAndUnusedLinks() {
        String session = session();
        String link = sessions.link(HOUR);

        assertThat(sessions.endAll()).isOne();

        assertThat(sessions.timeLeft(session)).isEmpty();
        assertThat(sessions.open(link)).isEmpty();
    }

    @Test
    void oneSessionTooManyEndsTheOldest() {
        List<String> all =
                Stream.generate(this::session).limit(Sessions.MAX_TOKENS + 1).toList();
        assertThat(all)
                .filteredOn(session -> sessions.timeLeft(session).isEmpty())
                .containsExactly(all.get(0));
    }
}
