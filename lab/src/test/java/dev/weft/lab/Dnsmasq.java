package dev.weft.lab;

import java.util.List;
import java.util.stream.Stream;

/** A real dnsmasq in a node. It has no cache, asks only the servers in its options, and logs every query. */
final class Dnsmasq {
    /** What a Pi-hole answers for a name on its list. */
    static final String BLOCKED = "0.0.0.0";

    private static final String COMMAND = """
            LD_LIBRARY_PATH=$(echo "$0"/usr/lib/*-linux-*) exec "$0/usr/sbin/dnsmasq" --keep-in-foreground --conf-file=/dev/null --user=root \
                --pid-file= --no-resolv --no-hosts --cache-size=0 "$@"
            """;

    final NodeDaemon daemon;
    private final Sites sites;
    private final int node;

    /** Starts it. */
    Dnsmasq(LivingNetwork network, int node, String... options) {
        this.sites = new Sites(network);
        this.node = node;
        List<String> command =
                command("--bind-dynamic", "--except-interface=lo", "--log-queries", "--log-facility=/run/dnsmasq.log");
        daemon = new NodeDaemon(
                network.lab,
                node,
                Stream.concat(command.stream(), Stream.of(options)).toList());
        network.await(node, "dnsmasq has started", () -> log().contains("started"));
    }

    /** For one that keeps no log, and listens as its options say. */
    static List<String> command(String... options) {
        return Stream.concat(Stream.of("sh", "-c", COMMAND, HostLab.programs().toString()), Stream.of(options))
                .toList();
    }

    /** The sender of each query for this name, or for one below it. */
    List<String> askersOf(String name) {
        return log().lines()
                .filter(line -> line.contains(" query[") && line.contains(name + " from "))
                .map(line -> line.substring(line.lastIndexOf(' ') + 1))
                .toList();
    }

    private String log() {
        return sites.sh(node, "cat /run/dnsmasq.log || true");
    }
}
