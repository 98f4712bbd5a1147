package dev.weft.bench.fleet;

import dev.weft.bench.BenchCommand;
import dev.weft.bench.EarlierVersion;
import dev.weft.bench.Figures;
import dev.weft.lab.LabUp;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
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
    private static final int SILENCES = 2;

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
            description =
                    "What to measure once it is up; there are also silence, loss and leave (default: ${DEFAULT-VALUE}).")
    private List<FleetRun.Part> parts;

    @Option(names = "--only", paramLabel = "NAME", description = "Measure only weft, or only serf.")
    private String only = "";

    @Option(names = "--earlier", description = "Also measure the previous version.")
    private boolean earlier;

    @Option(
            names = "--mixed",
            description = "Also measure a mesh in which every other agent is of the previous version.")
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
        int most = LabUp.MAX_NODES - 3 * RUNS;
        require(
                sizes.stream().allMatch(size -> size > RUNS && size <= most),
                "--nodes takes %d to %d".formatted(RUNS + 1, most));
        require(List.of("", "weft", "serf").contains(only), "--only takes weft or serf");
        require(settleSeconds >= 0 && restSeconds > 0, "--settle and --rest take a number of seconds");
        require(!only.equals("serf") || SerfFleet.isInstalled(), "serf is not installed: apt-get install serf");
        require(
                !(earlier || mixed) || EarlierVersion.previous().isBuilt(),
                "--earlier and --mixed need the previous version, which a shallow clone lacks");
        FleetRun.Plan plan = new FleetRun.Plan(
                Set.copyOf(parts), RUNS, SILENCES, Duration.ofSeconds(settleSeconds), Duration.ofSeconds(restSeconds));
        for (int size : sizes) {
            int hosts = size + plan.spareHosts();
            if (!only.equals("serf")) {
                try (WeftFleet fleet = new WeftFleet(hosts + RUNS)) {
                    FleetRun run = new FleetRun(fleet, size, plan, figures);
                    run.floor(fleet, Fleet.numbers(hosts + 1, hosts + RUNS));
                    run.all();
                }
            }
            if (!only.equals("weft") && SerfFleet.isInstalled()) {
                try (SerfFleet fleet = new SerfFleet(Fleet.LAB_NAME, hosts, SerfFleet.LAN)) {
                    new FleetRun(fleet, size, plan, figures).all();
                }
            }
            if (earlier) {
                try (EarlierFleet fleet = new EarlierFleet(hosts, false)) {
                    new FleetRun(fleet, size, plan, figures).all();
                }
            }
            if (mixed) {
                try (EarlierFleet fleet = new EarlierFleet(hosts, true)) {
                    new FleetRun(fleet, size, plan, figures).all();
                }
            }
        }
        int cores = Runtime.getRuntime().availableProcessors();
        figures.table().forEach(System.out::println);
        System.out.println("cores: " + cores);
        return end(figures, Map.of("cores", cores, "settleSeconds", settleSeconds, "restSeconds", restSeconds));
    }
}
