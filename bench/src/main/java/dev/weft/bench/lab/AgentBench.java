package dev.weft.bench.lab;

import dev.weft.bench.ProcessUse;
import dev.weft.lab.Lab;
import dev.weft.lab.LabDown;
import dev.weft.lab.LabUp;
import dev.weft.lab.Mesh;
import dev.weft.lab.process.Deadline;
import dev.weft.lab.process.LabException;
import dev.weft.lab.process.LabFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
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
        description = "Measures whole agents in a lab on this machine: start to ready, memory, and CPU at rest.",
        sortOptions = false)
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs the command
final class AgentBench extends MeshBench {
    private static final int MAX_RUNS = 100;
    private static final int MAX_REST_SECONDS = 600;
    private static final int MAX_SETTLE_SECONDS = 3_600;
    private static final Duration SEEN_LIMIT = Duration.ofSeconds(30);
    private static final Pattern READY = Pattern.compile("event=ready .*tookMillis=\"?(\\d+)");

    /** This limit and the next are multiples of a {@link JavaHello} run measured alongside. */
    private static final double MAX_READY_HELLOS = 10;

    private static final double MAX_CPU_HELLOS_A_MINUTE = 5;
    private static final int HELLOS = 5;
    private static final int SECONDS_A_MINUTE = 60;
    private static final double MAX_PRIVATE_MEGABYTES = 50;

    @Option(
            names = "--runs",
            defaultValue = "5",
            description = "How often an agent is started again (default: ${DEFAULT-VALUE}).")
    private int runs;

    @Option(
            names = "--settle",
            defaultValue = "180",
            description =
                    "Seconds before that; for the first minutes Java is still compiling (default: ${DEFAULT-VALUE}).")
    private int settleSeconds;

    @Option(names = "--rest", defaultValue = "60", description = "Seconds at rest (default: ${DEFAULT-VALUE}).")
    private int restSeconds;

    public static void main(String[] arguments) {
        Locale.setDefault(Locale.Category.FORMAT, Locale.ROOT);
        System.exit(new CommandLine(new AgentBench()).execute(arguments));
    }

    @Override
    protected void measure() throws IOException, InterruptedException {
        require(runs >= 1 && runs <= MAX_RUNS, "--runs takes 1 to " + MAX_RUNS);
        require(restSeconds >= 1 && restSeconds <= MAX_REST_SECONDS, "--rest takes 1 to " + MAX_REST_SECONDS);
        require(settleSeconds >= 0 && settleSeconds <= MAX_SETTLE_SECONDS, "--settle takes 0 to " + MAX_SETTLE_SECONDS);
        LabFolder place = LabFolder.of("bench");
        Lab lab = LabUp.run(place, nodes, System.err::println);
        try {
            restarts(lab);
            figures.compare("readySeconds", "helloSeconds", 50, "ready, in hellos of Java", MAX_READY_HELLOS);
            rest(lab);
        } finally {
            LabDown.run(place);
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
            Path log = lab.folder().node(lab.node(number).name()).agentLog();
            int before = readyMillis(log).size();
            lab.start(List.of(number));
            List<Long> ready = readyMillis(log);
            if (ready.size() <= before) {
                throw new LabException("the log " + log + " does not say when the agent was ready");
            }
            double readySeconds = ready.get(ready.size() - 1) / 1000.0;
            figures.add("readySeconds", "process started -> ready, s", 2, readySeconds);
            figures.add("helloSeconds", "Java's hello, s", 3, JavaHello.run().seconds());
            if (!Deadline.of(SEEN_LIMIT).until(() -> mesh.allAlive(all))) {
                throw new LabException("not all are alive again after " + SEEN_LIMIT.toSeconds() + " s");
            }
        }
    }

    private static List<Long> readyMillis(Path log) throws IOException {
        return Files.readAllLines(log).stream()
                .map(READY::matcher)
                .filter(Matcher::find)
                .map(match -> Long.parseLong(match.group(1)))
                .toList();
    }

    private void rest(Lab lab) throws IOException, InterruptedException {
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
        double hello = helloCpuSeconds();
        for (int index = 0; index < agents.size(); index++) {
            long pid = agents.get(index);
            double cpu = ProcessUse.cpuSecondsWithChildren(pid) - before.get(index);
            double own = ProcessUse.cpuSeconds(pid) - ownBefore.get(index);
            figures.add(
                    "restCpuPercent", "at rest: CPU with the programs it runs, % of a core", 2, 100 * cpu / seconds);
            figures.add(
                    "restCpuHellos",
                    "at rest: CPU a minute, in hellos of Java",
                    1,
                    MAX_CPU_HELLOS_A_MINUTE,
                    SECONDS_A_MINUTE * cpu / seconds / hello);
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

    private static double helloCpuSeconds() throws IOException, InterruptedException {
        double sum = 0;
        for (int i = 0; i < HELLOS; i++) {
            sum += JavaHello.run().cpuSeconds();
        }
        return sum / HELLOS;
    }
}
