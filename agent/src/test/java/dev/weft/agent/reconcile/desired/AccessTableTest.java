package dev.weft.agent.reconcile.desired;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.os.machine.Connection;
import dev.weft.agent.reconcile.Worlds;
import dev.weft.agent.routing.Topology;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.View;
import dev.weft.controlplane.rules.AuthorRules;
import dev.weft.controlplane.rules.RuleFile;
import dev.weft.controlplane.rules.Rulebook;
import java.net.InetAddress;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The table that rules produce. The tests in namespaces show that nft accepts it and that packets obey it. */
class AccessTableTest {
    private static final int MEMBERS = 500;
    private static final int RULES = 1_000;

    private static AccessTable table(int members, String text) {
        View view = Worlds.view(IntStream.rangeClosed(1, members)
                .mapToObj(number -> Worlds.member(number, MemberStatus.ALIVE))
                .toArray(Member[]::new));
        AuthorRules rules = new AuthorRules(Worlds.node(1), RuleFile.parseSigned(text), null);
        return AccessTable.of(
                new Rulebook(view, List.of(rules)),
                List.of(),
                view,
                Topology.of(view, Worlds.node(1), 0),
                "wg0",
                new AccessTable.OwnPorts(0, 0));
    }

    @Test
    void tableIsAbsentWhenNoRulesRestrictTheNode() {
        assertThat(table(2, "")).isEqualTo(AccessTable.NONE);
        assertThat(table(2, "allow " + Worlds.node(1) + " to " + Worlds.node(2)))
                .isEqualTo(AccessTable.NONE);
    }

    @Test
    void sendersWithTheSameAccessShareAChain() {
        AccessTable table = table(
                9,
                IntStream.rangeClosed(2, 7)
                        .mapToObj(node -> "allow " + Worlds.node(node) + " to " + Worlds.node(1) + " port 22\n")
                        .collect(Collectors.joining()));

        assertThat(table.text().lines().filter(line -> line.contains("chain ports")))
                .hasSize(2);
        assertThat(table.text().lines().filter(line -> line.contains(" : goto ports5")))
                .hasSize(12);
    }

    @Test
    void socketsOlderThanTheFirstTableAreCarriedOverWhileOpen() {
        InetAddress peer = Endpoint.parseAddress("10.86.1.2");
        Supplier<List<Connection>> tcp =
                () -> List.of(new Connection(peer, 50_000, 22, true), new Connection(peer, 443, 50_002, false));
        assertThat(UntrackedSockets.of("", tcp, () -> Set.of(53)).commands("wg0"))
                .contains(
                        "untracked_tcp_servers { 22 }",
                        "untracked_tcp_clients { 50002 }",
                        "untracked_udp_servers { 53 }");

        String listing = """
                set untracked_tcp_servers { type inet_service }
                set untracked_tcp_clients { type inet_service
                  elements = { 50001 } }
                set untracked_udp_servers { type inet_service
                  elements = { 53,
                    5000 } }
                """;
        assertThat(UntrackedSockets.of(listing, tcp, () -> Set.of(53, 123)).commands("wg0"))
                .isEqualTo("add element inet weft_wg0 untracked_udp_servers { 53 }\n");
    }

    @Test
    void thousandRulesForHundredsOfMembersTakeUnderASecond() {
        String text = IntStream.range(0, RULES)
                .mapToObj(i -> "allow " + Worlds.node(1 + i % MEMBERS) + " to " + (i % 2 == 0 ? Worlds.node(1) : "all")
                        + " port " + (1_000 + i % 40) + "\n")
                .collect(Collectors.joining());
        // An agent that runs is past its first steps.
        AccessTable first = table(MEMBERS, text);
        long start = System.nanoTime();
        AccessTable table = table(MEMBERS, text);
        long millis = (System.nanoTime() - start) / 1_000_000;

        System.out.println("measured: " + RULES + " rules and " + MEMBERS + " members: a table of "
                + table.text().length() + " characters after " + millis + " ms");
        assertThat(table).isEqualTo(first);
        assertThat(table.text().lines().filter(line -> line.contains(" : goto ")))
                .hasSizeGreaterThan(MEMBERS);
        assertThat(millis).isLessThan(1_000);
    }
}
