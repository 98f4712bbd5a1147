package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.lab.network.LabState;
import dev.weft.lab.network.Namespaces;
import dev.weft.lab.process.LabTool;
import dev.weft.lab.process.ProcessMark;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The daemon of OpenWrt and many home routers, in the router nearest to a node. It ends with the lab. */
final class Miniupnpd {
    private static final Path PROGRAM =
            Path.of("../target/miniupnpd/usr/sbin/miniupnpd").toAbsolutePath().normalize();
    private static final Pattern FORWARD = Pattern.compile("dport (\\d+) .*dnat ip to (\\S+)");
    private static final String TABLE = """
            table inet mappings
            delete table inet mappings
            table inet mappings {
              chain miniupnpd { }
              chain prerouting_miniupnpd { }
              chain postrouting_miniupnpd { }
              chain in {
                type nat hook prerouting priority -101
                jump prerouting_miniupnpd
              }
              chain out {
                type nat hook postrouting priority 99
                jump postrouting_miniupnpd
              }
            }
            """;

    /** Stands before the daemon's port 5000, and answers error 402 to every request for a lease that ends. */
    private static final String REFUSING_LEASES = """
            use IO::Socket::IP;
            my $server = IO::Socket::IP->new(LocalHost => "0.0.0.0", LocalPort => 5001, Listen => 8) or die $@;
            while (my $client = $server->accept) {
              my $head = do { local $/ = "\\r\\n\\r\\n"; <$client> };
              read $client, my $body, $head =~ /Content-Length: (\\d+)/ ? $1 : 0;
              if ($body =~ /<NewLeaseDuration>[1-9]/) {
                print $client "HTTP/1.1 500 Error\\r\\nContent-Length: 26\\r\\n\\r\\n<errorCode>402</errorCode>";
              } else {
                my $daemon = IO::Socket::IP->new(PeerHost => $client->sockhost, PeerPort => 5000) or die $@;
                print $daemon $head . $body;
                print {$client} readline $daemon;
              }
              close $client;
            }
            """;

    private final Lab lab;
    private final int node;
    private final ProcessMark router;
    private final Path folder;
    private @Nullable Process daemon;

    Miniupnpd(Lab lab, int node, Path scratch) throws IOException {
        assertThat(PROGRAM).as("./run test --all fetches it").isExecutable();
        this.lab = lab;
        this.node = node;
        List<ProcessMark> routers = lab.node(node).routers();
        router = routers.get(routers.size() - 1);
        folder = Files.createTempDirectory(scratch, "miniupnpd");
    }

    /**
     * Gives the router an address that miniupnpd accepts as public, which none of the ranges for tests is, and returns
     * it. The lab's bridge has no way out, so no packet reaches the address's real owner.
     */
    String goPublic() {
        String address = "11.0.0." + node;
        sh(
                router,
                "ip -4 address flush dev eth0; ip address add " + address
                        + "/32 dev eth0; ip route add default dev eth0");
        for (LabState.Node other : lab.state().nodes()) {
            if (other.number() != node) {
                sh(
                        other.routers().isEmpty()
                                ? Lab.usable(other.host(), other.name())
                                : other.routers().get(0),
                        "ip route add " + address + " dev eth0");
            }
        }
        return address;
    }

    /** Restarts the daemon without any mappings, as a reboot does. */
    void restart(String... settings) throws IOException {
        stop();
        nft(TABLE);
        Path file = Files.writeString(folder.resolve("miniupnpd.conf"), """
                ext_ifname=eth0
                listening_ip=lan0
                uuid=3d3cec3a-8cf0-11e0-98ee-001a6bd2d07b
                upnp_table_name=mappings
                upnp_nat_table_name=mappings
                %s
                allow 1024-65535 192.168.1.0/24 1024-65535
                deny 0-65535 0.0.0.0/0 0-65535
                """.formatted(String.join("\n", settings)));
        Files.deleteIfExists(folder.resolve("pid"));
        daemon = new ProcessBuilder(Namespaces.inNetwork(
                        router, List.of(PROGRAM.toString(), "-d", "-f", file.toString(), "-P", folder + "/pid")))
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile())
                .start();
        LabWait.await(
                lab, node, "miniupnpd listens", () -> sh(router, "ss -Hlun").matches("(?s).*:(1900|5351) .*"));
    }

    /** Restarts it as a router that takes only permanent mappings, and returns a process for the caller to end. */
    Process restartRefusingLeases() throws IOException {
        restart("enable_upnp=yes", "secure_mode=no", "http_port=5000");
        sh(router, "ip link set lo up");
        nft(
                "table ip front {\nchain in {\ntype nat hook prerouting priority dstnat\ntcp dport 5000 redirect to :5001\n}\n}\n");
        Process front =
                new ProcessBuilder(Namespaces.inNetwork(router, List.of("perl", "-e", REFUSING_LEASES))).start();
        LabWait.await(
                lab, node, "the front listens", () -> sh(router, "ss -Hltn").contains(":5001 "));
        return front;
    }

    void stop() {
        if (daemon != null) {
            daemon.destroyForcibly().onExit().join();
        }
    }

    /** Drops the packets that match, in the router's {@code input} or {@code output} hook. */
    void drop(String hook, String match) {
        nft("table ip faults {\nchain %1$s {\ntype filter hook %1$s priority 0\n%2$s drop\n}\n}\n"
                .formatted(hook, match));
    }

    /** The rules in the router's kernel, each as {@code OUTER-PORT ADDRESS:PORT}. */
    List<String> forwards() {
        return FORWARD.matcher(sh(router, "nft list chain inet mappings prerouting_miniupnpd"))
                .results()
                .map(rule -> rule.group(1) + " " + rule.group(2))
                .sorted()
                .toList();
    }

    private void nft(String rules) {
        LabTool.run(Namespaces.inNetwork(router, List.of("nft", "-f", "-")), rules);
    }

    private static String sh(ProcessMark host, String script) {
        return LabTool.run(Namespaces.inNetwork(host, List.of("sh", "-ec", script)), "");
    }
}
