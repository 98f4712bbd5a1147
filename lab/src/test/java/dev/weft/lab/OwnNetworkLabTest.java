package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.http.json.MemberJson;
import dev.weft.agent.http.json.StatusJson;
import dev.weft.lab.process.LabTool;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Machines with an unusual local network: many bridges, no IPv6, a port that is taken. */
@WithLab(nodes = 2)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class OwnNetworkLabTest {
    private static final List<Integer> BOTH = List.of(1, 2);

    // Other lab tests declare the same fields: they are static, so a base class would share one lab among all.
    @FromLab
    private static Lab lab;

    @FromLab
    private static Mesh mesh;

    /** As many as there are places in an announcement, and all sort before the real address. */
    @Test
    @Order(1)
    void bridgesDoNotHideTheAddressThatOthersReach() {
        for (int node : BOTH) {
            for (int bridge = 1; bridge <= 8; bridge++) {
                run(node, "ip", "link", "add", "vlan" + bridge, "type", "bridge");
                run(node, "ip", "link", "set", "vlan" + bridge, "up");
                run(node, "ip", "address", "add", "10.20" + bridge + ".0.1/24", "dev", "vlan" + bridge);
            }
        }
        lab.end(BOTH, false);
        lab.start(BOTH);
        LabWait.await(lab, 2, "both alive", () -> mesh.allAlive(BOTH) && mesh.sameView(BOTH));
        LabWait.await(
                lab,
                2,
                "the real address is announced first",
                () -> mesh.member(1, 2)
                        .filter(member -> member.endpoints().get(0).equals("198.18.0.2:51820"))
                        .isPresent());
        assertThat(mesh.pingPairsOf(1, BOTH, LabWait.SOON)).noneMatch(ping -> ping.millisUntilAnswer() < 0);
    }

    /** To Java, too, a machine without any IPv6 address has none of it: what others announce must not end the agent. */
    @Test
    @Order(2)
    void aMachineWithoutIpv6IsAMemberAllTheSame() {
        run(1, "ip", "address", "add", "2001:db8::1/64", "dev", "eth0", "nodad");
        LabWait.await(lab, 2, "node1 announces IPv6, too", () -> endpoints(2, 1).contains("2001:db8:"));
        lab.cutPower(2);
        run(2, "sysctl", "-q", "net.ipv6.conf.all.disable_ipv6=1", "net.ipv6.conf.default.disable_ipv6=1");
        lab.start(List.of(2));

        LabWait.await(lab, 2, "both alive", () -> mesh.allAlive(BOTH));
        LabWait.await(
                lab, 2, "node2 is ready", () -> status(2).interfaceProblem().isEmpty());
        LabWait.await(
                lab,
                2,
                "nobody is led to its IPv6 address",
                () -> addressesOf("node2").size() == 1);
        LabWait.await(
                lab,
                2,
                "its name works",
                () -> lab.attempt(1, List.of("ping", "-c1", "-W1", "node2.weft"))
                                .exitCode()
                        == 0);
        LabWait.await(
                lab,
                2,
                "and names work there",
                () -> lab.attempt(2, List.of("ping", "-c1", "-W1", "node1.weft"))
                                .exitCode()
                        == 0);
        assertThat(log(2)).containsOnlyOnce("event=ipv6.missing").doesNotContain("event=reconcile.failed");
    }

    @Test
    @Order(3)
    void aTakenPortIsNamedWithItsHolderAndTheSetting() {
        lab.cutPower(2);
        run(2, "setsid", "wireguard-go", "other0");
        run(2, "wg", "set", "other0", "listen-port", "51820");
        run(2, "ip", "link", "set", "other0", "up");
        lab.start(List.of(2));
        assertThat(status(2).interfaceProblem())
                .contains("UDP port 51820 is taken by wireguard-go (process ")
                .contains("listenPort");
        assertThat(log(2)).doesNotContain("event=wireguard.refused");

        run(2, "ip", "link", "delete", "other0");
        LabWait.await(
                lab,
                2,
                "it takes the port when it is free",
                () -> status(2).interfaceProblem().isEmpty());
        LabWait.await(
                lab,
                2,
                "and is reached",
                () -> lab.attempt(1, List.of("ping", "-c1", "-W1", "node2.weft"))
                                .exitCode()
                        == 0);
    }

    private static List<String> addressesOf(String name) {
        return lab.attempt(1, List.of("grep", " " + name + ".weft ", "/etc/hosts"))
                .output()
                .lines()
                .toList();
    }

    private static String endpoints(int observer, int subject) {
        return mesh.member(observer, subject)
                .map(MemberJson::endpoints)
                .orElse(List.of())
                .toString();
    }

    private static StatusJson status(int node) {
        return lab.agents().status(lab.node(node)).orElseThrow();
    }

    private static String log(int node) {
        try {
            return Files.readString(lab.folder().node("node" + node).agentLog());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void run(int node, String... command) {
        LabTool.Outcome outcome = lab.attempt(node, List.of(command));
        assertThat(outcome.exitCode()).as(outcome.errors()).isZero();
    }
}
