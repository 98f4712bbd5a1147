package dev.weft.bench.fleet;

import dev.weft.bench.BenchCommand;
import dev.weft.bench.EarlierVersion;
import dev.weft.bench.Figures;
import dev.weft.bench.ProcessUse;
import dev.weft.controlplane.MeshSize;
import dev.weft.lab.LabUp;
import dev.weft.lab.network.Faults;
import dev.weft.lab.process.Deadline;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ./run bench fleet}: the life of a large mesh, from its first join to a healed split. */
@Command(
        name = "./run bench fleet",
        description =
                "Measures a mesh of whole agents with WireGuard, and then one of Serf if that is installed: coming up, a join, rest, a kill, a restart of all, and a split.",
        sortOptions = false)
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs the command
final class FleetBench extends BenchCommand {
    private static final int RUNS = 3;
    /** How long the work after a join is counted; the cost of an equal idle period is subtracted. */
    private static final Duration JOIN_WINDOW = Duration.ofSeconds(6);

    private static final Duration PING_LIMIT = Duration.ofMinutes(10);
    private static final Duration SPLIT_HELD = Duration.ofSeconds(10);

    /** An agent's counters are up to a second old, and its last pass follows the view. */
    private static final Duration COUNTED_AFTER = Duration.ofSeconds(2);

    /** On each of the two links of a path, which together lose 21 %. */
    private static final int LINK_LOSS_PERCENT = 11;

    /** What can be measured after the mesh has come up. */
    enum Part {
        REST,
        JOIN,
        KILL,
        LOSS,
        SILENCE,
        SPLIT,
        RESTART
    }

    @Parameters(hidden = true, description = "An empty folder.")
    Path folder;

    @Option(
            names = "--nodes",
            split = ",",
            defaultValue = "10,100",
            description = "Sizes of the mesh (default: ${DEFAULT-VALUE}).")
    private List<Integer> sizes;

    @Option(
            names = "--parts",
            split = ",",
            defaultValue = "rest,join,kill,split,restart",
            description = "What to measure once it is up; there are also silence and loss (default: ${DEFAULT-VALUE}).")
    private List<Part> parts;

    @Option(names = "--only", paramLabel = "NAME", description = "Measure only weft, or only serf.")
    private String only = "";

    @Option(names = "--earlier", description = "Also measure version 0.5.")
    private boolean earlier;

    @Option(names = "--mixed", description = "Also measure a mesh in which every other agent is of version 0.5.")
    private boolean mixed;

    @Option(
            names = "--settle",
            defaultValue = "180",
            description =
                    "Seconds until an agent counts as at rest: Java is still compiling, and the sessions of the first members lapse (default: ${DEFAULT-VALUE}).")
    private int settleSeconds;

    @Option(
            names = "--rest",
            defaultValue = "60",
            description = "Seconds at rest, and with loss (default: ${DEFAULT-VALUE}).")
    private int restSeconds;

    private final Figures figures = new Figures();

    public static void main(String[] arguments) {
        Locale.setDefault(Locale.Category.FORMAT, Locale.ROOT);
        System.exit(new CommandLine(new FleetBench())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .execute(arguments));
    }

    @Override
    public Integer call() throws IOException {
        int most = LabUp.MAX_NODES - 2 * RUNS;
        require(
                sizes.stream().allMatch(size -> size > RUNS && size <= most),
                "--nodes takes %d to %d".formatted(RUNS + 1, most));
        require(List.of("", "weft", "serf").contains(only), "--only takes weft or serf");
        require(settleSeconds >= 0 && restSeconds > 0, "--settle and --rest take a number of seconds");
        require(!only.equals("serf") || SerfFleet.isInstalled(), "serf is not installed: apt-get install serf");
        require(
                !(earlier || mixed) || EarlierVersion.V0_5.isBuilt(),
                "--earlier and --mixed need version 0.5, which a shallow clone lacks");
        for (int size : sizes) {
            if (!only.equals("serf")) {
                try (WeftFleet fleet = new WeftFleet(size + 2 * RUNS)) {
                    new Run(fleet, size).all();
                }
            }
            if (!only.equals("weft") && SerfFleet.isInstalled()) {
                try (SerfFleet fleet = new SerfFleet(size + RUNS)) {
                    new Run(fleet, size).all();
                }
            }
            if (earlier) {
                try (EarlierFleet fleet = new EarlierFleet(size + RUNS, false)) {
                    new Run(fleet, size).all();
                }
            }
            if (mixed) {
                try (EarlierFleet fleet = new EarlierFleet(size + RUNS, true)) {
                    new Run(fleet, size).all();
                }
            }
        }
        int cores = Runtime.getRuntime().availableProcessors();
        figures.table().forEach(System.out::println);
        System.out.println("cores: " + cores);
        return end(figures, Map.of("cores", cores, "settleSeconds", settleSeconds, "restSeconds", restSeconds));
    }

    /** One fleet of one size. */
    private final class Run {
        private final Fleet fleet;
        private final int size;
        private List<Integer> nodes;
        private double restCpuPerSecond;

        Run(Fleet fleet, int size) {
            this.fleet = fleet;
            this.size = size;
            this.nodes = Fleet.numbers(1, size);
        }

        void all() {
            up();
            for (Part part : EnumSet.copyOf(parts)) {
                switch (part) {
                    case REST -> atRest();
                    case JOIN -> joins();
                    case KILL -> kills();
                    case SILENCE -> silences();
                    case SPLIT -> split();
                    case LOSS -> loss();
                    case RESTART -> restartAll();
                }
            }
        }

        private void add(String key, String words, int decimals, double value) {
            String label = "%s, %d: %s".formatted(fleet.name(), size, words);
            System.err.printf("%s: %.3f%n", label, value);
            figures.add(key + fleet.name() + size, label, decimals, value);
        }

        private void addSeconds(String key, String words, long fromMillis, long toMillis) {
            add(key + "Seconds", words + ", s", 2, (toMillis - fromMillis) / 1e3);
        }

        private void up() {
            if (fleet instanceof WeftFleet weft && !(fleet instanceof EarlierFleet)) {
                for (int run = 1; run <= RUNS; run++) {
                    double floor = weft.loneStartCpuSeconds(size + RUNS + run)
                            * size
                            / Runtime.getRuntime().availableProcessors();
                    add("floorSeconds", "CPU of one lone start x nodes / cores, s", 1, floor);
                }
            }
            long start = Fleet.nowMillis();
            fleet.found(size);
            addSeconds("up", "first start -> one view", start, fleet.awaitOneView(nodes));
            add("upCpuSeconds", "CPU per node until then, s", 2, Fleet.cpuSeconds(fleet.pids(nodes)) / size);
            add("upFalseVerdicts", "false verdicts shown until then", 0, (double) fleet.beliefs.verdictsShown());
            if (fleet instanceof WeftFleet weft) {
                add("upSuspicions", "false suspicions written until then", 0, (double) weft.count("suspicion.written"));
                add("upRemade", "peers remade until then", 0, (double) weft.count("handshake.again"));
                add("upPlans", "plans applied until then", 0, (double) weft.count("plan.applied"));
            }
        }

        private void atRest() {
            // Serf is at rest as soon as its gossip has died down.
            rest(Duration.ofSeconds(fleet instanceof WeftFleet ? settleSeconds : Math.min(settleSeconds, 20)));
            List<Long> pids = fleet.pids(nodes);
            double cpu = Fleet.cpuSeconds(pids);
            long bytes = fleet.sentBytes(nodes);
            Deadline clock = Deadline.unlimited();
            rest(Duration.ofSeconds(restSeconds));
            double nodeSeconds = size * clock.elapsedMillis() / 1e3;
            restCpuPerSecond = (Fleet.cpuSeconds(pids) - cpu) / nodeSeconds;
            add("restCpuPercent", "at rest: CPU per node, % of a core", 2, 100 * restCpuPerSecond);
            add("restBytes", "at rest: bytes/s sent per node", 0, (fleet.sentBytes(nodes) - bytes) / nodeSeconds);
            add(
                    "restMegabytes",
                    "at rest: private memory per node, MB",
                    0,
                    pids.stream().mapToDouble(ProcessUse::privateMegabytes).sum() / size);
        }

        private void joins() {
            List<Long> pids = fleet.pids(nodes);
            for (int number = size + 1; number <= size + RUNS; number++) {
                fleet.enrol(number);
                double cpu = Fleet.cpuSeconds(pids);
                long start = Fleet.nowMillis();
                fleet.join(number);
                if (fleet instanceof WeftFleet weft) {
                    addSeconds("joinPing", "one more starts -> its first ping", start, weft.awaitFirstPing(number, 1));
                }
                nodes = Fleet.numbers(1, number);
                addSeconds(
                        "join",
                        "one more starts -> alive everywhere",
                        start,
                        fleet.await(nodes, nodes, Beliefs.State.ALIVE));
                rest(JOIN_WINDOW);
                double atRest = restCpuPerSecond * (Fleet.nowMillis() - start) / 1e3;
                add(
                        "joinCpuMillis",
                        "CPU per member for that join, ms",
                        1,
                        1e3 * ((Fleet.cpuSeconds(pids) - cpu) / size - atRest));
            }
        }

        private void kills() {
            for (int number = 2; number <= RUNS + 1; number++) {
                List<Integer> victim = List.of(number);
                List<Integer> others =
                        nodes.stream().filter(other -> !victim.contains(other)).toList();
                long start = Fleet.nowMillis();
                fleet.kill(victim);
                addSeconds(
                        "kill", "kill -9 -> dead everywhere", start, fleet.await(others, victim, Beliefs.State.DEAD));
                fleet.restart(victim);
                fleet.await(nodes, nodes, Beliefs.State.ALIVE);
                rest(Duration.ofSeconds(3));
            }
        }

        /** Two members only, since a third that refutes would make the agents patient, and the next part slow. */
        private void silences() {
            for (int number : List.of(2, 3)) {
                List<Integer> victim = List.of(number);
                List<Integer> others =
                        nodes.stream().filter(other -> other != number).toList();
                long start = Fleet.nowMillis();
                fleet.lab.changeFaults(faults -> faults.withGroups(List.of(victim)));
                addSeconds(
                        "silence",
                        "silence -> dead everywhere",
                        start,
                        fleet.await(others, victim, Beliefs.State.DEAD));
                // Left running, it would accuse all the others.
                fleet.kill(victim);
                fleet.lab.changeFaults(faults -> Faults.NONE);
                fleet.restart(victim);
                fleet.await(nodes, nodes, Beliefs.State.ALIVE);
                rest(Duration.ofSeconds(3));
            }
        }

        private void loss() {
            fleet.readLogs();
            long verdicts = fleet.beliefs.verdictsShown();
            nodes.forEach(number -> fleet.lab.changeFaults(faults -> faults.withLoss(number, LINK_LOSS_PERCENT)));
            rest(Duration.ofSeconds(restSeconds));
            fleet.lab.changeFaults(faults -> Faults.NONE);
            fleet.awaitOneView(nodes);
            add("lossFalseVerdicts", "false verdicts shown at 21 % loss", 0, (double)
                    (fleet.beliefs.verdictsShown() - verdicts));
        }

        /** Each node of one half pings one of the other throughout. */
        private void split() {
            int half = nodes.size() / 2;
            List<Integer> one = nodes.subList(0, half);
            List<Integer> other = nodes.subList(half, nodes.size());
            // Each ping is work for the processors that all share.
            Duration interval = Duration.ofMillis(size <= MeshSize.SMALL ? 100 : 1_000);
            List<Pings> pings = fleet instanceof WeftFleet weft
                    ? one.stream()
                            .map(number -> weft.ping(number, number + half, interval, PING_LIMIT))
                            .toList()
                    : List.of();
            pings.forEach(ping -> ping.awaitReply(0));
            long entries = entriesHeldBy(one);
            Cost splitCost = new Cost();
            long cut = Fleet.nowMillis();
            fleet.lab.changeFaults(faults -> faults.withGroups(List.of(one, other)));
            long known =
                    Math.max(fleet.await(one, other, Beliefs.State.DEAD), fleet.await(other, one, Beliefs.State.DEAD));
            addSeconds("split", "split -> each half shows the other dead", cut, known);
            splitCost.report("split", "for the split");
            rest(SPLIT_HELD);
            long written = entriesHeldBy(one) + entriesHeldBy(other) - 2 * entries;
            fleet.readLogs();
            long verdicts = fleet.beliefs.verdictsShown();
            List<String> metrics = fleet.metrics(nodes);
            Cost healCost = new Cost();
            long healed = Fleet.nowMillis();
            fleet.lab.changeFaults(faults -> Faults.NONE);
            addSeconds(
                    "healShown", "heal -> all show all alive", healed, fleet.await(nodes, nodes, Beliefs.State.ALIVE));
            addSeconds("heal", "heal -> one view", healed, fleet.awaitOneView(nodes));
            pings.stream()
                    .mapToLong(ping -> ping.awaitReply(healed))
                    .max()
                    .ifPresent(last -> addSeconds("healPing", "heal -> the last pair's ping", healed, last));
            healCost.report("heal", "for the heal");
            pings.forEach(Pings::stop);
            add("healFalseVerdicts", "false verdicts shown during the heal", 0, (double)
                    (fleet.beliefs.verdictsShown() - verdicts));
            if (fleet instanceof WeftFleet) {
                add("splitEntries", "entries written for the split", 0, (double) written);
                add("healEntries", "entries written for the heal", 0, (double)
                        (entriesHeldBy(one) - entries - written));
                rest(COUNTED_AFTER);
                List<String> after = fleet.metrics(nodes);
                for (Work work : Work.values()) {
                    add(
                            "heal" + work.key,
                            work.words + " per member for the heal",
                            1,
                            (work.sum(after) - work.sum(metrics)) / nodes.size());
                }
            }
        }

        private long entriesHeldBy(List<Integer> side) {
            return fleet instanceof WeftFleet weft ? weft.entriesHeldBy(side.get(0)) : 0;
        }

        /** All that the nodes use from now on, including what they would use at rest and for the pings. */
        private final class Cost {
            private final List<Long> pids = fleet.pids(nodes);
            private final double cpuSeconds = Fleet.cpuSeconds(pids);
            private final long packets = fleet.sentPackets(nodes);

            void report(String key, String when) {
                add(
                        key + "CpuMillis",
                        "CPU per member " + when + ", ms",
                        0,
                        1e3 * (Fleet.cpuSeconds(pids) - cpuSeconds) / nodes.size());
                add(
                        key + "Packets",
                        "packets sent per member " + when,
                        0,
                        (fleet.sentPackets(nodes) - packets) / (double) nodes.size());
            }
        }

        private void restartAll() {
            fleet.kill(nodes);
            fleet.readLogs();
            long verdicts = fleet.beliefs.verdictsShown();
            long start = Fleet.nowMillis();
            fleet.restart(nodes);
            addSeconds("restart", "all start at once -> one view", start, fleet.awaitOneView(nodes));
            fleet.readLogs();
            add("restartVerdicts", "verdicts shown meanwhile", 0, (double) (fleet.beliefs.verdictsShown() - verdicts));
        }
    }
}
