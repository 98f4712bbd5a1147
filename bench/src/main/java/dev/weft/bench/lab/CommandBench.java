package dev.weft.bench.lab;

import dev.weft.bench.BenchCommand;
import dev.weft.bench.Figures;
import dev.weft.lab.Lab;
import dev.weft.lab.LabDown;
import dev.weft.lab.LabUp;
import dev.weft.lab.process.LabFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ./run bench commands}: runs inside namespaces created by {@code ./run}. */
@Command(
        name = "./run bench commands",
        description = "Measures how soon commands have answered, beside wg show and Java's own hello.",
        sortOptions = false)
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs the command
final class CommandBench extends BenchCommand {
    private static final int NODES = 3;
    private static final int MAX_RUNS = 1_000;
    private static final String HELLO = "hello";

    /** The limits of the commands that have a fast path, in multiples of a {@link JavaHello} run measured alongside. */
    private static final Map<String, Double> LIMITS =
            Map.of("weft status", 0.6, "weft members", 0.6, "weft --version", 1.6);

    /** For every other command: beyond about this, somebody at a terminal begins to wait (the Doherty threshold). */
    private static final double MAX_COMMAND_MILLIS = 400;

    @Option(names = "--runs", defaultValue = "20", description = "How often each is run (default: ${DEFAULT-VALUE}).")
    private int runs;

    /** Ignored, because the lab has its own folders. */
    @Parameters(hidden = true, description = "An empty folder.")
    void folder(Path unused) {}

    /** One command's duration in each run. */
    private record Times(List<String> command, List<Double> millis) {
        double median() {
            double[] sorted =
                    millis.stream().mapToDouble(Double::doubleValue).sorted().toArray();
            return sorted[sorted.length / 2];
        }
    }

    private final Figures figures = new Figures();

    public static void main(String[] arguments) {
        Locale.setDefault(Locale.Category.FORMAT, Locale.ROOT);
        System.exit(new CommandLine(new CommandBench()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        require(runs >= 1 && runs <= MAX_RUNS, "--runs takes 1 to " + MAX_RUNS);
        LabFolder place = LabFolder.of("bench");
        Lab lab = LabUp.run(place, NODES, System.err::println);
        try {
            measure(lab);
        } finally {
            LabDown.run(place);
        }
        System.out.println();
        figures.table().forEach(System.out::println);
        return end(figures, Map.of("nodes", NODES, "runs", runs));
    }

    /** Interleaves the commands, so that background load affects them equally. */
    private void measure(Lab lab) throws IOException, InterruptedException {
        Map<String, Times> all = new LinkedHashMap<>();
        for (String words : List.of("weft status", "weft members", "weft --version", "weft plan", "wg show")) {
            all.put(words, new Times(List.of(words.split(" ", -1)), new ArrayList<>()));
        }
        all.put(HELLO, new Times(JavaHello.command(), new ArrayList<>()));
        Map<String, Double> cpuSeconds = new LinkedHashMap<>();
        for (int run = 0; run <= runs; run++) { // run 0 only warms the page cache
            System.err.println("run " + run + " of " + runs);
            for (Map.Entry<String, Times> each : all.entrySet()) {
                double before = JavaHello.cpuSecondsOfChildren();
                double millis = run(lab, each.getValue().command());
                if (run > 0) {
                    each.getValue().millis().add(millis);
                    cpuSeconds.merge(each.getKey(), JavaHello.cpuSecondsOfChildren() - before, Double::sum);
                }
            }
        }
        double hello = Objects.requireNonNull(all.get(HELLO)).median();
        all.forEach((words, times) -> {
            String name = words.equals(HELLO) ? "Java's hello" : words;
            times.millis().forEach(millis -> figures.add(words, name + ", ms", 0, millis));
        });
        cpuSeconds.forEach(
                (words, seconds) -> figures.add("cpu " + words, words + ": CPU a run, ms", 0, 1_000 * seconds / runs));
        LIMITS.keySet().stream()
                .sorted()
                .forEach(words -> figures.add(
                        "hellos " + words,
                        words + ", in hellos",
                        2,
                        Objects.requireNonNull(LIMITS.get(words)),
                        Objects.requireNonNull(all.get(words)).median() / hello));
        figures.add(
                "planMillis",
                "weft plan, median ms",
                0,
                MAX_COMMAND_MILLIS,
                Objects.requireNonNull(all.get("weft plan")).median());
    }

    /** Runs a command on the first node, as a logged-in user would. */
    private static double run(Lab lab, List<String> words) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(lab.inNode(1, words))
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().putAll(lab.environment());
        long start = System.nanoTime();
        int exitCode = builder.start().waitFor();
        double millis = (System.nanoTime() - start) / 1e6;
        if (exitCode != 0) {
            throw new IllegalStateException(String.join(" ", words) + " ends with " + exitCode);
        }
        return millis;
    }
}
