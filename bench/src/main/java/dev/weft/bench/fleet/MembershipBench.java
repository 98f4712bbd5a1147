package dev.weft.bench.fleet;

import dev.weft.bench.BenchCommand;
import dev.weft.bench.Figures;
import dev.weft.lab.LabUp;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code ./run bench membership}: the single failures of {@link FleetBench}, more often, and beside any of Serf's
 * timers.
 */
@Command(
        name = "./run bench membership",
        description =
                "Measures how soon whole agents know that a member has failed or left, beside Serf's if that is installed.",
        sortOptions = false)
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs the command
final class MembershipBench extends BenchCommand {
    private static final int MIN_NODES = 3;
    private static final Duration BEFORE_REST = Duration.ofSeconds(10);

    /** What happens to one member. */
    enum Action {
        KILL(FleetRun.Part.KILL),
        CUT(FleetRun.Part.SILENCE),
        LEAVE(FleetRun.Part.LEAVE);

        private final FleetRun.Part part;

        Action(FleetRun.Part part) {
            this.part = part;
        }
    }

    @Parameters(hidden = true, description = "An empty folder.")
    Path folder;

    @Option(
            names = "--nodes",
            split = ",",
            defaultValue = "3,10",
            description = "Sizes of the mesh (default: ${DEFAULT-VALUE}).")
    private List<Integer> sizes;

    @Option(
            names = "--runs",
            defaultValue = "5",
            description =
                    "How often a node is killed, cut off, and leaves; 0: only starts and rest (default: ${DEFAULT-VALUE}).")
    private int runs;

    @Option(
            names = "--only",
            split = ",",
            defaultValue = "kill,cut,leave",
            description = "What is done in each run, of kill, cut and leave (default: all of them).")
    private Set<Action> actions;

    @Option(
            names = "--starts",
            defaultValue = "3",
            description = "How often the whole mesh is started anew (default: ${DEFAULT-VALUE}).")
    private int starts;

    @Option(
            names = "--rest",
            defaultValue = "20",
            description = "Seconds at rest; 0: not measured (default: ${DEFAULT-VALUE}).")
    private int restSeconds;

    @Option(names = "--no-serf", description = "Leave Serf out even if it is installed.")
    private boolean noSerf;

    @Option(
            names = "--serf-profile",
            defaultValue = SerfFleet.LAN,
            description = "Serf's timers: its own lan, wan or local, or matched, which builds Serf with the timers that"
                    + " Weft has among up to ten nodes (default: ${DEFAULT-VALUE}).")
    private String serfProfile;

    @Option(names = "--counters", description = "Print what Weft's first node has counted in the end.")
    private boolean counters;

    /** Ignored, because every node has a process of its own. */
    @Option(names = "--shared-from", hidden = true)
    void sharedFrom(int unused) {}

    private final Figures figures = new Figures();

    public static void main(String[] arguments) {
        Locale.setDefault(Locale.Category.FORMAT, Locale.ROOT);
        System.exit(new CommandLine(new MembershipBench())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .execute(arguments));
    }

    @Override
    public Integer call() throws IOException {
        require(runs >= 0 && restSeconds >= 0 && starts >= 1, "--runs and --rest take 0 or more, --starts 1 or more");
        int most = LabUp.MAX_NODES - runs;
        require(
                sizes.stream().allMatch(size -> size >= MIN_NODES && size <= most),
                "--nodes takes %d to %d".formatted(MIN_NODES, most));
        require(
                List.of(SerfFleet.LAN, "wan", "local", "matched").contains(serfProfile),
                "--serf-profile takes lan, wan, local or matched");
        boolean withSerf = !noSerf && SerfFleet.isInstalled();
        if (!withSerf) {
            System.err.println("Serf is left out: " + (noSerf ? "as told." : "no serf program is installed."));
        }
        for (int size : sizes) {
            measure(size, WeftFleet::new);
            if (withSerf) {
                measure(size, hosts -> new SerfFleet(Fleet.LAB_NAME, hosts, serfProfile));
            }
        }
        figures.table().forEach(System.out::println);
        return end(figures, Map.of("runs", runs, "starts", starts, "serfProfile", serfProfile));
    }

    /** Only the last start is followed by anything. */
    private void measure(int size, IntFunction<Fleet> fleets) {
        for (int start = 1; start <= starts; start++) {
            Set<FleetRun.Part> parts = EnumSet.noneOf(FleetRun.Part.class);
            if (start == starts) {
                actions.forEach(action -> parts.add(action.part));
                parts.addAll(restSeconds > 0 ? Set.of(FleetRun.Part.REST) : Set.of());
            }
            FleetRun.Plan plan = new FleetRun.Plan(parts, runs, runs, BEFORE_REST, Duration.ofSeconds(restSeconds));
            try (Fleet fleet = fleets.apply(size + plan.spareHosts())) {
                new FleetRun(fleet, size, plan, figures).all();
                if (counters && start == starts && fleet instanceof WeftFleet weft) {
                    weft.countersOf(1)
                            .forEach((name, count) -> System.out.println("Weft, " + size + ": " + name + " " + count));
                }
            }
        }
    }
}
