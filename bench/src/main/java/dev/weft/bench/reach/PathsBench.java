package dev.weft.bench.reach;

import dev.weft.bench.BenchCommand;
import dev.weft.bench.EarlierVersion;
import dev.weft.bench.Figures;
import dev.weft.lab.Lab;
import dev.weft.lab.Mesh;
import dev.weft.lab.network.Uplink;
import dev.weft.lab.process.Deadline;
import dev.weft.lab.process.LabException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ./run bench paths}: four machines fetch from one server behind a symmetric NAT, each by another path. */
@Command(
        name = "./run bench paths",
        description =
                "Measures TCP throughput on a direct path, through both kinds of relay, and where UDP is blocked; beside plain WireGuard and Nebula on the same hosts.",
        sortOptions = false)
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs the command
final class PathsBench extends BenchCommand {
    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final String PLAIN = "plain";
    private static final String NEBULA_DIRECT = "nebulaDirect";
    private static final String NEBULA_RELAYED = "nebulaRelayed";
    private static final int NEBULA_PORT = 4_242;
    private static final int MAX_RUNS = 100;
    private static final int SECONDS = 5;

    /** A client's place, and how the server's {@code weft members} must describe the tunnel. */
    private enum TunnelPath {
        DIRECT("direct", Uplink.PUBLIC, " up "),
        NESTED("nested relay", Uplink.SYMMETRIC, "relayed (node1)"),
        TCP("nested relay, over TCP", Uplink.NO_UDP, "relayed (node1)");

        private final String words;
        private final Uplink uplink;
        private final String shown;

        TunnelPath(String words, Uplink uplink, String shown) {
            this.words = words;
            this.uplink = uplink;
            this.shown = shown;
        }
    }

    /** One way for a client to fetch from the server. */
    private record Way(String key, String words, Hosts hosts, int client, String address, boolean isRelayed) {}

    @Parameters(hidden = true, description = "An empty folder.")
    Path folder;

    @Option(
            names = "--runs",
            defaultValue = "5",
            description = "Transfers of " + SECONDS + " s on each path (default: ${DEFAULT-VALUE}).")
    private int runs;

    @Option(names = "--earlier", description = "Also measure the previous version, directly and over TCP.")
    private boolean earlier;

    public static void main(String[] arguments) {
        Locale.setDefault(Locale.Category.FORMAT, Locale.ROOT);
        System.exit(new CommandLine(new PathsBench()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException {
        require(runs >= 1 && runs <= MAX_RUNS, "--runs takes 1 to " + MAX_RUNS);
        EarlierVersion previous = EarlierVersion.previous();
        require(!earlier || previous.isBuilt(), "--earlier needs the previous version, which a shallow clone lacks");
        List<TunnelPath> paths = List.of(TunnelPath.values());
        List<TunnelPath> compared = List.of(TunnelPath.DIRECT, TunnelPath.TCP);
        Figures figures = new Figures();
        List<String> loads = new ArrayList<>();
        try (Hosts hosts = new Hosts(uplinks(paths));
                Hosts others = earlier ? new Hosts(uplinks(compared), previous) : null) {
            List<Way> ways = ways(hosts, paths);
            if (others != null) {
                ways.addAll(byWeft(others, compared, "Earlier", ", version " + previous.number()));
            }
            for (int run = 0; run < runs; run++) {
                Map<String, Double> megabits = new HashMap<>();
                for (Way way : ways) {
                    Hosts.Transfer transfer =
                            way.hosts.fetch(way.client, way.address, "--time", Integer.toString(SECONDS));
                    if (transfer.bytes() == 0 || transfer.isRelayed() != way.isRelayed) {
                        throw new LabException("the transfer did not take the path '" + way.words + "': " + transfer);
                    }
                    megabits.put(way.key, 8e-6 * transfer.bytes() / transfer.seconds());
                    figures.add(way.key, way.words + ", ms for 10 MB", 0, 1e10 * transfer.seconds() / transfer.bytes());
                }
                ways.forEach(way -> compare(way, megabits, figures));
                loads.add(Hosts.load());
            }
        }
        figures.tableOfRanges().forEach(System.out::println);
        System.out.println("load after each run: " + String.join(" ", loads));
        return end(figures, Map.of("runs", runs, "loads", loads));
    }

    /** Each ratio is of transfers within seconds of each other, since the machine's speed varies. */
    private static void compare(Way way, Map<String, Double> megabits, Figures figures) {
        double own = megabits.getOrDefault(way.key, 0.0);
        figures.add(way.key + "Megabits", way.words + ", Mbit/s", 0, own);
        figures.add(way.key + "ToPlain", "  to plain WireGuard", 2, own / megabits.getOrDefault(PLAIN, 0.0));
        figures.add(
                way.key + "ToNebula",
                "  to Nebula, " + (way.isRelayed ? "relayed" : "direct"),
                2,
                own / megabits.getOrDefault(way.isRelayed ? NEBULA_RELAYED : NEBULA_DIRECT, 0.0));
    }

    /** Those of the clients, and then the server's. */
    private static List<Uplink> uplinks(List<TunnelPath> paths) {
        return Stream.concat(paths.stream().map(path -> path.uplink), Stream.of(Uplink.SYMMETRIC))
                .toList();
    }

    private List<Way> ways(Hosts hosts, List<TunnelPath> paths) {
        List<Way> byWeft = byWeft(hosts, paths, "", "");
        int server = Hosts.node(paths.size());
        int direct = Hosts.node(paths.indexOf(TunnelPath.DIRECT));
        int relayed = Hosts.node(paths.indexOf(TunnelPath.NESTED));
        NebulaOverlay nebula = new NebulaOverlay(hosts, folder, NEBULA_PORT);
        nebula.found();
        for (int node : List.of(server, direct, relayed)) {
            nebula.enrol(node);
            nebula.start(node);
        }
        // Nebula takes the relay for a peer that it cannot reach first, but the server can reach this one.
        awaitPing(hosts, server, nebula.address(direct));
        List<Way> ways = new ArrayList<>(List.of(
                new Way(PLAIN, "plain WireGuard", hosts, direct, PlainWireGuard.connect(hosts, server, direct), false),
                new Way(NEBULA_DIRECT, "Nebula, direct", hosts, direct, nebula.address(server), false),
                new Way(NEBULA_RELAYED, "Nebula, relayed", hosts, relayed, nebula.address(server), true)));
        ways.forEach(way -> awaitPing(hosts, way.client, way.address));
        ways.addAll(byWeft);
        return ways;
    }

    private static List<Way> byWeft(Hosts hosts, List<TunnelPath> paths, String keySuffix, String wordsSuffix) {
        String server = connect(hosts, paths, Hosts.node(paths.size()));
        return paths.stream()
                .map(path -> new Way(
                        path.name().toLowerCase(Locale.ROOT) + keySuffix,
                        path.words + wordsSuffix,
                        hosts,
                        Hosts.node(paths.indexOf(path)),
                        server,
                        path != TunnelPath.DIRECT))
                .toList();
    }

    private static void awaitPing(Hosts hosts, int node, String address) {
        if (!Deadline.of(LIMIT).until(() -> new Mesh(hosts.lab()).pings(node, address))) {
            throw new LabException("node" + node + " does not reach " + address);
        }
    }

    /** Starts Weft, and returns the server's address once each client reaches it in its own way. */
    private static String connect(Hosts hosts, List<TunnelPath> paths, int server) {
        Lab lab = hosts.lab();
        WeftOverlay weft = new WeftOverlay(hosts);
        weft.found();
        for (int node = Hosts.node(0); node <= server; node++) {
            weft.enrol(node);
            weft.start(node);
        }
        hosts.serve(server);
        String address = weft.address(server);
        for (TunnelPath path : paths) {
            int client = Hosts.node(paths.indexOf(path));
            if (!Deadline.of(LIMIT)
                    .until(() -> new Mesh(lab).pings(client, address)
                            && lab.attempt(server, List.of("weft", "members"))
                                    .output()
                                    .lines()
                                    .anyMatch(line -> line.startsWith("node" + client) && line.contains(path.shown)))) {
                throw new LabException("the path '" + path.words + "' does not come up");
            }
        }
        return address;
    }
}
