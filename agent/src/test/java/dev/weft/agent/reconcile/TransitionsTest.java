package dev.weft.agent.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.os.InMemory;
import dev.weft.agent.testing.FakeKernel;
import dev.weft.agent.testing.KernelText;
import dev.weft.controlplane.Repeats;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Every role leads to the state that is recorded for it, from every other role and whichever change fails on the way.
 * {@code -Dmanual.write=true} records the states anew.
 */
class TransitionsTest {
    private static final Path RECORDS = Path.of("src/test/resources/dev/weft/agent/reconcile");

    private static final Map<String, Set<Role>> SETUPS = new TreeMap<>(Map.of(
            "member", EnumSet.of(Role.RESTRICTING, Role.ROUTE_USER),
            "relay", EnumSet.of(Role.RELAY),
            "router", EnumSet.of(Role.ROUTER, Role.RESTRICTING),
            "exit", EnumSet.of(Role.EXIT),
            "exit-user", EnumSet.of(Role.EXIT_USER),
            "gateway", EnumSet.of(Role.GATEWAY),
            "renamed", EnumSet.of(Role.RENAMED),
            "down", EnumSet.of(Role.DOWN)));

    @TempDir(factory = InMemory.class)
    private Path folder;

    static Stream<String> setups() {
        return SETUPS.keySet().stream();
    }

    @ParameterizedTest
    @MethodSource("setups")
    @Tag("slow")
    void roleReachesItsRecordedStateFromEveryOther(String to) throws IOException {
        Path record = RECORDS.resolve(to + ".txt");
        if (Boolean.getBoolean("manual.write")) {
            Files.createDirectories(RECORDS);
            Files.write(record, transition("down", to, 0, new ArrayList<>()));
        }
        List<String> recorded = Files.readAllLines(record);
        for (String from : SETUPS.keySet()) {
            List<String> changes = new ArrayList<>();
            assertThat(transition(from, to, 0, changes)).as("from %s", from).containsExactlyElementsOf(recorded);
            // Between two roles, much the same changes fail as on the ways up and down.
            int failures = from.equals("down") || to.equals("down") ? changes.size() : Repeats.of(0, changes.size());
            for (int failing = 1; failing <= failures; failing++) {
                assertThat(transition(from, to, failing, new ArrayList<>()))
                        .as("from %s, if this fails: %s", from, changes.get(failing - 1))
                        .containsExactlyElementsOf(recorded);
            }
        }
    }

    /** @param failing the number of the change that fails, once; 0 for none */
    private Collection<String> transition(String from, String to, int failing, List<String> changes) {
        FakeKernel kernel = FakeKernel.withTwoNetworks();
        new TestAgent(kernel.machine(), folder, SETUPS.getOrDefault(from, Set.of())).run(1);

        AtomicInteger count = new AtomicInteger();
        kernel.fails = change -> count.incrementAndGet() == failing;
        kernel.observer = changes::add;
        new TestAgent(kernel.machine(), folder, SETUPS.getOrDefault(to, Set.of())).run(2);
        // The rule for the agent's user depends on who runs the test.
        return KernelText.of(kernel, kernel).stream()
                .filter(line -> !line.contains("uidrange"))
                .toList();
    }
}
