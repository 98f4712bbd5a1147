package dev.weft.lab;

import static dev.weft.lab.HostLab.INTERNET;
import static dev.weft.lab.HostLab.NAS_ADDRESSES;
import static dev.weft.lab.HostLab.OWNER;
import static dev.weft.lab.HostLab.PHONE;
import static dev.weft.lab.HostLab.SUBJECT;
import static dev.weft.lab.HostLab.SUBJECTS_LAN;
import static dev.weft.lab.HostLab.WEBSITE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.decision.json.GuestsJson;
import dev.weft.agent.finding.Code;
import dev.weft.controlplane.LongForm;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What the cells of {@link HostMatrixLabTest} leave out: combined roles, and what an admin does besides the remedy. */
@Tag("lab")
@Timeout(600)
class OrdinaryHostsLabTest {
    @TempDir
    private Path scratch;

    @Test
    void guestsResolveNamesBehindUfwWhileTheGatewaysOtherPortsStayClosed() {
        try (HostLab lab = new HostLab(HostProfile.UFW, scratch)) {
            List<Probe> probes = HostRole.GATEWAY.assume(lab);
            lab.network.await(
                    OWNER,
                    "the owner learns that the guest cannot connect",
                    () -> !lab.failing(probes).isEmpty()
                            && lab.network.agent(OWNER).get("/v1/guests", GuestsJson.class).notes().stream()
                                    .anyMatch(note -> note.startsWith("the gateway node2 does not work")));
            String rules = lab.sites.sh(SUBJECT, "iptables -S");
            assertThat(lab.sites.refused(SUBJECT, "weft doctor --fix")).contains("no terminal", "--yes");
            assertThat(lab.sites.refused(SUBJECT, "weft doctor --fix --dry-run"))
                    .contains(
                            "ufw allow 51826/udp",
                            "ufw allow in on wg0-guests to any port 61053",
                            "Nothing was changed");
            assertThat(lab.sites.sh(SUBJECT, "iptables -S")).isEqualTo(rules);

            // No to the agent's ports and to the members, and yes to forwarding and to IPv6.
            String dialog = lab.type("printf 'n\\nn\\ny\\ny\\n' | script -qec 'weft doctor --fix' /dev/null");
            assertThat(dialog)
                    .contains("Make this change? [y/N]", "[members-filtered]")
                    .doesNotContain("[forwarding-blocked]");

            lab.awaitPassing("with the rules for forwarding alone", probes);
            List<Probe> services = Stream.of(OWNER, PHONE)
                    .flatMap(from -> Probe.echoes(from, lab.meshAddresses(SUBJECT)))
                    .toList();
            assertThat(lab.failing(services)).hasSameSizeAs(services);
        }
    }

    @Test
    void routerThatLostItsAdvertisedRouteGetsItBack() {
        try (HostLab lab = new HostLab(HostProfile.RADVD, scratch)) {
            List<Probe> probes = HostRole.ROUTER.assume(lab);
            lab.sites.sh(SUBJECT, "sysctl -w net.ipv6.conf.all.forwarding=1");

            assertThat(lab.sites.sh(SUBJECT, "ip -6 route")).doesNotContain("default");
            Eventually.holds(() -> assertThat(lab.findings(SUBJECT)).contains("advertisements-ignored"));
            new RemedyUser(lab.network).mend(SUBJECT, Code.ADVERTISEMENTS_IGNORED, "status");
            lab.awaitPassing("with accept_ra=2", probes);
        }
    }

    @Test
    @LongForm
    void printedRemediesOpenUfwAndForwardIpv6() {
        try (HostLab lab = new HostLab(HostProfile.UFW, scratch)) {
            RemedyUser user = new RemedyUser(lab.network);
            user.mend(SUBJECT, Code.FIREWALL_CLOSED, "doctor");
            lab.reset();
            user.mend(SUBJECT, Code.MEMBERS_FILTERED, "doctor");

            List<Probe> routed = HostRole.ROUTER.assume(lab);
            user.mend(SUBJECT, Code.FORWARDING_BLOCKED, "doctor");
            lab.awaitPassing("through ufw", routed);
            String stopIpv6 = "sysctl -w net.ipv6.conf.all.forwarding=0";
            lab.sites.sh(SUBJECT, stopIpv6);
            user.mend(SUBJECT, Code.IPV6_NOT_FORWARDED, "status");
            lab.awaitPassing("with IPv6", routed);

            HostRole.ROUTER.resign(lab);
            lab.sites.sh(SUBJECT, stopIpv6);
            List<Probe> leaving = HostRole.EXIT.assume(lab);
            user.mend(SUBJECT, Code.IPV4_ONLY, "status --wide");
            lab.awaitPassing("as an exit", leaving);
        }
    }

    /** The container is a host of the lab on Docker's own bridge. */
    @Test
    @LongForm
    void containersWorkOnARouterThatUsesAnExitAndChecksSourcesStrictly() {
        int container = PHONE;
        try (HostLab lab = new HostLab(HostProfile.DOCKER, scratch)) {
            lab.sites.sh(container, "ip link delete eth0");
            lab.sites.sh(SUBJECT, """
                    ip link add veth0 type veth peer name eth0 netns %d; ip link set veth0 master docker0 up
                    iptables -t nat -A DOCKER ! -i docker0 -p tcp --dport 7100 -d 198.18.0.2 -j DNAT --to 172.17.0.2
                    iptables -A DOCKER -d 172.17.0.2 -j ACCEPT; iptables -A INPUT -i wg0 -j ACCEPT
                    """.formatted(
                            Lab.usable(lab.network.lab.node(container).host(), "the container")
                                    .pid()));
            lab.sites.sh(
                    container,
                    "ip address add 172.17.0.2/16 dev eth0; ip link set eth0 up; ip route add default via 172.17.0.1");
            lab.serve(container, false, List.of("172.17.0.2"));
            String settings =
                    "grep . /proc/sys/net/ipv4/conf/[!w]*/src_valid_mark /proc/sys/net/ipv4/conf/[!w]*/rp_filter";
            String before = lab.sites.sh(SUBJECT, settings);
            lab.offer(SUBJECT, SUBJECTS_LAN.get(0), true);
            HostRole.EXIT_USER.assume(lab);

            assertThat(lab.doctor()).contains("Docker drops what is forwarded from wg0");
            lab.sites.sh(SUBJECT, "weft doctor --fix --yes");
            // A client beyond the uplink's own network, whose replies would take the default route.
            lab.sites.sh(
                    INTERNET,
                    "ip route add 198.18.0.2 dev eth0 src 203.0.113.9; nft insert rule inet site in tcp sport 7100 accept");

            lab.awaitPassing(
                    "in both roles",
                    Stream.of(
                                    Probe.echoes(OWNER, NAS_ADDRESSES.subList(0, 1)),
                                    Probe.echoes(SUBJECT, WEBSITE),
                                    Probe.echoes(
                                            container,
                                            List.of(
                                                    WEBSITE.get(0),
                                                    lab.meshAddresses(OWNER).get(0))),
                                    Probe.lookup(container, "site.test"),
                                    Probe.echoes(INTERNET, List.of("198.18.0.2"))
                                            .limit(1))
                            .flatMap(probes -> probes)
                            .toList());
            lab.network.weft(SUBJECT, "down");
            assertThat(lab.sites.sh(SUBJECT, settings)).isEqualTo(before);
        }
    }
}
