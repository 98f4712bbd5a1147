package dev.weft.bench.lab;

import dev.weft.bench.ProcessUse;
import dev.weft.lab.Lab;
import dev.weft.lab.LabDown;
import dev.weft.lab.LabUp;
import dev.weft.lab.process.LabFolder;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ./run bench endurance}: runs inside namespaces created by {@code ./run}. */
@Command(
        name = "./run bench endurance",
        description = "Lets a mesh rest for an hour, and compares what its agents take at the end with what they took"
                + " at the beginning.",
        sortOptions = false)
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs the command
final class EnduranceBench extends MeshBench {
    private static final int MAX_MINUTES = 10_080;
    /** Allows for most JIT compilation and the first garbage collections. */
    private static final Duration SETTLE = Duration.ofMinutes(5);

    private static final int PROGRESS_REPORTS = 6;
    /**
     * Without any leak, the hour adds up to 3 MB of compiled code, and 1.5 MB of heap that is touched for the first
     * time.
     */
    private static final double MAX_GROWN_MEGABYTES = 5;

    private static final double MAX_MORE_THREADS = 2;

    @Option(
            names = "--minutes",
            defaultValue = "60",
            description = "How long it rests, after five minutes to settle (default: ${DEFAULT-VALUE}).")
    private int minutes;

    /** An agent's resource usage. */
    private record Use(double megabytes, double privateMegabytes, int threads, double cpuSeconds) {
        static Use of(long pid) {
            return new Use(
                    ProcessUse.residentMegabytes(pid),
                    ProcessUse.privateMegabytes(pid),
                    ProcessUse.threads(pid),
                    ProcessUse.cpuSecondsWithChildren(pid));
        }
    }

    public static void main(String[] arguments) {
        Locale.setDefault(Locale.Category.FORMAT, Locale.ROOT);
        System.exit(new CommandLine(new EnduranceBench()).execute(arguments));
    }

    @Override
    protected void measure() throws IOException {
        require(minutes >= 1 && minutes <= MAX_MINUTES, "--minutes takes 1 to " + MAX_MINUTES);
        LabFolder place = LabFolder.of("bench");
        Lab lab = LabUp.run(place, nodes, System.err::println);
        try {
            List<Long> agents = IntStream.rangeClosed(1, nodes)
                    .mapToObj(number ->
                            Objects.requireNonNull(lab.node(number).agent()).pid())
                    .toList();
            rest(SETTLE);
            List<Use> before = agents.stream().map(Use::of).toList();
            List<Use> after = before;
            for (int part = 1; part <= PROGRESS_REPORTS; part++) {
                rest(Duration.ofMinutes(minutes).dividedBy(PROGRESS_REPORTS));
                after = agents.stream().map(Use::of).toList();
                System.err.printf("%d of %d min: %s%n", minutes * part / PROGRESS_REPORTS, minutes, after.get(0));
            }
            for (int agent = 0; agent < agents.size(); agent++) {
                compare(before.get(agent), after.get(agent));
            }
        } finally {
            LabDown.run(place);
        }
    }

    @Override
    protected Map<String, Object> settings() {
        return Map.of("minutes", minutes);
    }

    private void compare(Use before, Use after) {
        figures.add("megabytesBefore", "resident memory at the beginning, million bytes", 1, before.megabytes());
        figures.add("megabytesAfter", "at the end", 1, after.megabytes());
        figures.add("megabytesMore", "more than at the beginning", 1, after.megabytes() - before.megabytes());
        figures.add("privateBefore", "private memory at the beginning", 1, before.privateMegabytes());
        figures.add("privateAfter", "at the end", 1, after.privateMegabytes());
        figures.add(
                "privateMore",
                "more than at the beginning",
                1,
                MAX_GROWN_MEGABYTES,
                after.privateMegabytes() - before.privateMegabytes());
        figures.add(
                "cpuPercent",
                "CPU, % of a core",
                2,
                100
                        * (after.cpuSeconds() - before.cpuSeconds())
                        / Duration.ofMinutes(minutes).toSeconds());
        figures.add("threadsBefore", "threads at the beginning", 0, before.threads());
        figures.add("threadsMore", "more at the end", 0, MAX_MORE_THREADS, (double) after.threads() - before.threads());
    }
}
