package dev.weft.agent.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.os.InMemory;
import dev.weft.agent.os.MachineException;
import dev.weft.agent.testing.FakeKernel;
import dev.weft.agent.testing.KernelText;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Walks through random roles on the fake kernel, with drift, restarts and failing changes. {@code -Dwalk.seeds=N} runs
 * more walks, and {@code -Dwalk.seed=N} begins with that one.
 */
class ConvergenceTest {
    private static final int STEPS = 12;

    /** Enough for an interface to be switched off. */
    private static final int MAX_FAILING_PASSES = Enforcement.MAX_FAILED_PASSES + 2;

    /** Each makes one kind of change fail for a while. */
    private static final List<String> BROKEN = List.of(
            "nft",
            ".routing",
            "wg ",
            "remove",
            "rule add",
            "rule del",
            "route",
            "link",
            "forwarding",
            "guests",
            "addr");

    @TempDir(factory = InMemory.class)
    private Path folder;

    @TempDir(factory = InMemory.class)
    private Path otherFolder;

    @Test
    @Tag("slow")
    void passesConvergeWithoutOpeningAnythingAndDownLeavesNoTrace() {
        int first = Integer.getInteger("walk.seed", 0);
        for (int seed = first; seed < first + Integer.getInteger("walk.seeds", 40); seed++) {
            new Walk(seed).run();
        }
    }

    @Test
    void newPeersWaitWhileAFormerRouterCanRemoveNeitherItsTableNorItsRule() {
        FakeKernel kernel = FakeKernel.withTwoNetworks();
        kernel.forwardEverywhere();
        TestAgent agent = new TestAgent(kernel.machine(), folder, EnumSet.of(Role.ROUTER));
        agent.run(1);
        kernel.type("ip link delete dev wg0");
        kernel.fails = change -> change.contains(".routing") || change.contains("rule del");

        agent.assume(EnumSet.of(Role.EXIT)).run(MAX_FAILING_PASSES);

        assertThat(Exposure.of(kernel)).noneMatch(open -> open.endsWith("reaches the LAN"));
    }

    @Test
    void anInterfaceThatCouldNotBeRemovedKeepsNoSettingOfItsFormerRole() {
        FakeKernel kernel = FakeKernel.withTwoNetworks();
        new TestAgent(kernel.machine(), folder, EnumSet.of(Role.ROUTER)).run(1);
        kernel.fails = change -> change.contains("link delete");

        new TestAgent(kernel.machine(), folder, EnumSet.of(Role.RENAMED)).run(MAX_FAILING_PASSES);

        assertThat(kernel.ipv4Settings())
                .hasEntrySatisfying(
                        "wg0",
                        settings -> assertThat(settings.forwards() || settings.usesSourceMark())
                                .isFalse());
    }

    @Test
    void downFindsAFormerInterfaceThatNeverGotItsKey() {
        FakeKernel kernel = FakeKernel.withTwoNetworks();
        Set<String> untouched = KernelText.of(kernel, kernel);
        kernel.fails = change -> change.equals("key wg0");
        new TestAgent(kernel.machine(), folder, EnumSet.of(Role.EXIT_USER)).run(1);
        kernel.fails = change -> false;

        new TestAgent(kernel.machine(), folder, EnumSet.of(Role.RENAMED, Role.DOWN)).run(1);

        assertThat(KernelText.of(kernel, kernel)).isEqualTo(untouched);
    }

    private final class Walk {
        private final int seed;
        private final Random random;
        private final FakeKernel kernel;
        private final List<String> story = new ArrayList<>();
        private Set<Role> roles = EnumSet.of(Role.DOWN);
        private TestAgent agent;

        Walk(int seed) {
            this.seed = seed;
            random = new Random(seed);
            kernel = host();
            agent = new TestAgent(kernel.machine(), folder, roles);
        }

        private FakeKernel host() {
            FakeKernel host = FakeKernel.withTwoNetworks();
            if (seed % 5 == 0) {
                host.forwardEverywhere();
            }
            return host;
        }

        void run() {
            Set<String> untouched = KernelText.of(kernel, kernel);
            for (int step = 0; step < STEPS; step++) {
                assume(Role.random(random));
                drift();
                if (random.nextInt(4) > 0) {
                    passWithFailures();
                }
                if (random.nextInt(3) > 0) {
                    converge();
                }
            }
            assume(EnumSet.of(Role.DOWN));
            drift();
            agent.run(1);
            assertThat(KernelText.of(kernel, kernel)).as(this::describe).isEqualTo(untouched);
        }

        private void assume(Set<Role> next) {
            boolean restarts = roles.contains(Role.DOWN)
                    || !Role.interfaceName(roles).equals(Role.interfaceName(next))
                    || random.nextInt(4) == 0;
            agent = restarts ? new TestAgent(kernel.machine(), folder, next) : agent.assume(next);
            roles = next;
            story.add((restarts ? "restart as " : "become ") + next);
        }

        private void drift() {
            kernel.observer = change -> {};
            kernel.fails = change -> false;
            for (int count = random.nextInt(3); count > 0; count--) {
                String command = Drift.random(kernel, random);
                try {
                    kernel.type(command);
                    story.add("drift: " + command);
                } catch (MachineException e) {
                    story.add("refused: " + command);
                }
            }
            Set<String> allowed = new TreeSet<>(Exposure.of(kernel));
            allowed.addAll(Exposure.of(fresh()));
            kernel.observer = change -> {
                story.add("  " + change);
                assertThat(Exposure.of(kernel))
                        .as(this::describe)
                        .filteredOn(open -> !allowed.contains(open))
                        .isEmpty();
            };
        }

        /** The machine as an agent leaves it that has never had other roles, and met no failure. */
        private FakeKernel fresh() {
            FakeKernel fresh = host();
            new TestAgent(fresh.machine(), otherFolder, roles).run(1);
            return fresh;
        }

        private void passWithFailures() {
            String broken = random.nextBoolean() ? BROKEN.get(random.nextInt(BROKEN.size())) : "nothing";
            kernel.fails = change -> {
                boolean fails = change.contains(broken) || random.nextInt(12) == 0;
                if (fails) {
                    story.add("  FAILS: " + change);
                }
                return fails;
            };
            agent.run(1 + random.nextInt(MAX_FAILING_PASSES));
            kernel.fails = change -> false;
        }

        private void converge() {
            story.add("converge");
            agent.run(1);
            FakeKernel fresh = fresh();
            assertThat(KernelText.of(kernel, kernel)).as(this::describe).isEqualTo(KernelText.of(fresh, fresh));
            fresh.filterTables()
                    .forEach(name ->
                            assertThat(kernel.table(name)).as(this::describe).isEqualTo(fresh.table(name)));
            if (!roles.contains(Role.DOWN)) {
                assertThat(agent.warnings()).as(this::describe).isEmpty();
            }

            int changes = story.size();
            agent.shakeHands(kernel);
            agent.run(1);
            assertThat(story).as(() -> "a second pass, " + describe()).hasSize(changes);
        }

        private String describe() {
            return "seed " + seed + ":\n"
                    + String.join("\n", story.subList(Math.max(0, story.size() - 90), story.size()));
        }
    }
}
