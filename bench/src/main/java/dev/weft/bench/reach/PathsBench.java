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
                "Measures TCP throughput on a direct path, through both kinds of relay, and where UDP is blocked.",
        sortOptions = false)
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs the command
final class PathsBench extends BenchCommand {
    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final int MAX_RUNS = 100;
    private static final int SECONDS = 5;

    /** A client's place, and how the server's {@code weft members} must describe the tunnel. */
    private enum TunnelPath {
        DIRECT("direct", Uplink.PUBLIC, " up "),
        NESTED("nested relay", Uplink.SYMMETRIC, "relayed (node1)"),
        READABLE("readable relay, to version 0.2", Uplink.SYMMETRIC, "relayed (node1, readable)"),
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

    @Parameters(hidden = true, description = "An empty folder.")
    Path folder;

    @Option(
            names = "--runs",
            defaultValue = "5",
            description = "Transfers of " + SECONDS + " s on each path (default: ${DEFAULT-VALUE}).")
    private int runs;

    public static void main(String[] arguments) {
        Locale.setDefault(Locale.Category.FORMAT, Locale.ROOT);
        System.exit(new CommandLine(new PathsBench()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException {
        require(runs >= 1 && runs <= MAX_RUNS, "--runs takes 1 to " + MAX_RUNS);
        require(EarlierVersion.V0_2.isBuilt(), "the readable relay needs version 0.2, which a shallow clone lacks");
        List<TunnelPath> paths = List.of(TunnelPath.values());
        int server = Hosts.node(paths.size());
        Figures figures = new Figures();
        List<String> loads = new ArrayList<>();
        try (Hosts hosts = new Hosts(Stream.concat(paths.stream().map(path -> path.uplink), Stream.of(Uplink.SYMMETRIC))
                .toList())) {
            String address = connect(hosts, paths, server);
            for (int run = 0; run < runs; run++) {
                for (TunnelPath path : paths) {
                    Hosts.Transfer transfer =
                            hosts.fetch(Hosts.node(paths.indexOf(path)), address, "--time", Integer.toString(SECONDS));
                    if (transfer.bytes() == 0 || transfer.isRelayed() == (path == TunnelPath.DIRECT)) {
                        throw new LabException("the transfer did not take the path '" + path.words + "': " + transfer);
                    }
                    figures.add(
                            path.name().toLowerCase(Locale.ROOT),
                            path.words + ", ms for 10 MB",
                            0,
                            1e10 * transfer.seconds() / transfer.bytes());
                }
                loads.add(Hosts.load());
            }
        }
        figures.table().forEach(System.out::println);
        System.out.println("load after each run: " + String.join(" ", loads));
        return end(figures, Map.of("runs", runs, "loads", loads));
    }

    /** Starts everything, and returns the server's address once each client reaches it in its own way. */
    private static String connect(Hosts hosts, List<TunnelPath> paths, int server) {
        Lab lab = hosts.lab();
        WeftOverlay weft = new WeftOverlay(hosts);
        int old = Hosts.node(paths.indexOf(TunnelPath.READABLE));
        // Version 0.2 cannot store a token that offers TCP.
        weft.foundWithoutTcp();
        weft.enrol(old);
        weft.offerTcp();
        lab.runBy(EarlierVersion.V0_2.launcher()).start(List.of(old));
        hosts.write(server, "weft.toml", "readableRelays = true\n");
        for (int node = Hosts.node(0); node <= server; node++) {
            if (node != old) {
                weft.enrol(node);
                weft.start(node);
            }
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
