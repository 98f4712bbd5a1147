package dev.weft.agent.http.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.agent.testing.StoredStates;
import dev.weft.controlplane.identity.SecretFiles;
import dev.weft.controlplane.time.Clock;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class SessionsTest {
    private static final Duration HOUR = Duration.ofHours(1);

    private Duration running = Duration.ZERO;
    private Duration wall = Duration.ofDays(20_000);

    private final Random random = new Random(1);
    private final Clock clock = new Clock() {
        @Override
        public long monotonicMillis() {
            return running.toMillis();
        }

        @Override
        public long wallMillis() {
            return wall.toMillis();
        }
    };

    private final Path file;
    private Sessions sessions;

    SessionsTest(@TempDir Path folder) {
        file = folder.resolve(Sessions.FILE);
        sessions = new Sessions(clock, random, file);
    }

    private void restart() {
        running = Duration.ZERO;
        sessions = new Sessions(clock, random, file);
    }

    private String link() {
        return sessions.link(new Pass.Terms(HOUR, true, null)).secret();
    }

    private Optional<String> open(String link) {
        return sessions.open(link).map(Sessions.Issued::secret);
    }

    private Optional<Duration> timeLeft(String secret) {
        return sessions.find(secret).filter(pass -> !pass.isLink()).map(sessions::timeLeft);
    }

    private void pass(Duration time) {
        running = running.plus(time);
        wall = wall.plus(time);
    }

    private String session() {
        return open(link()).orElseThrow();
    }

    @Test
    void aSessionThatVersion06OpenedGoesOn() throws IOException {
        JsonNode answers = new ObjectMapper()
                .readTree(StoredStates.folder("0.6").resolve("answers.json").toFile());
        StoredStates.copy("0.6", "weft/" + Sessions.FILE, file);
        wall = Duration.between(
                        Instant.EPOCH,
                        Instant.parse(answers.at("/sessions/0/endsAt").asString()))
                .minus(HOUR);
        restart();

        Pass pass = sessions.find(answers.at("/session/token").asString()).orElseThrow();
        assertThat(pass.terms().isAdmin()).isTrue();
        assertThat(Optional.ofNullable(pass.terms().device()).map(Device::name)).contains("node2");
        assertThat(sessions.timeLeft(pass)).isEqualTo(HOUR);
    }

    @Test
    void linkOpensOneSessionAndIsNoneItself() {
        String link = link();
        assertThat(timeLeft(link)).isEmpty();

        String session = open(link).orElseThrow();

        assertThat(timeLeft(session)).contains(HOUR);
        assertThat(timeLeft(link)).isEmpty();
        assertThat(open(link)).isEmpty();
        assertThat(open(session)).isEmpty();
    }

    @Test
    void linkExpires() {
        String link = link();
        pass(Sessions.LINK_LIFETIME);
        assertThat(open(link)).isEmpty();
    }

    @Test
    void sessionCountsFromItsOpeningAndEndsByItself() {
        String link = link();
        pass(Duration.ofMinutes(9));
        String session = open(link).orElseThrow();

        pass(HOUR.minusSeconds(1));
        assertThat(timeLeft(session)).contains(Duration.ofSeconds(1));
        pass(Duration.ofSeconds(1));
        assertThat(timeLeft(session)).isEmpty();
    }

    @Test
    void sessionEndsWhileTheMachineSleeps() {
        String session = session();
        wall = wall.plus(HOUR);
        assertThat(timeLeft(session)).isEmpty();
    }

    @Test
    void clockThatIsSetBackProlongsNothing() {
        String session = session();
        pass(HOUR);
        wall = wall.minusDays(1);
        assertThat(timeLeft(session)).isEmpty();
    }

    @Test
    void endingTakesSessionsAndUnusedLinks() {
        String session = session();
        String link = link();

        assertThat(sessions.endAll()).hasSize(2);

        assertThat(timeLeft(session)).isEmpty();
        assertThat(open(link)).isEmpty();
    }

    @Test
    void oneSessionTooManyEndsTheOldest() {
        List<String> all =
                Stream.generate(this::session).limit(Sessions.MAX_TOKENS + 1).toList();
        assertThat(all).filteredOn(session -> timeLeft(session).isEmpty()).containsExactly(all.get(0));
    }

    @Test
    void restartKeepsWhatWasOpenAndRevivesNothing() throws IOException {
        String used = link();
        String session = open(used).orElseThrow();
        String unused = link();
        String ended = session();
        assertThat(sessions.end(sessions.find(ended).orElseThrow()::equals)).hasSize(1);
        pass(Duration.ofMinutes(5));

        restart();

        assertThat(Files.readString(file)).doesNotContain(used, session, unused, ended);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        assertThat(timeLeft(session)).contains(Duration.ofMinutes(55));
        assertThat(timeLeft(ended)).isEmpty();
        assertThat(open(used)).isEmpty();
        assertThat(open(unused)).isPresent();
    }

    /** The hash is what 'printf secret | sha256sum' prints. */
    @Test
    void fileOfFormat1IsRead() {
        String line = "session 2bb80d537b1da3e38bd30361aa855686bde0eacd7162fef6a25fe97bf527a25b 1728000060 3600 read "
                + "aerukz4jvpg66ejcgncfkztxra phone xTIBA5rboUvnH4htodjb6e697QjLERt1NAB4mZqp8Dg= "
                + "73olvgdwkqzbbcdxmzkuimzcce 73olvgdwkqzbbcdxmzkuimzcce";
        SecretFiles.write(file, ("weft console sessions 1\n" + line + "\nend\n").getBytes(StandardCharsets.UTF_8));

        restart();

        assertThat(timeLeft("secret")).contains(Duration.ofMinutes(1));
        assertThat(sessions.all()).singleElement().satisfies(pass -> {
            assertThat(pass.terms().isAdmin()).isFalse();
            assertThat(pass.terms().device()).extracting(Device::name).isEqualTo("phone");
            assertThat(pass.line()).isEqualTo(line);
        });
    }

    @Test
    void damagedFileAdmitsNobodyAndStaysUntilAllSessionsAreEnded() throws IOException {
        String session = session();
        String damaged = Files.readString(file).replace("end\n", "session\nend\n");
        Files.writeString(file, damaged);

        restart();

        assertThat(timeLeft(session)).isEmpty();
        assertThatThrownBy(this::link).hasMessageContainingAll("is damaged", "sudo weft page --end");
        assertThat(file).hasContent(damaged);
        assertThat(sessions.endAll()).isEmpty();
        assertThat(timeLeft(session())).isPresent();
    }

    /** A folder in the place of the temporary file imitates a full disk. */
    @Test
    void sessionThatEndsWhileNothingCanBeWrittenStaysEnded() throws IOException {
        String ended = session();
        String other = session();
        Files.createDirectories(file.resolveSibling("." + Sessions.FILE + ".new/in-the-way"));

        assertThat(sessions.end(sessions.find(ended).orElseThrow()::equals)).hasSize(1);

        assertThat(timeLeft(other)).isPresent();
        restart();
        assertThat(timeLeft(ended)).isEmpty();
    }
}
