package dev.weft.controlplane.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.MemberStatus;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** The hub has invited an admin and a server; the admin has invited a laptop and a printer. */
class RulebookTest {
    private final Tree tree = new Tree()
            .add("hub", null)
            .add("admin", "hub")
            .add("server", "hub", Tree.service("chat", 7_000))
            .add("laptop", "admin")
            .add("printer", "admin");

    @Test
    void allPortsAreOpenWithoutRules() {
        assertThat(tree.rulebook().into(Tree.id("server")).isFree()).isTrue();
        assertThat(tree.ports("laptop", "server")).isEqualTo("all");
    }

    @Test
    void namedReceiverGetsOnlyAllowedTraffic() {
        tree.says("hub", "allow laptop to server port 22,443", "allow admin to server");

        assertThat(tree.ports("laptop", "server")).isEqualTo("22,443");
        assertThat(tree.ports("admin", "server")).isEqualTo("all");
        assertThat(tree.ports("printer", "server")).isEqualTo("none");
        assertThat(tree.ports("printer", "laptop")).isEqualTo("all");
    }

    @Test
    void rulesBindTheirAuthorAndItsDescendants() {
        tree.says("admin", "allow admin to all");

        assertThat(tree.ports("printer", "laptop")).isEqualTo("none");
        assertThat(tree.ports("printer", "admin")).isEqualTo("none");
        assertThat(tree.ports("printer", "server")).isEqualTo("all");
    }

    @Test
    void trafficNeedsTheConsentOfEveryAuthorAbove() {
        tree.says("hub", "allow all to laptop port 20-30").says("admin", "allow printer to laptop port 25-80");
        tree.says("laptop", "deny printer to laptop port 28");

        assertThat(tree.ports("printer", "laptop")).isEqualTo("25-27,29-30");
        assertThat(tree.ports("server", "laptop")).isEqualTo("none");
    }

    @Test
    void aDenyingLineClosesNothingElse() {
        tree.says("hub", "deny printer to all");

        assertThat(tree.ports("printer", "server")).isEqualTo("none");
        assertThat(tree.ports("laptop", "server")).isEqualTo("all");
        assertThat(tree.rulebook().into(Tree.id("server")).fromOthers().isAll()).isTrue();
    }

    @Test
    void serviceRuleOpensItsPortOnlyWhileItIsAnnounced() {
        tree.says("hub", "allow admin to all", "allow all to service:chat");
        assertThat(tree.ports("printer", "server")).isEqualTo("7000");
        assertThat(tree.ports("printer", "laptop")).isEqualTo("none");

        tree.members.replaceAll(
                member -> member.name().equals("server") ? Tree.member("server", "hub", MemberStatus.ALIVE) : member);
        assertThat(tree.ports("printer", "server")).isEqualTo("none");
    }

    @Test
    void aTagCountsFromTheAuthorAndFromAboveOnly() {
        tree.says("hub", "tag staff = laptop").says("admin", "tag staff = printer", "allow tag:staff to admin");
        assertThat(tree.ports("laptop", "admin")).isEqualTo("all");
        assertThat(tree.ports("printer", "admin")).isEqualTo("all");
        assertThat(tree.ports("server", "admin")).isEqualTo("none");

        tree.ruleSets.clear();
        tree.says("hub", "tag staff = laptop", "allow tag:staff to server").says("admin", "tag staff = printer");
        assertThat(tree.ports("printer", "server")).isEqualTo("none");
    }

    @Test
    void rulesOfADepartedOrRevokedAuthorLapse() {
        for (MemberStatus gone : List.of(MemberStatus.LEFT, MemberStatus.REVOKED)) {
            tree.ruleSets.clear();
            tree.says("admin", "allow admin to all");
            tree.members.replaceAll(
                    member -> member.name().equals("admin") ? Tree.member("admin", "hub", gone) : member);
            assertThat(tree.ports("printer", "laptop")).isEqualTo("all");
            tree.members.replaceAll(
                    member -> member.name().equals("admin") ? Tree.member("admin", "hub", MemberStatus.ALIVE) : member);
        }
    }

    @Test
    void verdictIsExplainedByTheLinesOfEveryAuthor() {
        tree.says("hub", "# doors", "allow all to laptop port 22").says("admin", "allow server to laptop");

        List<Incoming.Reason> why = tree.rulebook().into(Tree.id("laptop")).why(Tree.id("printer"), Protocol.TCP, 22);

        assertThat(why)
                .extracting(reason -> reason.ruleSet().author())
                .containsExactly(Tree.id("admin"), Tree.id("hub"));
        assertThat(why).extracting(Incoming.Reason::allows).containsExactly(false, true);
        assertThat(why.get(0).rule()).isNull();
        assertThat(Objects.requireNonNull(why.get(1).rule()).line()).isEqualTo(2);
    }

    @Test
    void aRuleMayNameOneProtocol() {
        tree.says("hub", "allow laptop to server port 22/tcp,53", "deny laptop to all port udp/53");

        assertThat(tree.ports("laptop", "server")).isEqualTo("22/tcp,53/tcp");
    }

    @Test
    void aPinnedServiceOpensNoOtherPort() {
        tree.add("rogue", "hub", Tree.service("chat", 22));
        tree.says("hub", "allow admin to all", "allow all to service:chat port 7000/tcp");

        assertThat(tree.ports("printer", "server")).isEqualTo("7000/tcp");
        assertThat(tree.ports("printer", "rogue")).isEqualTo("none");
    }

    @Test
    void membersThatRulesCoverButDoNotBindAreListed() {
        tree.says("admin", "deny printer to all").says("admin", "tag t = server, laptop", "allow admin to tag:t");

        assertThat(tree.rulebook().unbound(tree.ruleSets.get(0)))
                .containsExactlyInAnyOrder(Tree.id("hub"), Tree.id("server"));
        assertThat(tree.rulebook().unbound(tree.ruleSets.get(1))).containsExactly(Tree.id("server"));
    }

    @Test
    void aTagThatVanishesOpensNothing() {
        tree.says("hub", "tag staff = laptop")
                .says("admin", "allow server to tag:staff port 22", "deny tag:staff to admin");
        assertThat(tree.ports("server", "printer")).isEqualTo("all");

        tree.ruleSets.remove(0);

        assertThat(tree.ports("printer", "laptop")).isEqualTo("none");
        assertThat(tree.ports("laptop", "admin")).isEqualTo("none");
        assertThat(tree.rulebook().unassignedTags(tree.ruleSets.get(0))).containsExactly("staff");
    }

    @Test
    void disputedTagGrantsTheIntersectionAndDeniesTheUnion() {
        tree.says("hub", "tag staff = laptop, server").says("hub", "tag staff = printer, server");
        tree.says("admin", "allow tag:staff to admin", "deny tag:staff to laptop");

        assertThat(tree.ports("server", "admin")).isEqualTo("all");
        assertThat(tree.ports("printer", "admin")).isEqualTo("none");
        assertThat(tree.ports("printer", "laptop")).isEqualTo("none");
    }
}
