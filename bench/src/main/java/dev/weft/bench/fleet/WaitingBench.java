package dev.weft.bench.fleet;

import dev.weft.bench.BenchCommand;
import dev.weft.bench.Figures;
import dev.weft.lab.network.LabState;
import dev.weft.lab.process.Deadline;
import dev.weft.lab.process.LabException;
import dev.weft.lab.process.LabTool;
import dev.weft.lab.process.Launcher;
import dev.weft.lab.process.ProcessTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ./run bench waiting}: what a member costs while nothing happens. */
@Command(
        name = "./run bench waiting",
        description =
                "Measures the traffic, CPU and wake-ups of idle agents and of Serf. All cases run at the same time, each in a lab of its own.",
        sortOptions = false)
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs the command
final class WaitingBench extends BenchCommand {
    private static final int MAX_NODES = 32;
    private static final double SECONDS_PER_DAY = 86_400;

    /** The host still answers ARP, as a router would. Otherwise the packets for it would never reach the wire. */
    private static final String DROP_ALL =
            "add table inet off; add chain inet off input { type filter hook input priority 0; policy drop; }";

    /** The circumstances in which the members wait. */
    enum Case {
        UP("all up"),
        HALF("half switched off"),
        OFFLINE("without any network"),
        METERED("one metered member");

        private final String words;

        Case(String words) {
            this.words = words;
        }
    }

    private record Mesh(Case situation, String program, Fleet fleet) {}

    @Parameters(hidden = true, description = "An empty folder.")
    Path folder;

    @Option(names = "--nodes", defaultValue = "4", description = "The size of each mesh (default: ${DEFAULT-VALUE}).")
    private int size;

    @Option(
            names = "--cases",
            split = ",",
            defaultValue = "up,half,offline,metered",
            description = "What to measure (default: ${DEFAULT-VALUE}).")
    private List<Case> cases;

    @Option(
            names = "--settle",
            defaultValue = "180",
            description = "Seconds before the first run (default: ${DEFAULT-VALUE}).")
    private int settleSeconds;

    @Option(names = "--rest", defaultValue = "80", description = "Seconds of each run (default: ${DEFAULT-VALUE}).")
    private int restSeconds;

    @Option(names = "--runs", defaultValue = "3", description = "Runs, one after another (default: ${DEFAULT-VALUE}).")
    private int runs;

    @Option(
            names = "--beside",
            paramLabel = "FILE",
            description = "Also measure another build, given the absolute path of its weft; it is never metered.")
    private @Nullable Path beside;

    private final Figures figures = new Figures();
    private final List<Mesh> meshes = new ArrayList<>();

    public static void main(String[] arguments) {
        Locale.setDefault(Locale.Category.FORMAT, Locale.ROOT);
        System.exit(new CommandLine(new WaitingBench())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .execute(arguments));
    }

    @Override
    public Integer call() throws IOException {
        require(size >= 2 && size <= MAX_NODES, "--nodes takes 2 to " + MAX_NODES);
        require(settleSeconds >= 0 && restSeconds > 0, "--settle and --rest take a number of seconds");
        require(runs > 0, "--runs takes 1 or more");
        require(
                beside == null || (beside.isAbsolute() && Files.isExecutable(beside)),
                "--beside takes the absolute path of a program");
        require(SerfFleet.isInstalled(), "serf is not installed: apt-get install serf");
        try {
            EnumSet.copyOf(cases).forEach(this::addMeshes);
            for (Mesh mesh : meshes) {
                start(mesh);
            }
            meshes.forEach(this::disconnect);
            System.err.printf("settling for %d s%n", settleSeconds);
            rest(Duration.ofSeconds(settleSeconds));
            for (int number = 1; number <= runs; number++) {
                System.err.printf("run %d of %d%n", number, runs);
                List<Run> running = meshes.stream().map(Run::new).toList();
                rest(Duration.ofSeconds(restSeconds));
                running.forEach(Run::report);
            }
        } finally {
            meshes.forEach(mesh -> mesh.fleet.close());
        }
        figures.tableOfRanges().forEach(System.out::println);
        System.out.println("Each run gives the mean of the members. Bytes include Ethernet headers and ARP.");
        return end(figures, Map.of("nodes", size, "settleSeconds", settleSeconds, "restSeconds", restSeconds));
    }

    private void addMeshes(Case situation) {
        meshes.add(new Mesh(situation, "Weft", new WeftFleet(nextLabName(), size, Launcher.find())));
        if (situation != Case.METERED) {
            if (beside != null) {
                meshes.add(new Mesh(situation, "Other", new WeftFleet(nextLabName(), size, new Launcher(beside))));
            }
            meshes.add(new Mesh(situation, "Serf", new SerfFleet(nextLabName(), size, SerfFleet.LAN)));
        }
    }

    private String nextLabName() {
        return "bench-" + meshes.size();
    }

    private void start(Mesh mesh) throws IOException {
        System.err.printf("starting %s, %s%n", mesh.program, mesh.situation.words);
        if (mesh.situation == Case.METERED) {
            Path config = mesh.fleet.lab.folder().node(LabState.nameOf(size)).config();
            Files.writeString(config.resolve("weft.toml"), "metered = true\n");
        }
        mesh.fleet.found(size);
        mesh.fleet.awaitOneView(Fleet.numbers(1, size));
    }

    private void disconnect(Mesh mesh) {
        for (int number = 1; number <= size; number++) {
            if (mesh.situation == Case.OFFLINE) {
                execute(mesh, number, "ip", "link", "set", "eth0", "down");
                execute(mesh, number, "ip", "address", "flush", "dev", "eth0");
            } else if (mesh.situation == Case.HALF && number > size / 2) {
                execute(mesh, number, "nft", DROP_ALL);
                mesh.fleet.lab.cutPower(number);
            }
        }
    }

    private static void execute(Mesh mesh, int number, String... command) {
        LabTool.Outcome outcome = mesh.fleet.lab.attempt(number, List.of(command));
        if (outcome.exitCode() != 0) {
            throw new LabException("%s failed: %s".formatted(String.join(" ", command), outcome.errors()));
        }
    }

    /** What the members of one mesh use from now on. */
    private final class Run {
        private final Mesh mesh;
        private final List<Integer> nodes;
        private final Usage agents;
        private final @Nullable Usage wireguard;
        private final long sentBytes;
        private final long receivedBytes;
        private final Deadline clock;

        Run(Mesh mesh) {
            this.mesh = mesh;
            nodes = switch (mesh.situation) {
                case UP, OFFLINE -> Fleet.numbers(1, size);
                case HALF -> Fleet.numbers(1, size / 2);
                case METERED -> List.of(size);
            };
            List<Long> pids = new ArrayList<>(mesh.fleet.pids(nodes));
            List<Long> ofWireguard = pids.stream()
                    .filter(pid -> ProcessTable.programName(pid).equals("wireguard-go"))
                    .toList();
            pids.removeAll(ofWireguard);
            if (pids.size() < nodes.size()) {
                throw new LabException("%s, %s: an agent has ended".formatted(mesh.program, mesh.situation.words));
            }
            agents = new Usage(pids);
            wireguard = ofWireguard.isEmpty() ? null : new Usage(ofWireguard);
            sentBytes = mesh.fleet.sentBytes(nodes);
            receivedBytes = mesh.fleet.receivedBytes(nodes);
            clock = Deadline.unlimited();
        }

        void report() {
            if (mesh.situation != Case.OFFLINE) {
                long sent = mesh.fleet.sentBytes(nodes) - sentBytes;
                long received = mesh.fleet.receivedBytes(nodes) - receivedBytes;
                addRate("SentBytes", "sent, bytes/s", 0, (double) sent);
                addRate("DailyMegabytes", "both ways, MB a day", 1, (sent + received) * SECONDS_PER_DAY / 1e6);
            }
            addRate("CpuPercent", "CPU, % of a core", 2, 100 * agents.cpuSeconds());
            addRate("WakeUps", "wake-ups a second", 1, (double) agents.wakeUps());
            if (wireguard != null) {
                addRate("WireguardCpuPercent", "wireguard-go's CPU, % of a core", 2, 100 * wireguard.cpuSeconds());
                addRate("WireguardWakeUps", "wireguard-go's wake-ups a second", 1, (double) wireguard.wakeUps());
            }
        }

        private void addRate(String key, String words, int decimals, double total) {
            figures.add(
                    mesh.situation.name().toLowerCase(Locale.ROOT) + mesh.program + key,
                    "%s, %s: %s".formatted(mesh.situation.words, mesh.program, words),
                    decimals,
                    total / nodes.size() / (clock.elapsedMillis() / 1e3));
        }
    }
}
