package dev.weft.agent.reconcile.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.os.machine.Connection;
import dev.weft.agent.reconcile.Worlds;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.View;
import dev.weft.controlplane.rules.AuthorRules;
import dev.weft.controlplane.rules.RuleFile;
import dev.weft.controlplane.rules.Rulebook;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What rules come to as a table. Whether nft takes it, and packets obey, tests in namespaces show. */
class AccessTableTest {
    private static final int MEMBERS = 500;
    private static final int RULES = 1_000;

    private static AccessTable table(int members, String text) {
        View view = Worlds.view(IntStream.rangeClosed(1, members)
                .mapToObj(number -> Worlds.member(number, MemberStatus.ALIVE))
                .toArray(Member[]::new));
        AuthorRules word = new AuthorRules(Worlds.node(1), RuleFile.parseSigned(text), null);
        return AccessTable.of(new Rulebook(view, List.of(word)).into(Worlds.node(1)), view, "wg0", 0);
    }

    @Test
    void withoutRulesThereIsNoTable() {
        assertThat(table(2, "")).isEqualTo(AccessTable.NONE);
        assertThat(table(2, "allow " + Worlds.node(1) + " to " + Worlds.node(2)))
                .isEqualTo(AccessTable.NONE);
    }

    @Test
    void whoeverMayReachTheSameSharesAChain() {
        AccessTable table = table(
                9,
                IntStream.rangeClosed(2, 7)
                        .mapToObj(node -> "allow " + Worlds.node(node) + " to " + Worlds.node(1) + " port 22\n")
                        .collect(Collectors.joining()));

        assertThat(table.text().lines().filter(line -> line.contains("chain ports")))
                .hasSize(2);
        assertThat(table.text().lines().filter(line -> line.contains(" : goto ports4")))
                .hasSize(12);
    }

    @Test
    void connectionsThatAreOpenAreKeptOrCut() {
        AccessTable table = table(3, "allow " + Worlds.node(2) + " to " + Worlds.node(1) + " port 22");
        String second = Objects.requireNonNull(
                        Worlds.member(2, MemberStatus.ALIVE).meshIp4())
                .getHostAddress();

        String commands = table.connections(
                List.of(
                        new Connection(Endpoint.parseAddress(second), 50_000, 22, true),
                        new Connection(Endpoint.parseAddress(second), 50_001, 80, true),
                        new Connection(Endpoint.parseAddress(second), 443, 50_002, false)),
                "wg0");

        assertThat(commands)
                .contains(
                        second + " . 50000 . 22 : accept",
                        second + " . 50001 . 80 : goto ended",
                        second + " . 443 . 50002 : accept")
                .doesNotContain("known6");
        assertThat(table.connections(List.of(), "wg0")).isEmpty();
    }

    @Test
    void aThousandRulesForHundredsOfMembersTakeNoSecond() {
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
        assertThat(table.named()).hasSizeGreaterThan(MEMBERS);
        assertThat(millis).isLessThan(1_000);
    }
}
