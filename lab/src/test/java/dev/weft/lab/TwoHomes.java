package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.decision.json.RendezvousJson;
import dev.weft.agent.http.client.AgentClient;
import dev.weft.lab.network.Router;
import dev.weft.lab.network.Uplink;
import dev.weft.lab.process.Deadline;
import dev.weft.lab.process.LabTool;
import dev.weft.lab.process.LogTail;
import dev.weft.lab.process.ProcessMark;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** Two machines, each behind a NAT that maps no port, and a third host on the internet that runs no agent at first. */
final class TwoHomes extends TestLab {
    static final int FIRST = 1;
    static final int SECOND = 2;
    static final int ELSEWHERE = 5;
    static final List<Integer> BOTH = List.of(FIRST, SECOND);

    private final Uplink kind;
    private int moves;

    TwoHomes(String name, Uplink kind) {
        super(name, ELSEWHERE, Start.HOSTS);
        this.kind = kind;
        for (int home : BOTH) {
            sh(
                    home,
                    "ip link delete eth0; rm -f /etc/resolv.conf; echo nameserver " + lan(home)
                            + "1 >/etc/resolv.conf");
            new Router(host(router(home))).serve(host(home), lan(home) + 1, lan(home) + 2, kind);
            translatePorts(home);
        }
    }

    /** The first three bytes of the addresses in a home. */
    static String lan(int home) {
        return "192.168." + home + ".";
    }

    private static int router(int home) {
        return home + 2;
    }

    String outerAddress(int home) {
        return "198.18.0." + (router(home) + 10 * moves);
    }

    /** Like a carrier's NAT, it changes both ports so that neither can be guessed from the other. */
    private void translatePorts(int home) {
        if (kind == Uplink.EASY) {
            sh(router(home), """
                    nft insert rule ip nat out oifname eth0 udp sport 51820 masquerade to :%d
                    nft insert rule ip nat out oifname eth0 udp sport 51821 masquerade to :%d
                    """.formatted(41_000 + moves, 33_000 + moves));
        }
    }

    /** Stops the agent and its tunnels. */
    void switchOff(List<Integer> nodes) {
        lab.end(nodes, true);
        nodes.forEach(node -> sh(node, "ip link delete wg0"));
    }

    /** Gives both routers other outer addresses and ports. */
    void renumber() {
        moves++;
        for (int home : BOTH) {
            sh(router(home), "ip -4 address flush dev eth0; ip address add " + outerAddress(home) + "/24 dev eth0");
            translatePorts(home);
        }
    }

    /** Has the node join with a token of the first home, starts its agent, and returns the token. */
    String join(int node) {
        String token = sh(FIRST, "weft invite").strip();
        sh(node, "weft join " + token);
        lab.start(List.of(node));
        return token;
    }

    RendezvousJson rendezvous(int node) {
        return new AgentClient(folder.node("node" + node).socket()).get("/v1/rendezvous", RendezvousJson.class);
    }

    boolean pingsByName(int from, int to) {
        return lab.attempt(from, List.of("ping", "-c", "1", "-W", "1", "node" + to + ".weft"))
                        .exitCode()
                == 0;
    }

    void await(Deadline deadline, String what, BooleanSupplier condition) {
        assertThat(deadline.eventually(condition)).as(() -> what + story()).isTrue();
        Figures.report(what + " after " + deadline.elapsedMillis() + " ms");
    }

    private String story() {
        return BOTH.stream()
                .map(node -> "\n== node" + node + "\n"
                        + sh(node, "exec 2>&1; set +e; weft status; weft rendezvous; wg show wg0 endpoints; true")
                        + LogTail.of(folder.node("node" + node).agentLog()))
                .collect(Collectors.joining());
    }

    /** Runs a script that has to succeed, and returns its output. */
    String sh(int node, String script) {
        LabTool.Outcome outcome = lab.attempt(node, List.of("sh", "-ec", script));
        assertThat(outcome.exitCode()).as(outcome.errors()).isZero();
        return outcome.output();
    }

    private ProcessMark host(int node) {
        return Lab.usable(lab.node(node).host(), "node" + node);
    }
}
