package dev.weft.bench.lab;

import dev.weft.bench.ProcessUse;
import dev.weft.controlplane.ledger.event.LedgerLimits;
import dev.weft.controlplane.nodeplane.Enrolment;
import dev.weft.lab.Lab;
import dev.weft.lab.LabDown;
import dev.weft.lab.LabUp;
import dev.weft.lab.Mesh;
import dev.weft.lab.MeshStart;
import dev.weft.lab.network.LabState;
import dev.weft.lab.process.Deadline;
import dev.weft.lab.process.GrowingLog;
import dev.weft.lab.process.LabException;
import dev.weft.lab.process.LabFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ./run bench agent}: runs inside namespaces created by {@code ./run}. */
@Command(
        name = "./run bench agent",
        description =
                "Measures whole agents in a lab on this machine: a start, memory and CPU at rest, a start with a long ledger, and a newcomer's first ping.",
        sortOptions = false)
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs the command
final class AgentBench extends MeshBench {
    private static final int MAX_RUNS = 100;
    private static final int MAX_REST_SECONDS = 600;
    private static final int MAX_SETTLE_SECONDS = 3_600;
    private static final Duration SEEN_LIMIT = Duration.ofSeconds(30);
    private static final int JOINED_MESH = 5;
    private static final Duration BETWEEN_JOINS = Duration.ofSeconds(3);
    private static final Pattern READY = Pattern.compile("event=ready .*tookMillis=\"?(\\d+)");

    /**
     * Somebody who has typed {@code weft join} or restarted the service waits for this, and the mesh's resolver is away
     * meanwhile. It holds for a first ping too, which is the next thing that they try.
     */
    private static final double MAX_WAIT_SECONDS = 2;

    /** A ledger up to this length must not make them wait longer. */
    private static final int USUAL_ENTRIES = 5_000;

    /** With a longer one, the limit is the time after which a resolver's clients give up their first try. */
    static final double MAX_LONG_WAIT_SECONDS = 5;

    /** Above this, an idle agent stands out in {@code top}, and eats into the allowance of a small rented machine. */
    private static final double MAX_REST_CPU_PERCENT = 1;

    /** An eighth of a machine with 512 MB, which has its own work to do. */
    private static final double MAX_PRIVATE_MEGABYTES = 64;

    /** What can be measured. */
    enum Part {
        START,
        REST,
        LEDGER,
        JOIN
    }

    @Option(
            names = "--parts",
            split = ",",
            defaultValue = "start,rest,ledger,join",
            description = "What to measure; --nodes concerns only the first two (default: ${DEFAULT-VALUE}).")
    private List<Part> parts;

    @Option(
            names = "--entries",
            split = ",",
            defaultValue = "500,5000,50000",
            description = "Lengths of the ledger (default: ${DEFAULT-VALUE}).")
    private List<Integer> lengths;

    @Option(
            names = "--runs",
            defaultValue = "5",
            description = "How often an agent is started, or joins (default: ${DEFAULT-VALUE}).")
    private int runs;

    @Option(
            names = "--settle",
            defaultValue = "180",
            description =
                    "Seconds until an agent counts as at rest; for the first minutes Java is still compiling (default: ${DEFAULT-VALUE}).")
    private int settleSeconds;

    @Option(names = "--rest", defaultValue = "60", description = "Seconds at rest (default: ${DEFAULT-VALUE}).")
    private int restSeconds;

    public static void main(String[] arguments) {
        Locale.setDefault(Locale.Category.FORMAT, Locale.ROOT);
        System.exit(new CommandLine(new AgentBench())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .execute(arguments));
    }

    @Override
    protected void measure() throws IOException, InterruptedException {
        require(runs >= 1 && runs <= MAX_RUNS, "--runs takes 1 to " + MAX_RUNS);
        require(restSeconds >= 1 && restSeconds <= MAX_REST_SECONDS, "--rest takes 1 to " + MAX_REST_SECONDS);
        require(settleSeconds >= 0 && settleSeconds <= MAX_SETTLE_SECONDS, "--settle takes 0 to " + MAX_SETTLE_SECONDS);
        require(
                lengths.stream().allMatch(length -> length >= 1 && length <= LedgerLimits.MAX_PAST_ENTRIES),
                "--entries takes 1 to " + LedgerLimits.MAX_PAST_ENTRIES);
        LabFolder place = LabFolder.of("bench");
        if (parts.contains(Part.START) || parts.contains(Part.REST)) {
            Lab lab = LabUp.run(place, nodes, System.err::println);
            try {
                if (parts.contains(Part.START)) {
                    restarts(lab);
                }
                if (parts.contains(Part.REST)) {
                    rest(lab);
                }
            } finally {
                LabDown.run(place);
            }
        }
        if (parts.contains(Part.LEDGER)) {
            Lab lab = LabUp.bareHosts(place, lengths.size(), System.err::println);
            try {
                for (int index = 0; index < lengths.size(); index++) {
                    longLedger(lab, index + 1, lengths.get(index));
                }
            } finally {
                LabDown.run(place);
            }
        }
        if (parts.contains(Part.JOIN)) {
            Lab lab = LabUp.bareHosts(place, JOINED_MESH + runs, System.err::println);
            try {
                joins(lab);
            } finally {
                LabDown.run(place);
            }
        }
    }

    @Override
    protected Map<String, Object> settings() {
        return Map.of("runs", runs, "settleSeconds", settleSeconds, "restSeconds", restSeconds);
    }

    private void restarts(Lab lab) throws IOException, InterruptedException {
        Mesh mesh = new Mesh(lab);
        List<Integer> all = IntStream.rangeClosed(1, nodes).boxed().toList();
        for (int run = 1; run <= runs; run++) {
            System.err.println("start " + run + " of " + runs);
            int number = 1 + run % nodes;
            lab.end(List.of(number), false);
            figures.add(
                    "readySeconds", "process started -> ready, s", 2, MAX_WAIT_SECONDS, secondsUntilReady(lab, number));
            figures.add("helloSeconds", "Java's hello, s", 3, JavaHello.seconds());
            if (!Deadline.of(SEEN_LIMIT).until(() -> mesh.allAlive(all))) {
                throw new LabException("not all are alive again after " + SEEN_LIMIT.toSeconds() + " s");
            }
        }
    }

    /** Starts the agent, and returns how long it took by its own account. */
    static double secondsUntilReady(Lab lab, int number) {
        Path file = lab.folder().node(lab.node(number).name()).agentLog();
        GrowingLog log = new GrowingLog(file);
        log.newLines();
        lab.start(List.of(number));
        List<Long> millis = new ArrayList<>();
        if (!Deadline.of(SEEN_LIMIT).until(() -> millis.addAll(readyMillis(log.newLines())))) {
            throw new LabException("the log " + file + " does not say when the agent was ready");
        }
        return millis.get(0) / 1e3;
    }

    private static List<Long> readyMillis(List<String> lines) {
        return lines.stream()
                .map(READY::matcher)
                .filter(Matcher::find)
                .map(match -> Long.parseLong(match.group(1)))
                .toList();
    }

    private static double cpuSeconds(Lab lab, int number) {
        return ProcessUse.cpuSecondsWithChildren(
                Objects.requireNonNull(lab.node(number).agent()).pid());
    }

    private void longLedger(Lab lab, int number, int length) throws IOException {
        System.err.println("a ledger of " + length + " entries");
        LongHistory history =
                LongHistory.found(lab.folder().node(LabState.nameOf(number)).state(), length);
        for (int run = 1; run <= runs; run++) {
            history.store();
            String key = "ledger" + length;
            String words = "%,d entries: ".formatted(length);
            figures.add(
                    key + "Seconds",
                    words + "started -> ready, s",
                    2,
                    length <= USUAL_ENTRIES ? MAX_WAIT_SECONDS : MAX_LONG_WAIT_SECONDS,
                    secondsUntilReady(lab, number));
            figures.add(key + "CpuSeconds", words + "CPU until it answers, s", 2, cpuSeconds(lab, number));
            lab.end(List.of(number), false);
        }
    }

    /** Each newcomer leaves again, so that the next one finds a mesh of the same size. */
    private void joins(Lab lab) {
        new MeshStart(lab, System.err::println).run(JOINED_MESH);
        List<String> ping =
                List.of("ping", "-n", "-c1", "-W0.1", new Mesh(lab).addresses(1).get(0));
        for (int number = JOINED_MESH + 1; number <= JOINED_MESH + runs; number++) {
            int newcomer = number;
            System.err.println("join " + (newcomer - JOINED_MESH) + " of " + runs);
            Enrolment.join(
                    lab.folder().node(LabState.nameOf(newcomer)).state(),
                    lab.agents().invite(lab.node(1), 1));
            rest(BETWEEN_JOINS);
            Deadline clock = Deadline.of(SEEN_LIMIT);
            lab.start(List.of(newcomer));
            if (!clock.until(() -> lab.attempt(newcomer, ping).exitCode() == 0)) {
                throw new LabException("no ping was answered in " + SEEN_LIMIT.toSeconds() + " s");
            }
            figures.add(
                    "pingSeconds",
                    "a newcomer's process starts -> its first ping, s",
                    2,
                    MAX_WAIT_SECONDS,
                    clock.elapsedMillis() / 1e3);
            figures.add("pingCpuSeconds", "its agent's CPU until then, s", 2, cpuSeconds(lab, newcomer));
            lab.leave(newcomer);
        }
    }

    private void rest(Lab lab) {
        System.err.println("at rest for " + (settleSeconds + restSeconds) + " s");
        List<Long> agents = IntStream.rangeClosed(1, nodes)
                .mapToLong(number ->
                        Objects.requireNonNull(lab.node(number).agent()).pid())
                .boxed()
                .toList();
        rest(Duration.ofSeconds(settleSeconds));
        List<Double> before =
                agents.stream().map(ProcessUse::cpuSecondsWithChildren).toList();
        List<Double> ownBefore = agents.stream().map(ProcessUse::cpuSeconds).toList();
        long start = System.nanoTime();
        rest(Duration.ofSeconds(restSeconds));
        double seconds = (System.nanoTime() - start) / 1e9;
        for (int index = 0; index < agents.size(); index++) {
            long pid = agents.get(index);
            double cpu = ProcessUse.cpuSecondsWithChildren(pid) - before.get(index);
            double own = ProcessUse.cpuSeconds(pid) - ownBefore.get(index);
            figures.add(
                    "restCpuPercent",
                    "at rest: CPU with the programs it runs, % of a core",
                    2,
                    MAX_REST_CPU_PERCENT,
                    100 * cpu / seconds);
            figures.add("restOwnCpuPercent", "at rest: of that, the agent itself, %", 2, 100 * own / seconds);
            figures.add(
                    "privateMegabytes",
                    "private memory, million bytes",
                    1,
                    MAX_PRIVATE_MEGABYTES,
                    ProcessUse.privateMegabytes(pid));
            figures.add(
                    "residentMegabytes", "resident memory, with shared files", 1, ProcessUse.residentMegabytes(pid));
        }
    }
}
