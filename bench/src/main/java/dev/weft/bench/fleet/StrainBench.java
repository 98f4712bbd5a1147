package dev.weft.bench.fleet;

import dev.weft.bench.BenchCommand;
import dev.weft.bench.EarlierVersion;
import dev.weft.bench.Figures;
import dev.weft.lab.process.Deadline;
import dev.weft.lab.process.LabException;
import dev.weft.lab.process.LogTail;
import dev.weft.lab.process.ProcessMark;
import dev.weft.lab.process.ProcessTable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ./run bench strain}: whether a mesh of whole agents stays calm when it is starved, or far apart. */
@Command(
        name = "./run bench strain",
        description =
                "Starves 30 agents of CPU, and puts 10 agents far apart. Fails on a false verdict, or if a working tunnel is touched.",
        sortOptions = false)
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs the command
final class StrainBench extends BenchCommand {
    private static final int STARVED_NODES = 30;
    private static final Duration STARVED = Duration.ofMinutes(2);
    private static final Duration AFTERWARDS = Duration.ofSeconds(30);
    private static final int MAX_CALM_SECONDS = 10;
    private static final int FAR_NODES = 10;
    private static final int LINK_MILLIS = 75;
    private static final int LINK_JITTER_MILLIS = 15;
    /** On each of the two links of a path. */
    private static final int LINK_LOSS_PERCENT = 1;

    private static final String[] INTERFACE_EVENTS = {"plan.applied", "handshake.again"};
    private static final String[] VERDICT_EVENTS = {"verdict.written", "outage.written"};
    private static final String[] INSTABILITY_EVENTS = {
        "member-suspected", "member-dead", "member-recovered", "plan.applied", "handshake.again"
    };

    @Parameters(hidden = true, description = "An empty folder.")
    Path folder;

    @Option(names = "--only", paramLabel = "PART", description = "Measure only starved, or only far.")
    private String only = "";

    @Option(
            names = "--minutes",
            defaultValue = "10",
            description = "How long the agents stay far apart (default: ${DEFAULT-VALUE}).")
    private int minutes;

    @Option(names = "--mixed", description = "Let every other agent be of the previous version.")
    private boolean mixed;

    private final Figures figures = new Figures();

    public static void main(String[] arguments) {
        Locale.setDefault(Locale.Category.FORMAT, Locale.ROOT);
        System.exit(new CommandLine(new StrainBench()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException {
        require(List.of("", "starved", "far").contains(only), "--only takes starved or far");
        require(minutes > 0, "--minutes takes 1 or more");
        require(
                !mixed || EarlierVersion.previous().isBuilt(),
                "--mixed needs the previous version, which a shallow clone lacks");
        if (!only.equals("far")) {
            starved();
        }
        if (!only.equals("starved")) {
            farApart();
        }
        figures.table().forEach(System.out::println);
        return end(figures, Map.of("cores", Runtime.getRuntime().availableProcessors(), "minutes", minutes));
    }

    private WeftFleet fleet(int hosts) {
        return mixed ? new EarlierFleet(hosts, true) : new WeftFleet(hosts);
    }

    /** Each node pings the next. */
    private static List<Pings> ring(WeftFleet fleet, int nodes, Duration limit) {
        // Ping ends at once on a machine that is still joining, and so has no route.
        fleet.awaitOneView(Fleet.numbers(1, nodes));
        List<Pings> pings = Fleet.numbers(1, nodes).stream()
                .map(number -> fleet.ping(number, number % nodes + 1, Duration.ofSeconds(1), limit))
                .toList();
        pings.forEach(ping -> ping.awaitReply(0));
        return pings;
    }

    private void starved() {
        try (WeftFleet fleet = fleet(STARVED_NODES)) {
            fleet.found(STARVED_NODES);
            List<Pings> pings = ring(fleet, STARVED_NODES, STARVED.multipliedBy(2));
            rest(Duration.ofSeconds(10));
            long touches = fleet.count(INTERFACE_EVENTS);
            long suspicions = fleet.count("suspicion.written");
            System.err.println("starving for " + STARVED.toSeconds() + " s");
            List<ProcessMark> hogs = Hog.start(fleet.lab, STARVED.plus(AFTERWARDS));
            Deadline clock = Deadline.unlimited();
            rest(STARVED);
            if (!hogs.stream().allMatch(ProcessTable::runs)) {
                throw new LabException("cannot take the processors: "
                        + LogTail.of(fleet.lab.folder().path().resolve("hog.log")));
            }
            double taken = Fleet.cpuSeconds(hogs.stream().map(ProcessMark::pid).toList())
                    / hogs.size()
                    / (clock.elapsedMillis() / 1e3);
            hogs.forEach(hog -> ProcessTable.end(hog, true));
            long end = Fleet.nowMillis();
            rest(AFTERWARDS);
            figures.add("takenPercent", "starved: CPU taken by others, %", 0, 100 * taken);
            figures.add("starvedTouches", "starved: changes to peers", 0, 0, (double)
                    (fleet.count(INTERFACE_EVENTS) - touches));
            figures.add("starvedSuspicions", "starved: false suspicions written", 0, (double)
                    (fleet.count("suspicion.written") - suspicions));
            figures.add(
                    "starvedVerdicts", "starved: false verdicts written", 0, 0, (double) fleet.count(VERDICT_EVENTS));
            figures.add("starvedLost", "starved: pings lost", 0, (double)
                    pings.stream().mapToLong(Pings::stop).sum());
            figures.add(
                    "calmSeconds",
                    "starved: end -> last unrest, s",
                    1,
                    MAX_CALM_SECONDS,
                    Math.max(0, fleet.lastMillis(INSTABILITY_EVENTS) - end) / 1e3);
        }
    }

    private void farApart() {
        try (WeftFleet fleet = fleet(FAR_NODES)) {
            DelayedLinks.lay(fleet.lab, LINK_MILLIS, LINK_JITTER_MILLIS, LINK_LOSS_PERCENT);
            fleet.found(FAR_NODES);
            Duration duration = Duration.ofMinutes(minutes);
            List<Pings> pings = ring(fleet, FAR_NODES, duration.plus(AFTERWARDS));
            rest(Duration.ofSeconds(10));
            figures.add("farRemadeAtJoin", "far: peers remade while the 45 pairs met", 0, (double)
                    fleet.count("handshake.again"));
            long touches = fleet.count(INTERFACE_EVENTS);
            System.err.println("far apart for " + minutes + " min");
            rest(duration);
            fleet.lab.agents().members(fleet.lab.node(1)).orElseThrow().members().stream()
                    .flatMap(member -> Stream.ofNullable(member.tunnel()))
                    .flatMap(tunnel -> Stream.ofNullable(tunnel.roundTripMillis()))
                    .forEach(millis ->
                            figures.add("farRoundTripMillis", "far: round trip inside the tunnels, ms", 0, millis));
            figures.add("farTouches", "far: changes to peers afterwards", 0, 0, (double)
                    (fleet.count(INTERFACE_EVENTS) - touches));
            figures.add("farSuspicions", "far: false suspicions written", 0, (double) fleet.count("suspicion.written"));
            figures.add("farVerdicts", "far: false verdicts written", 0, 0, (double) fleet.count(VERDICT_EVENTS));
            long lost = pings.stream().mapToLong(Pings::stop).sum();
            figures.add(
                    "farLostPercent",
                    "far: pings lost there or back, %",
                    1,
                    100.0 * lost / FAR_NODES / (duration.toSeconds() + 10));
        }
    }
}
