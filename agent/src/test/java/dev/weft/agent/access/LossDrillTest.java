package dev.weft.agent.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.os.InMemory;
import dev.weft.agent.story.WorldStage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Loses each machine of the tutorial's network, which is then its founder. It comes back from a {@code backup}, from a
 * {@code first-backup} that is older than the other members, or is replaced by a {@code second-owner} or with the
 * {@code phrase}. It has {@code moved} or {@code stayed}. The laptop is {@code asleep}, or reaches home {@code direct}
 * or {@code relayed}. The server may be {@code alone}, or {@code named} in the DNS. The members are {@code unconfirmed}
 * if the founder was lost before it had listed them. Only a {@code backup} has a copy of the chat beside it. The same
 * machine may be lost {@code twice} in a row.
 */
@Tag("slow")
class LossDrillTest {
    private static final long SEED = Long.getLong("drill.seed", 1);

    static Stream<String> cases() {
        if (!Boolean.getBoolean("drill.all")) {
            return Stream.of(System.getProperty(
                            "drill.cases",
                            "cloud phrase stayed asleep twice,cloud backup moved asleep twice,cloud second-owner moved asleep,home first-backup moved relayed")
                    .split(",", -1));
        }
        return Stream.concat(
                        Stream.of("cloud", "home", "laptop")
                                .flatMap(with("backup", "first-backup", "second-owner", "phrase"))
                                .flatMap(with("stayed", "moved"))
                                .flatMap(with("direct", "relayed", "asleep"))
                                .filter(facts -> !facts.matches("laptop.*asleep")),
                        Stream.of(
                                "cloud backup stayed alone",
                                "cloud backup moved alone",
                                "cloud first-backup stayed relayed unconfirmed",
                                "home first-backup moved direct unconfirmed",
                                "cloud second-owner moved direct named"))
                .flatMap(with("twice"));
    }

    private static Function<String, Stream<String>> with(String... words) {
        return facts -> Stream.of(words).map(word -> facts + " " + word);
    }

    @ParameterizedTest
    @MethodSource("cases")
    void everyFlowIsAsBefore(String words, @TempDir(factory = InMemory.class) Path folder) throws IOException {
        List<String> facts = List.of(words.split(" ", -1));
        try (WorldStage stage = new WorldStage(folder, SEED)) {
            System.out.print("seed " + SEED + ", " + words + ": ");
            List<List<String>> typed = new LossDrill(stage, facts).run();
            System.out.println(typed);

            List<String> standing = new ArrayList<>(facts);
            for (List<String> loss : typed) {
                assertThat(loss.stream().filter(command -> !command.endsWith("guest")))
                        .hasSizeLessThanOrEqualTo(commands(standing));
                // The name in the DNS is a setting of the lost machine, which this user does not give its successor.
                standing.remove("named");
            }
        }
    }

    /** Each group of machines that has lost the server must be told its address once. */
    private static int commands(List<String> facts) {
        if (facts.contains("unconfirmed")) {
            return 4;
        }
        int first = facts.contains("phrase") || facts.contains("second-owner") ? 2 : 1;
        if (!facts.contains("cloud")) {
            return first + (facts.contains("first-backup") ? 1 : 0);
        }
        return first
                + (facts.contains("stayed") || facts.contains("named") || facts.contains("alone")
                        ? 0
                        : facts.contains("direct") ? 1 : 2);
    }
}
