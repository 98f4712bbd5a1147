package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.LongForm;
import dev.weft.lab.process.Deadline;
import dev.weft.lab.process.LabTool;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A laptop with only IPv6 and a server with only IPv4. The router between them runs TAYGA, and Unbound for DNS64. */
@Tag("lab")
class Nat64LabTest {

    private static final Path PROGRAMS =
            Path.of("../target/host-programs").toAbsolutePath().normalize();
    private static final int SERVER = NatLab.OPEN;
    private static final int ROUTER = 2;
    private static final int LAPTOP = NatLab.BEHIND_A;

    /** With this length, the reserved byte lies in the middle of the IPv4 address. */
    private static final String PREFIX = "2001:db8:64::/48";

    @AutoClose
    private final NatLab lab = new NatLab("nat64", NatLab.Kind.ACCEPTING);

    @BeforeEach
    void translate() {
        assertThat(PROGRAMS.resolve("usr/sbin/tayga"))
                .as("./run test --all fetches it")
                .isExecutable();
        lab.forwardIpv6(ROUTER);
        sh(ROUTER, """
                mount -t overlay programs -o lowerdir=%1$s/usr:/usr /usr
                ip address add 2001:db8:1::1/64 dev lan0 nodad
                cat >/etc/tayga.conf <<END
                tun-device nat64
                ipv4-addr 192.168.255.1
                prefix %2$s
                dynamic-pool 192.168.255.0/24
                END
                tayga --mktun
                ip link set nat64 up
                ip route add 192.168.255.0/24 dev nat64
                ip route add %2$s dev nat64
                cat >/etc/ipv4only.zone <<END
                ipv4only.arpa. 60 IN SOA . . 1 60 60 60 60
                ipv4only.arpa. 60 IN A 192.0.0.170
                ipv4only.arpa. 60 IN A 192.0.0.171
                END
                cat >/etc/dns64.conf <<END
                server:
                  interface: 2001:db8:1::1
                  access-control: 2001:db8:1::/64 allow
                  username: ""
                  chroot: ""
                  directory: /run
                  use-syslog: no
                  module-config: "dns64 iterator"
                  dns64-prefix: %2$s
                  do-not-query-address: 0.0.0.0/0
                  do-not-query-address: ::/0
                auth-zone:
                  name: ipv4only.arpa
                  zonefile: /etc/ipv4only.zone
                  for-downstream: no
                END
                """.formatted(PROGRAMS, PREFIX));
        serve("tayga", "--nodetach");
        sh(LAPTOP, "rm -f /etc/resolv.conf; echo nameserver 2001:db8:1::1 >/etc/resolv.conf");
        lab.found("");
    }

    @Test
    void laptopSaysWhatIsMissingAndJoinsOnceItKnowsThePrefix() throws IOException {
        moveToIpv6();
        lab.join(LAPTOP, "");
        lab.await("the finding", () -> lab.weft(LAPTOP, "status").contains("[ipv4-unreachable]"));

        serve("unbound", "-d", "-c", "/etc/dns64.conf");

        lab.await("the join", () -> lab.tunnel(LAPTOP, SERVER).equals("up"));
        assertTranslated();
        assertThat(lab.weft(LAPTOP, "status")).doesNotContain("[ipv4-unreachable]");
    }

    @Test
    @LongForm
    void memberMovesThereAndBack() throws IOException {
        serve("unbound", "-d", "-c", "/etc/dns64.conf");
        lab.joinAndPing(LAPTOP, SERVER, "over IPv4");
        lab.await("a probe of the tunnel", () -> lab.roundTrip(LAPTOP, SERVER));

        moveToIpv6();
        awaitPing("from IPv4 to NAT64");
        assertTranslated();

        sh(LAPTOP, """
                ip -6 route delete default
                ip -6 address flush dev eth0 scope global
                ip address add 192.168.1.99/24 dev eth0
                ip route add default via 192.168.1.1
                """);
        awaitPing("from NAT64 to IPv4");
    }

    private void awaitPing(String what) {
        Deadline clock = Deadline.of(Duration.ofSeconds(20));
        assertThat(clock.until(() -> lab.pings(LAPTOP, SERVER)))
                .as(() -> what + lab.story())
                .isTrue();
        Figures.report("%s: first ping after %d ms".formatted(what, clock.elapsedMillis()));
    }

    private void assertTranslated() throws IOException {
        lab.await(
                "keepalives for the translator",
                () -> lab.mesh.session(LAPTOP, SERVER).keepaliveSeconds() == 25);
        lab.transfer(LAPTOP, SERVER, lab.address(SERVER), 1_000_000);
        assertThat(lab.mesh.session(LAPTOP, SERVER).endpoint())
                .contains(Endpoint.parse("[2001:db8:64:c612:0:100::]:51820"));
        assertThat(lab.mesh.member(SERVER, SERVER).orElseThrow().endpoints()).containsExactly("198.18.0.1:51820");
    }

    private void moveToIpv6() {
        sh(LAPTOP, """
                ip -4 address flush dev eth0
                ip address add 2001:db8:1::2/64 dev eth0 nodad
                ip -6 route add default via 2001:db8:1::1
                """);
    }

    /** The program ends with the lab. */
    private void serve(String... command) {
        LabTool.background(
                lab.lab.inNode(ROUTER, List.of(command)),
                lab.lab.environment(),
                lab.folder.path().resolve(command[0] + ".log"));
    }

    private void sh(int node, String script) {
        lab.run(node, "sh", "-ec", script);
    }
}
