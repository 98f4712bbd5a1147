package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.decision.json.RoutesJson;
import dev.weft.agent.http.json.FindingJson;
import dev.weft.agent.http.json.StatusJson;
import dev.weft.controlplane.Prerequisite;
import dev.weft.lab.process.Deadline;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * One machine with a {@link HostProfile}, and the world around it: an owner, a LAN behind each of the two, a phone, and
 * a host that is everybody's default route and the whole internet. All have IPv4 and IPv6.
 */
final class HostLab implements AutoCloseable {
    static final int OWNER = 1;
    static final int SUBJECT = 2;
    static final int THIRD = 3;
    static final int INTERNET = 4;
    static final int NAS = 5;
    static final int PRINTER = 6;
    static final int PHONE = 7;

    static final List<String> WEBSITE = List.of("203.0.113.9", "2001:db8:9::9");
    static final List<String> NAS_ADDRESSES = List.of("192.168.1.20", "fd00:1::20");
    static final List<String> PRINTER_ADDRESSES = List.of("192.168.4.20", "fd00:4::20");
    static final List<String> SUBJECTS_LAN = List.of("192.168.1.0/24", "fd00:1::/64");
    static final List<String> OWNERS_LAN = List.of("192.168.4.0/24", "fd00:4::/64");

    /** Where {@code ./run test --all} unpacks the programs. */
    private static final Path PROGRAMS =
            Path.of("../target/host-programs").toAbsolutePath().normalize();

    static final Path SCRIPT =
            Path.of("src/test/resources/dev/weft/lab/host-profile.sh").toAbsolutePath();

    final LivingNetwork network;
    final Sites sites;
    private final HostProfile profile;
    private final Path scratch;

    HostLab(HostProfile profile, Path scratch) {
        this(profile.word().replace('_', '-'), profile, scratch);
    }

    HostLab(String name, HostProfile profile, Path scratch) {
        this(name, profile, scratch, lab -> {});
    }

    /** @param beforeWeft runs before the machine's agent first starts */
    HostLab(String name, HostProfile profile, Path scratch, Consumer<HostLab> beforeWeft) {
        Prerequisite.require(Files.isDirectory(PROGRAMS), "firewalls");
        this.profile = profile;
        this.scratch = scratch;
        network = new LivingNetwork(name, PHONE, scratch);
        sites = new Sites(network);
        try {
            buildInternet();
            buildLan(NAS, SUBJECT, "192.168.1.", "fd00:1::");
            buildLan(PRINTER, OWNER, "192.168.4.", "fd00:4::");
            IntStream.rangeClosed(OWNER, PHONE)
                    .forEach(host -> sites.sh(
                            host, "echo " + profile.rpFilter() + " | tee /proc/sys/net/ipv4/conf/*/rp_filter"));
            sites.sh(OWNER, "sysctl -w net.ipv6.conf.all.forwarding=1");
            // Installing ends all of a host's processes.
            network.enrol(SUBJECT, OWNER, false);
            run(INTERNET, "provide");
            run(SUBJECT, "start");
            beforeWeft.accept(this);
            network.start(SUBJECT);
            network.settle(List.of(OWNER, SUBJECT));
            List.of(OWNER, SUBJECT).forEach(member -> serve(member, false, meshAddresses(member)));
        } catch (RuntimeException | AssertionError e) {
            close();
            throw e;
        }
    }

    /** The tree of unpacked programs, for other labs. */
    static Path programs() {
        Prerequisite.require(Files.isDirectory(PROGRAMS), "dnsmasq and systemd-resolved");
        return PROGRAMS;
    }

    private void buildInternet() {
        for (int host : List.of(OWNER, SUBJECT, THIRD, INTERNET, PHONE)) {
            sites.sh(host, "echo 0 >/proc/sys/net/ipv6/conf/eth0/disable_ipv6");
            sites.address(host, "eth0", "2001:db8:1::" + host + "/64");
            if (host != INTERNET) {
                sites.sh(host, """
                        ip route replace default via 198.18.0.4; ip -6 route replace default via 2001:db8:1::4
                        rm -f /etc/resolv.conf; echo 'nameserver 198.18.0.4' >/etc/resolv.conf
                        echo 'hosts: files dns' >/etc/nsswitch.conf
                        """);
            }
        }
        sites.address(INTERNET, "lo", WEBSITE.get(0) + "/32", WEBSITE.get(1) + "/128");
        serve(INTERNET, true, List.of("198.18.0.4", WEBSITE.get(0), WEBSITE.get(1)));
    }

    private void buildLan(int host, int router, String ipv4, String ipv6) {
        sites.lan(host, ipv4 + "20/24", ipv6 + "20/64");
        sites.plug(router, host, ipv4 + "1/24", ipv6 + "1/64");
        sites.sh(host, "ip route add default via " + ipv4 + "1; ip -6 route add default via " + ipv6 + "1");
        serve(host, true, List.of(ipv4 + "20", ipv6 + "20"));
    }

    void serve(int host, boolean answersDns, List<String> addresses) {
        try {
            sites.start(host, Probe.server(answersDns, addresses));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Gives a host the programs of all profiles, whether or not its own needs any. */
    void unpackPrograms(int host) {
        run(host, "unpack");
    }

    private void run(int host, String action) {
        sites.sh(host, "bash '%s' %s %s '%s' '%s'".formatted(SCRIPT, profile.word(), action, PROGRAMS, scratch));
    }

    /**
     * Does to the kernel's state what a reboot does, for a firewall or a setting, or a reload, for a network manager.
     */
    void reload() {
        sites.sh(SUBJECT, """
                [ ! -f /etc/sysctl.d/60-weft.conf ] || { sysctl -w net.ipv6.conf.all.forwarding=0; sysctl -p /etc/sysctl.d/60-weft.conf; }
                """);
        run(SUBJECT, "reload");
    }

    /** Undoes every remedy. */
    void reset() {
        sites.sh(SUBJECT, "rm -f /etc/sysctl.d/60-weft.conf; sysctl -w net.ipv6.conf.all.forwarding=0");
        run(SUBJECT, "reset");
    }

    List<String> meshAddresses(int member) {
        StatusJson.NodeJson node = network.identity(member);
        return List.of(Objects.requireNonNull(node.meshIp4()), node.meshIp6());
    }

    /** Offers a range or an exit, and has it approved. */
    void offer(int router, String range, boolean masquerade) {
        post(router, "/v1/routes", new RoutesJson.Request(range, null, null, masquerade));
        if (router != OWNER) {
            settle();
            post(OWNER, "/v1/routes/approve", new RoutesJson.Request(range, "node" + router, null, null));
        }
    }

    void withdrawOffers() {
        for (RoutesJson.RouteJson route : routes(OWNER).routes()) {
            int router = route.router().name().equals("node" + OWNER) ? OWNER : SUBJECT;
            post(router, "/v1/routes/remove", new RoutesJson.Request(route.range(), null, null, null));
        }
    }

    /** From then on the website ignores all but the exit, so that no probe passes beside it. */
    void useExit(int user, int exit) {
        settle();
        post(user, "/v1/exit", new RoutesJson.Request(null, "node" + exit, null, null));
        sites.sh(INTERNET, exit == OWNER ? """
                nft 'add table inet site; add chain inet site in { type filter hook input priority 0; }'
                nft 'add rule inet site in ip daddr 203.0.113.9 ip saddr != 198.18.0.1 drop'
                nft 'add rule inet site in ip6 daddr 2001:db8:9::9 ip6 saddr != 2001:db8:1::1 drop'
                """ : """
                nft 'add table inet site; add chain inet site in { type filter hook input priority 0; }'
                nft 'add rule inet site in ip daddr 203.0.113.9 ip saddr 198.18.0.1 drop'
                nft 'add rule inet site in ip6 daddr 2001:db8:9::9 ip6 saddr 2001:db8:1::1 drop'
                """);
    }

    void stopUsingExits() {
        List.of(OWNER, SUBJECT).forEach(user -> post(user, "/v1/exit", new RoutesJson.Request(null, null, null, null)));
        sites.sh(INTERNET, "nft 'add table inet site; delete table inet site'");
    }

    private void post(int member, String path, RoutesJson.Request request) {
        network.agent(member).post(path, request, RoutesJson.class);
    }

    RoutesJson routes(int member) {
        return network.agent(member).get("/v1/routes", RoutesJson.class);
    }

    List<String> findings(int member) {
        return network.status(member).findings().stream().map(FindingJson::code).toList();
    }

    void settle() {
        network.settle(List.of(OWNER, SUBJECT));
    }

    /** What {@code weft doctor} prints, with each check on one line. */
    String doctor() {
        return type("weft doctor");
    }

    /**
     * The same for any command line. Repairs may take longer than the lab allows a command, as firewall-cmd is slow.
     */
    String type(String line) {
        try {
            ProcessBuilder shell =
                    new ProcessBuilder(network.lab.inNode(SUBJECT, List.of("timeout", "240", "sh", "-c", line)));
            shell.environment().putAll(network.lab.environment());
            byte[] output =
                    shell.redirectErrorStream(true).start().getInputStream().readAllBytes();
            return new String(output, StandardCharsets.UTF_8).replaceAll("\n +", " ");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    List<Probe> failing(List<Probe> probes) {
        return Probe.failing(network.lab, probes);
    }

    void awaitPassing(String when, List<Probe> probes) {
        assertThat(Deadline.of(LabWait.SOON).eventually(() -> failing(probes).isEmpty()))
                .as(() -> "%s, these fail: %s\n%s\n%s"
                        .formatted(
                                when,
                                failing(probes),
                                doctor(),
                                sites.sh(SUBJECT, "ip rule; ip -6 rule; nft list tables")))
                .isTrue();
    }

    @Override
    public void close() {
        sites.close();
        network.close();
    }
}
