package dev.weft.agent.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.finding.Code;
import dev.weft.agent.os.network.Rule;
import dev.weft.agent.testing.FakeKernel;
import dev.weft.agent.testing.KernelText;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Plain;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.Entropy;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.routing.Offer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The desired state follows what happens to the machine: cables, other VPNs, another name, a reboot. */
class ChangingHostTest {
    private static final String WG_QUICK = "not fwmark 0xca6c/0xffffffff lookup 51820";

    private FakeKernel kernel = FakeKernel.withTwoNetworks();

    @TempDir
    private Path folder;

    private TestAgent start(Role... roles) {
        return new TestAgent(kernel.machine(), folder, Set.of(roles)).run(1);
    }

    @Test
    void routerStandsDownWhileItsCableIsOut() {
        TestAgent agent = start(Role.ROUTER);
        assertThat(kernel.table("weft_wg0.routing")).contains("192.168.1.0/24 oifname != { \"lan0\" } reject");

        kernel.setCarrier("lan0", false);
        assertThat(agent.run(1).warnings()).containsExactly(Code.NETWORK_UNREACHABLE);
        assertThat(agent.routing().faults().reason(Role.OWN_LAN)).contains("it is not connected to that network");

        kernel.setCarrier("lan0", true);
        assertThat(agent.run(1).warnings()).isEmpty();
    }

    @Test
    void routerRemembersItsNetworkAcrossARestart() {
        start(Role.ROUTER);
        kernel.type("ip addr del 192.168.1.1/24 dev lan0");

        assertThat(start(Role.ROUTER).warnings()).containsExactly(Code.NETWORK_UNREACHABLE);
        assertThat(kernel.table("weft_wg0.routing")).contains("daddr 192.168.1.0/24 reject");
        assertThat(KernelText.of(kernel, kernel)).contains("eth0 up mtu 1500");
    }

    @Test
    void networkBehindTheDefaultGatewayIsRouted() {
        kernel.type("ip addr del 192.168.1.1/24 dev lan0");

        assertThat(start(Role.ROUTER).warnings()).isEmpty();
        assertThat(KernelText.of(kernel, kernel)).contains("eth0 up mtu 1500 forwarding src_valid_mark");
    }

    @Test
    void forwardingThatTheUserSwitchedOnIsLeftAlone() {
        TestAgent agent = start();
        kernel.setForwarding("wg0", true);
        kernel.setForwarding("lan0", true);
        Set<String> before = KernelText.of(kernel, kernel);
        assertThat(agent.run(1).pass.plan(agent.snapshot).isEmpty()).isTrue();
        assertThat(KernelText.of(kernel, kernel)).isEqualTo(before);

        agent.assume(Set.of(Role.ROUTER)).run(1).assume(Set.of(Role.DOWN)).run(1);
        assertThat(KernelText.of(kernel, kernel)).contains("lan0 up mtu 1500 forwarding");
    }

    private void startVpn(int priority) {
        kernel.plugIn("vpn", "10.99.0.2/24");
        kernel.type("ip route add 0.0.0.0/0 dev vpn table 51820");
        kernel.type("ip rule add pref " + priority + " " + WG_QUICK);
        kernel.type("ip rule add pref " + (priority - 1) + " lookup main suppress_prefixlength 0");
    }

    private List<String> rulesBefore(int priority) {
        return kernel.rules().stream()
                .filter(rule -> rule.ipv4() && rule.priority() < priority)
                .map(Rule::words)
                .toList();
    }

    @Test
    void rulesGetAheadOfAVpnThatStartsLaterAndReturnWhenItEnds() {
        TestAgent agent = start(Role.ROUTER, Role.ROUTE_USER);
        List<Rule> alone = kernel.rules();

        startVpn(5_180);
        assertThat(agent.run(1).warnings()).isEmpty();
        assertThat(rulesBefore(5_179))
                .contains("pref 5176 iif wg0 prohibit", "pref 5178 to 192.168.4.0/24 goto 19600")
                .as("all else stays with the VPN")
                .doesNotContain("pref 5178 to 0.0.0.0/1 goto 19600");

        kernel.type("ip rule del pref 5180 " + WG_QUICK);
        kernel.type("ip rule del pref 5179 lookup main suppress_prefixlength 0");
        agent.run(1);
        assertThat(kernel.rules()).containsExactlyInAnyOrderElementsOf(alone);
    }

    @Test
    void narrowerRangeWinsOverARouteThatOnlyTheWiderOneYieldsTo() {
        TestAgent agent = start();
        agent.snapshot = Role.routing(agent.snapshot, Role.SECOND, Role.offer("172.16.0.0/16"));
        agent.snapshot = Role.routing(agent.snapshot, Role.THIRD, Role.offer("172.16.0.0/18"));
        agent.run(1);

        assertThat(rulesBefore(19_602))
                .filteredOn(rule -> rule.contains("172.16"))
                .containsExactlyInAnyOrder(
                        "pref 19601 to 172.16.0.0/18 lookup main suppress_prefixlength 17",
                        "pref 19601 to 172.16.64.0/18 lookup main suppress_prefixlength 15",
                        "pref 19601 to 172.16.128.0/17 lookup main suppress_prefixlength 15");
    }

    @Test
    void onlyMembersInsideASiteAreMasqueraded() {
        TestAgent agent = start();
        View view = agent.snapshot.view();
        Member inside =
                view.member(Role.THIRD).orElseThrow().withEndpoints(List.of(Endpoint.parse("192.168.1.5:51820")));
        List<Member> members = List.of(view.members().get(0), view.members().get(1), inside);
        agent.snapshot = Role.routing(
                Plain.snapshot(2, Role.SELF, Snapshot.Standing.MEMBER, view.withMembers(members)),
                Role.SELF,
                new Offer(Role.OWN_LAN.range(), Role.OWN_LAN.lan(), false));
        agent.run(1);

        assertThat(kernel.table("weft_wg0.routing"))
                .contains("ip daddr 192.168.1.5/32 masquerade\n    ip daddr 192.168.1.0/24 accept");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void downFindsWhatTheFormerNameLeft(boolean hasVanished) {
        Set<String> untouched = KernelText.of(kernel, kernel);
        start(Role.EXIT_USER, Role.GATEWAY, Role.RELAY, Role.RESTRICTING);
        if (hasVanished) {
            kernel.type("ip link delete dev wg0");
        }

        start(Role.RENAMED, Role.DOWN);

        assertThat(KernelText.of(kernel, kernel)).isEqualTo(untouched);
    }

    @Test
    void planWritesNothing() {
        TestAgent agent = new TestAgent(kernel.machine(), folder, Set.of(Role.ROUTER, Role.GATEWAY));
        String[] files = folder.toFile().list();
        Set<String> untouched = KernelText.of(kernel, kernel);

        assertThat(agent.pass.plan(agent.snapshot).describe()).isNotEmpty();

        assertThat(folder.toFile().list()).containsExactlyInAnyOrder(files);
        assertThat(KernelText.of(kernel, kernel)).isEqualTo(untouched);
    }

    @Test
    void formerNameIsFoundByItsKeyWithoutNotes() throws IOException {
        start(Role.EXIT_USER, Role.GATEWAY);
        Files.delete(folder.resolve(NetworkNotes.FILE));

        start(Role.RENAMED);

        assertThat(KernelText.of(kernel, kernel)).noneMatch(line -> line.contains("wg0") || line.contains("prohibit"));
    }

    @Test
    void formerNameThatAnotherNetworkHasTakenIsLeftAlone() {
        start();
        kernel.type("ip addr del 10.86.1.17/16 dev wg0");
        kernel.type("ip link set dev wg0 down");
        kernel.setPrivateKey("wg0", PrivateKey32.random(Entropy.secure()));

        assertThat(start(Role.RENAMED).warnings()).isEmpty();
        assertThat(kernel.link("wg0")).isPresent();
    }

    @Test
    void bootTableConfinesUntilTheAgentHasTakenOver() throws IOException {
        start(Role.EXIT_USER, Role.ROUTE_USER);
        String saved = Files.readString(folder.resolve(BootFile.FILE));
        assertThat(saved).contains("ip daddr 192.168.4.0/24 rt ip nexthop != 192.168.4.0/24 drop");

        kernel = FakeKernel.withTwoNetworks();
        kernel.type("nft " + saved);
        kernel.observer = change -> assertThat(Exposure.of(kernel)).doesNotContain("traffic leaves beside an exit");
        TestAgent agent = start(Role.EXIT_USER, Role.ROUTE_USER);
        assertThat(kernel.filterTables()).containsExactly("weft_fd1122334455.addresses", "weft_wg0.routing");

        kernel.observer = change -> {};
        agent.assume(Set.of(Role.EXIT_USER, Role.DOWN)).run(1);
        assertThat(folder.resolve(BootFile.FILE))
                .as("the next boot starts the agent")
                .hasContent(saved);
        start(Role.DOWN);
        assertThat(folder.resolve(BootFile.FILE)).doesNotExist();
    }
}
