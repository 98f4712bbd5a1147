package dev.weft.bench.lab;

import dev.weft.agent.http.client.AgentClient;
import dev.weft.agent.reconcile.GuardedTransfer;
import dev.weft.agent.reconcile.GuardedTransfer.Passage;
import dev.weft.agent.rules.RulesJson;
import dev.weft.bench.ProcessUse;
import dev.weft.bench.Series;
import dev.weft.lab.Lab;
import dev.weft.lab.LabDown;
import dev.weft.lab.LabUp;
import dev.weft.lab.process.Deadline;
import dev.weft.lab.process.LabException;
import dev.weft.lab.process.LabFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ./run bench rules}: runs inside namespaces created by {@code ./run}. */
@Command(
        name = "./run bench rules",
        description = "Measures access rules: how soon all members of a mesh enforce new ones, and what many rules cost"
                + " a transfer through a tunnel.",
        sortOptions = false)
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs the command
final class RulesBench extends MeshBench {
    private static final int MAX_RUNS = 1_000;
    private static final int MEMBERS = 500;
    private static final int MAX_RULES = 1_000;

    /** The second rule lets the transfer in. */
    private static final int MIN_RULES = 2;

    private static final int WARM_UP_BUILDS = 3;
    private static final int BUILDS = 5;
    private static final long WATCHED_MILLIS = 500;
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private static final double MAX_BUILT_MILLIS = 1_000;

    /**
     * One transfer differs from the next by several percent, so nobody notices less than a tenth. Any table costs a few
     * percent for tracking connections; one that went through the rules one by one would cost far more.
     */
    private static final double MAX_LOST_PERCENT = 10;

    @Option(
            names = "--runs",
            defaultValue = "10",
            description = "How often rules are signed in it (default: ${DEFAULT-VALUE}).")
    private int runs;

    @Option(
            names = "--turns",
            defaultValue = "40",
            description = "How often the transfer goes with rules, and as often without (default: ${DEFAULT-VALUE}).")
    private int turns;

    @Option(
            names = "--rules",
            defaultValue = "1000",
            description = "How many rules guard the transfer (default: ${DEFAULT-VALUE}).")
    private int ruleCount;

    public static void main(String[] arguments) {
        Locale.setDefault(Locale.Category.FORMAT, Locale.ROOT);
        System.exit(new CommandLine(new RulesBench()).execute(arguments));
    }

    @Override
    protected void measure() throws IOException {
        require(runs >= 0 && runs <= MAX_RUNS, "--runs takes 0 to " + MAX_RUNS);
        require(turns >= 0 && turns <= MAX_RUNS, "--turns takes 0 to " + MAX_RUNS);
        require(
                ruleCount >= MIN_RULES && ruleCount <= MAX_RULES,
                "--rules takes %d to %d".formatted(MIN_RULES, MAX_RULES));
        if (turns > 0) {
            transfer();
        }
        if (runs > 0) {
            mesh();
        }
    }

    @Override
    protected Map<String, Object> settings() {
        return Map.of("runs", runs, "turns", turns, "members", MEMBERS, "rules", ruleCount);
    }

    private void transfer() throws IOException {
        System.err.println(ruleCount + " rules among " + MEMBERS + " members, " + turns + " times on and off");
        Total with = new Total();
        Total without = new Total();
        Series lost = new Series();
        try (GuardedTransfer transfer = new GuardedTransfer(folder, MEMBERS, ruleCount)) {
            // The first builds only warm up the JVM.
            for (int build = -WARM_UP_BUILDS; build < BUILDS; build++) {
                double cpu = ProcessUse.cpuSecondsWithChildren(
                        ProcessHandle.current().pid());
                long millis = transfer.guard(true);
                cpu = ProcessUse.cpuSecondsWithChildren(ProcessHandle.current().pid()) - cpu;
                if (build >= 0) {
                    figures.add("builtMillis", "signed rules -> enforced, ms", 0, MAX_BUILT_MILLIS, (double) millis);
                    figures.add("builtCpuMillis", "processor time for that, ms", 0, cpu * 1_000);
                }
                transfer.guard(false);
            }
            transfer.send();
            for (int turn = 0; turn < turns; turn++) {
                // Alternate the order, so that steady drift affects both cases equally.
                double share = 1;
                for (boolean on : turn % 2 == 0 ? new boolean[] {false, true} : new boolean[] {true, false}) {
                    transfer.guard(on);
                    Passage passage = transfer.watch(WATCHED_MILLIS);
                    (on ? with : without).add(passage);
                    double rate = passage.bytes() / passage.seconds();
                    share = on ? share * rate : share / rate;
                }
                lost.add(100 * (1 - share));
            }
        }
        figures.add("megabitsWithout", "without rules, Mbit/s", 0, without.megabits());
        figures.add("megabitsWith", "with rules, Mbit/s", 0, with.megabits());
        figures.add(
                "lostPercent",
                "throughput lost to rules in the median turn, %",
                1,
                MAX_LOST_PERCENT,
                lost.median().orElseThrow());
        figures.add(
                "cpuPercent",
                "more processor time of the receiving tunnel for a byte, %",
                1,
                100 * (with.cpuPerByte() / without.cpuPerByte() - 1));
    }

    /** Totals over several measurement intervals. */
    private static final class Total {
        private double bytes;
        private double seconds;
        private double cpuSeconds;

        void add(Passage passage) {
            bytes += passage.bytes();
            seconds += passage.seconds();
            cpuSeconds += passage.cpuSeconds();
        }

        double megabits() {
            return bytes * 8 / 1e6 / seconds;
        }

        double cpuPerByte() {
            return cpuSeconds / bytes;
        }
    }

    private void mesh() throws IOException {
        LabFolder place = LabFolder.of("bench");
        Lab lab = LabUp.run(place, nodes, System.err::println);
        try {
            List<Integer> all = IntStream.rangeClosed(1, nodes).boxed().toList();
            String lifting = Files.writeString(folder.resolve("lifting.rules"), "default allow\n")
                    .toString();
            String closing = Files.writeString(folder.resolve("closing.rules"), "deny node2 to all\n")
                    .toString();
            for (int run = 1; run <= runs; run++) {
                System.err.println("rules " + run + " of " + runs);
                double seconds = apply(lab, closing, () -> all.stream().allMatch(node -> enforces(place, node)));
                figures.add("enforcedSeconds", "weft rules apply -> all " + nodes + " enforce them, s", 2, seconds);
                apply(lab, lifting, () -> all.stream().noneMatch(node -> hasTable(lab, node)));
            }
        } finally {
            LabDown.run(place);
        }
    }

    private static double apply(Lab lab, String file, BooleanSupplier done) {
        long start = System.nanoTime();
        int code = lab.attempt(1, List.of("weft", "rules", "apply", file)).exitCode();
        if (code != 0 || !Deadline.of(LIMIT).until(done)) {
            throw new LabException("not all agents follow " + file + " within " + LIMIT.toSeconds() + " s");
        }
        return (System.nanoTime() - start) / 1e9;
    }

    /** Asks the node's own agent, because an agent's information about other nodes is second-hand. */
    private static boolean enforces(LabFolder place, int node) {
        String name = "node" + node;
        RulesJson rules = new AgentClient(place.node(name).socket()).get("/v1/rules", RulesJson.class);
        return !rules.rules().isEmpty() && !rules.open().contains(name);
    }

    private static boolean hasTable(Lab lab, int node) {
        return lab.attempt(node, List.of("nft", "list", "tables")).output().contains("weft_wg0");
    }
}
