package dev.weft.bench.lab;

import dev.weft.agent.hosts.NameDuties;
import dev.weft.bench.BenchCommand;
import dev.weft.bench.EarlierVersion;
import dev.weft.bench.Figures;
import dev.weft.bench.ProcessUse;
import dev.weft.bench.TextTable;
import dev.weft.bench.load.DnsLoad;
import dev.weft.bench.load.FilterServer;
import dev.weft.lab.Lab;
import dev.weft.lab.LabDown;
import dev.weft.lab.LabUp;
import dev.weft.lab.Mesh;
import dev.weft.lab.network.Faults;
import dev.weft.lab.process.Deadline;
import dev.weft.lab.process.LabException;
import dev.weft.lab.process.LabFolder;
import dev.weft.lab.process.LabTool;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ./run bench resolver}: runs inside namespaces created by {@code ./run}. */
@Command(
        name = "./run bench resolver",
        description =
                "Asks a filtering DNS server on another member: directly, through dnsmasq, and through the agent.",
        sortOptions = false)
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs the command
final class ResolverBench extends BenchCommand {
    private static final int SERVER = 1;
    private static final int CLIENT = 2;
    private static final int LOSS_PERCENT = 5;
    private static final int MEMORY_ROUNDS = 3;
    private static final int MEMORY_QUERIES = 3_000;
    private static final double MAX_ADDED_MILLIS = 2;
    private static final Duration LIMIT = Duration.ofSeconds(30);

    /** @param window how many queries may be open at a time */
    private record Load(String key, String words, String kind, int count, int window, int gapMicros) {}

    private static final Load WARM_UP = new Load("", "", FilterServer.FAST, 1_000, 10, 0);
    private static final Load SINGLE = new Load("single", "500, one by one", FilterServer.FAST, 500, 1, 0);
    private static final Load BURST = new Load("burst", "500 at once", FilterServer.FAST, 500, 500, 0);
    private static final Load SLOW = new Load("slow", "500 at once, 400 ms", FilterServer.SLOW, 500, 500, 0);
    private static final Load FLOOD = new Load("flood", "1,200 at once, 1.5 s", FilterServer.STALLED, 1_200, 1_200, 0);
    private static final Load LIMITED =
            new Load("limited", "100 at once, 20 a second", FilterServer.LIMITED, 100, 100, 0);
    private static final Load LOSSY = new Load("lossy", "500 in 1 s, 5 % loss", FilterServer.FAST, 500, 500, 2_000);

    /** What a load reports, in its order. Those that end in "ms" come in microseconds. */
    private static final List<String> COLUMNS =
            List.of("right", "unfiltered", "refused", "wrong", "lost", "median ms", "slowest ms", "slowest refusal ms");

    private static final int MEDIAN = COLUMNS.indexOf("median ms");

    private record Way(String name, String address, int port) {}

    @Parameters(hidden = true, description = "An empty folder.")
    Path folder;

    @Option(names = "--earlier", description = "Measure the previous version in place of this one.")
    private boolean earlier;

    private final Figures figures = new Figures();
    private final List<List<String>> table = new ArrayList<>();
    private final List<String> remarks = new ArrayList<>();

    public static void main(String[] arguments) {
        Locale.setDefault(Locale.Category.FORMAT, Locale.ROOT);
        System.exit(new CommandLine(new ResolverBench()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException {
        require(
                !earlier || EarlierVersion.previous().isBuilt(),
                "--earlier needs the previous version, which a shallow clone lacks");
        table.add(new ArrayList<>(List.of("queries", "through")));
        table.get(0).addAll(COLUMNS);
        LabFolder place = LabFolder.of("bench");
        Lab hosts = LabUp.bareHosts(place, CLIENT, line -> {});
        try {
            measure(earlier ? hosts.runBy(EarlierVersion.previous().launcher()) : hosts);
        } finally {
            LabDown.run(place);
        }
        TextTable.aligned(table).forEach(System.out::println);
        remarks.forEach(System.out::println);
        return end(figures, Map.of("earlier", earlier));
    }

    private void measure(Lab lab) {
        String provider = String.valueOf(lab.node(SERVER).address());
        run(lab, SERVER, "weft", "init", "--network", "lab");
        lab.start(List.of(SERVER));
        run(lab, CLIENT, "weft", "join", lab.agents().invite(lab.node(SERVER), 1));
        write(lab, "/etc/weft/weft.toml", "acceptDomains = [\".\"]\n");
        run(lab, CLIENT, "rm", "-f", "/etc/resolv.conf");
        write(lab, "/etc/resolv.conf", "nameserver " + provider + "\n");
        lab.start(List.of(CLIENT));
        Mesh mesh = new Mesh(lab);
        String filter = mesh.addresses(SERVER).get(0);
        await("the tunnel works", () -> mesh.pings(CLIENT, filter));
        List<Way> ways = List.of(
                new Way("nothing", filter, 53),
                new Way("dnsmasq", "127.0.0.1", 53),
                new Way(
                        earlier ? "Weft " + EarlierVersion.previous().number() : "Weft",
                        mesh.addresses(CLIENT).get(0),
                        NameDuties.DNS_PORT));
        try (LoadProcess server = LoadProcess.start(lab, SERVER, FilterServer.class, filter, provider);
                LoadProcess client = LoadProcess.start(lab, CLIENT, DnsLoad.class)) {
            server.ask("ready");
            run(lab, SERVER, "weft", "dns", "add", ".", "node1");
            LabTool.background(
                    lab.inNode(
                            CLIENT,
                            List.of(
                                    "dnsmasq",
                                    "--keep-in-foreground",
                                    "--conf-file=/dev/null",
                                    "--pid-file=",
                                    "--no-resolv",
                                    "--bind-interfaces",
                                    "--listen-address=127.0.0.1",
                                    "--server=" + filter)),
                    lab.environment(),
                    lab.folder().path().resolve("dnsmasq.log"));
            await(
                    "both forwarders listen",
                    () -> run(lab, CLIENT, "ss", "-Hlun").matches("(?s)(?=.*:53 ).*:61053 .*"));
            Load one = new Load("", "", FilterServer.FAST, 1, 1, 0);
            await(
                    "the agent uses the filter",
                    () -> ask(client, ways.get(2), one).get(0) == 1);
            compare(lab, client, ways);
        }
    }

    private void compare(Lab lab, LoadProcess client, List<Way> ways) {
        long agent = Objects.requireNonNull(lab.node(CLIENT).agent()).pid();
        noteMemory(agent, "after its first queries");
        ways.forEach(way -> ask(client, way, WARM_UP));
        List<Long> medians = ways.stream()
                .map(way -> record(client, way, SINGLE).get(MEDIAN))
                .toList();
        double added = (medians.get(2) - medians.get(0)) / 1e3;
        figures.add("addedMillis", "added to the median, ms", 2, MAX_ADDED_MILLIS, added);
        remarks.add("The agent adds %.2f ms to the median; the limit is %.0f.".formatted(added, MAX_ADDED_MILLIS));
        double cpuSeconds = ProcessUse.cpuSeconds(agent);
        for (int round = 1; round <= MEMORY_ROUNDS; round++) {
            ask(client, ways.get(2), new Load("", "", FilterServer.FAST, MEMORY_QUERIES, 30, 0));
            noteMemory(agent, "after %d more".formatted(round * MEMORY_QUERIES));
        }
        double cpuMillis = (ProcessUse.cpuSeconds(agent) - cpuSeconds) * 1e3 / (MEMORY_ROUNDS * MEMORY_QUERIES);
        figures.add("cpuMillis", "processor time for a query, ms", 2, cpuMillis);
        remarks.add("Each of those took %.2f ms of its processor time.".formatted(cpuMillis));
        for (Load load : List.of(BURST, SLOW, LIMITED, FLOOD)) {
            ways.forEach(way -> record(client, way, load));
        }
        noteMemory(agent, "after the bursts");
        // The server still owes the answers to repeated queries.
        rest(Duration.ofSeconds(2));
        lab.changeFaults(faults -> Faults.NONE.withLoss(SERVER, LOSS_PERCENT));
        ways.forEach(way -> record(client, way, LOSSY));
    }

    private void noteMemory(long agent, String when) {
        double megabytes = ProcessUse.privateMegabytes(agent);
        figures.add("privateMegabytes", "private memory, MB", 1, megabytes);
        remarks.add("The agent has %.1f MB of private memory %s.".formatted(megabytes, when));
    }

    private List<Long> record(LoadProcess client, Way way, Load load) {
        System.err.println(load.words() + ", through " + way.name());
        List<Long> result = ask(client, way, load);
        List<String> row = new ArrayList<>(List.of(load.words(), way.name()));
        for (int i = 0; i < COLUMNS.size(); i++) {
            double value = i < MEDIAN ? result.get(i) : result.get(i) / 1e3;
            row.add((i < MEDIAN || value >= 10 || value == 0 ? "%.0f" : "%.2f").formatted(value));
            figures.add(load.key() + ", " + way.name() + ", " + COLUMNS.get(i), COLUMNS.get(i), 2, value);
        }
        table.add(row);
        return result;
    }

    private static List<Long> ask(LoadProcess client, Way way, Load load) {
        return client.ask(way.address(), way.port(), load.kind(), load.count(), load.window(), load.gapMicros());
    }

    private static void write(Lab lab, String path, String text) {
        LabTool.run(lab.inNode(CLIENT, List.of("tee", path)), text);
    }

    private static String run(Lab lab, int node, String... command) {
        LabTool.Outcome outcome = lab.attempt(node, List.of(command));
        if (outcome.exitCode() != 0) {
            throw new LabException(command[0] + " failed on node" + node + ": " + outcome.errors());
        }
        return outcome.output();
    }

    private static void await(String what, BooleanSupplier condition) {
        if (!Deadline.of(LIMIT).until(condition)) {
            throw new LabException("not within " + LIMIT.toSeconds() + " s: " + what);
        }
    }
}
