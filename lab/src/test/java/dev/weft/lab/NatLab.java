package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.identity.Ipv4Range;
import dev.weft.controlplane.nodeplane.Enrolment;
import dev.weft.lab.network.Namespaces;
import dev.weft.lab.network.Router;
import dev.weft.lab.network.Uplink;
import dev.weft.lab.process.Deadline;
import dev.weft.lab.process.LabTool;
import dev.weft.lab.process.Launcher;
import dev.weft.lab.process.LogTail;
import dev.weft.lab.process.PrivateFiles;
import dev.weft.lab.process.ProcessMark;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * A lab with nodes behind NAT. Node1 is directly on the bridge; node3 and node5 are behind the routers node2 and node4,
 * in networks with the same address range. Like home routers, these let only replies in.
 */
class NatLab extends TestLab {
    static final int OPEN = 1;
    static final int BEHIND_A = 3;
    static final int BEHIND_B = 5;
    /** A second host on the bridge, which most tests leave without an agent. */
    static final int SECOND_OPEN = 6;

    static final List<Integer> ALL = List.of(OPEN, BEHIND_A, BEHIND_B);

    static final String WAN_A = "198.18.0.2";
    static final String WAN_B = "198.18.0.4";
    private static final Duration FIRST_PING_LIMIT = Duration.ofSeconds(40);
    private static final int HOSTS = 6;
    private static final String ROUTER_INSIDE = "198.19.7.1";
    private static final String NODE_INSIDE = "198.19.7.2";

    private static final String SENDER = """
            use IO::Socket::IP; alarm 25; $| = 1;
            my $server = IO::Socket::IP->new(LocalHost => "::", V6Only => 0, LocalPort => 7000, Listen => 1, ReuseAddr => 1) or die $@;
            print "\\n";
            my $guest = $server->accept; print $guest "x" x $ARGV[0]; close $guest;
            """;
    private static final String RECEIVER = """
            use IO::Socket::IP; alarm 20;
            my $socket = IO::Socket::IP->new(PeerHost => $ARGV[0], PeerPort => 7000) or die $@;
            my $bytes = 0; while (my $read = sysread($socket, my $block, 65536)) { $bytes += $read }
            print $bytes;
            """;

    /** How a router chooses the external port. */
    enum Kind {
        /** The same port for all peers, but not the internal one. A direct path through this NAT is possible. */
        ENDPOINT_INDEPENDENT,
        /** The internal port, unless the peer's packet came first. The homes have private addresses. */
        ACCEPTING,
        /** A random port for each peer. There is no direct path through two such NATs. */
        SYMMETRIC
    }

    private final Map<Integer, Lab> otherVersions = new HashMap<>();

    /** Creates the hosts, routers and links, without starting any agent. */
    NatLab(String name, Kind kind) {
        super(name, HOSTS, Start.HOSTS);
        putBehind(2, WAN_A, BEHIND_A, kind);
        putBehind(4, WAN_B, BEHIND_B, kind);
    }

    private void putBehind(int router, String wan, int node, Kind kind) {
        run(node, "ip", "link", "delete", "eth0");
        if (kind == Kind.ACCEPTING) {
            new Router(host(router)).serve(host(node), "192.168.1.1", "192.168.1.1" + node, Uplink.ACCEPTING);
            return;
        }
        new Router(host(router))
                .serve(host(node), ROUTER_INSIDE, NODE_INSIDE, kind == Kind.SYMMETRIC ? Uplink.SYMMETRIC : Uplink.EASY);
        if (kind == Kind.ENDPOINT_INDEPENDENT) {
            feed(router, """
                    insert rule ip nat out oifname "eth0" udp sport 51820 snat to %1$s:41820
                    insert rule ip nat out oifname "eth0" udp sport 51821 snat to %1$s:41821
                    """.formatted(wan), "nft", "-f", "-");
        }
    }

    /** Has a host drop what it should forward, as the policy that Docker sets does. */
    void dropForwarded(int node) {
        feed(node, """
                table ip docker {
                  chain forwarding {
                    type filter hook forward priority 0; policy drop;
                  }
                }
                """, "nft", "-f", "-");
    }

    /** Blocks traffic between the two routers. */
    void block() {
        run(2, "nft", "insert", "rule", "ip", "guard", "through", "ip", "daddr", WAN_B, "drop");
        run(4, "nft", "insert", "rule", "ip", "guard", "through", "ip", "daddr", WAN_A, "drop");
    }

    /** Has the node run another version's agent. */
    void use(int node, Path program) {
        otherVersions.put(node, new Lab(folder, new Launcher(program)));
    }

    /** Founds the network on the open node and starts its agent. */
    void found(String settings) {
        found(settings, Ipv4Range.DEFAULT);
    }

    void found(String settings, Ipv4Range range) {
        settings(OPEN, settings);
        Enrolment.found(lab.folder().node("node" + OPEN).state(), "lab", range);
        otherVersions.getOrDefault(OPEN, lab).start(List.of(OPEN));
    }

    /** Joins a node to the network, starts its agent, and waits until it responds. */
    void join(int node, String settings) {
        settings(node, settings);
        Enrolment.join(lab.folder().node("node" + node).state(), lab.agents().invite(lab.node(OPEN), 1));
        otherVersions.getOrDefault(node, lab).start(List.of(node));
    }

    private void settings(int node, String settings) {
        PrivateFiles.write(
                lab.folder().node("node" + node).config().resolve("weft.toml"),
                settings.getBytes(StandardCharsets.UTF_8));
    }

    /** Waits for at most a minute, and else fails with {@link #story}. */
    void await(String what, BooleanSupplier condition) {
        assertThat(Deadline.of(Duration.ofMinutes(1)).eventually(condition))
                .as(() -> what + story())
                .isTrue();
    }

    /** Lets a node join, and pings from it until the other one answers. */
    void joinAndPing(int node, int other, String what) {
        Deadline clock = Deadline.of(FIRST_PING_LIMIT);
        join(node, "");
        long ready = clock.elapsedMillis();
        assertThat(clock.until(() -> pings(node, other)))
                .as(() -> what + story())
                .isTrue();
        Figures.report("%s: first ping %d ms after the agent was started, %d ms after it answered; tunnel %s"
                .formatted(what, clock.elapsedMillis(), clock.elapsedMillis() - ready, tunnel(node, other)));
    }

    /** The first mesh address. */
    String address(int node) {
        return mesh.addresses(node).get(0);
    }

    boolean pings(int from, int to) {
        return mesh.pings(from, to);
    }

    boolean pings(int from, String address) {
        return mesh.pings(from, address);
    }

    /** Has {@code node} fetch that many bytes by TCP from {@code server}, at one of its addresses. */
    void transfer(int node, int server, String address, long bytes) throws IOException {
        Process sender =
                new ProcessBuilder(lab.inNode(server, List.of("perl", "-e", SENDER, Long.toString(bytes)))).start();
        try {
            assertThat(sender.getInputStream().read()).as("the server listens").isEqualTo('\n');
            assertThat(lab.attempt(node, List.of("perl", "-e", RECEIVER, address))
                            .output())
                    .as(() -> "bytes from " + address + story())
                    .isEqualTo(Long.toString(bytes));
        } finally {
            sender.destroyForcibly();
        }
    }

    /** The state of the tunnel to {@code to}, as reported by {@code from}. */
    String tunnel(int from, int to) {
        return mesh.member(from, to)
                .map(member -> member.tunnel() == null ? "" : member.tunnel().state())
                .orElse("");
    }

    /** How {@code weft members} on {@code from} describes the tunnel to {@code to}, among the rest of its line. */
    String line(int from, int to) {
        return weft(from, "members")
                .lines()
                .filter(line -> line.startsWith("node" + to + " "))
                .findFirst()
                .orElse("");
    }

    /** Enables IPv6 forwarding as an operator would, because the agent does not change machine-wide settings. */
    void forwardIpv6(int node) {
        feed(node, "1", "tee", "/proc/sys/net/ipv6/conf/all/forwarding");
    }

    /** Whether a probe inside the tunnel was answered. */
    boolean roundTrip(int from, int to) {
        return mesh.member(from, to)
                .filter(member -> member.tunnel() != null && member.tunnel().roundTripMillis() != null)
                .isPresent();
    }

    /** The size of the packets that pass the tunnel; 0 while it is unknown. */
    int packetBytes(int from, int to) {
        return mesh.member(from, to)
                .map(member -> member.tunnel())
                .map(tunnel -> tunnel.packetBytes())
                .orElse(0);
    }

    /** Collects diagnostics for a failure message. */
    String story() {
        StringBuilder story = new StringBuilder("\n");
        for (int node : ALL) {
            story.append("== node").append(node).append('\n');
            for (String command : List.of("weft status", "weft members", "weft plan", "ip rule", "wg show wg0 dump")) {
                LabTool.Outcome outcome = lab.attempt(node, List.of(command.split(" ")));
                // The first line of a dump has the private key.
                String output =
                        command.startsWith("wg") ? outcome.output().replaceFirst("[^\n]*\n", "") : outcome.output();
                story.append("$ ").append(command).append('\n').append(output).append(outcome.errors());
            }
            story.append(LogTail.of(folder.node("node" + node).agentLog()));
        }
        return story.toString();
    }

    String weft(int node, String command) {
        LabTool.Outcome outcome = lab.attempt(node, List.of("weft", command));
        assertThat(outcome.errors()).isEmpty();
        return outcome.output();
    }

    final String run(int node, String... command) {
        return feed(node, "", command);
    }

    final String feed(int node, String input, String... command) {
        return LabTool.run(Namespaces.inNode(host(node), List.of(command)), input);
    }

    private ProcessMark host(int node) {
        return Lab.usable(lab.node(node).host(), "node" + node);
    }
}
