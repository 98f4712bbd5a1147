package dev.weft.controlplane.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.MemberStatus;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A machine that takes the name of one that rules mention gets its restrictions, and none of its rights. */
class NamesakesTest {
    private final Tree tree = new Tree()
            .add("hub", null)
            .add("server", "hub")
            .add("laptop", "hub")
            .add("broken", "hub");

    private void reinstall(String name) {
        tree.add("new", "hub").rename("new", name);
    }

    @ParameterizedTest
    @EnumSource(names = {"DEAD", "LEFT", "REVOKED"})
    void aReinstalledServerIsAsClosedAsBefore(MemberStatus former) {
        tree.says("hub", "allow laptop to server port 22");

        reinstall("server");
        tree.change("server", "server", former);

        assertThat(tree.ports("laptop", "new")).isEqualTo("22");
        assertThat(tree.ports("broken", "new")).isEqualTo("none");
        assertThat(tree.rulebook().namesakes(tree.ruleSets.get(0))).containsOnlyKeys(Tree.id("new"));
    }

    @Test
    void aReinstalledMachineStaysInQuarantine() {
        tree.says("hub", "tag bad = broken", "deny tag:bad to all");

        reinstall("broken");

        assertThat(tree.ports("new", "server")).isEqualTo("none");
        assertThat(tree.ports("laptop", "server")).isEqualTo("all");
    }

    @Test
    void aNameGrantsNothing() {
        tree.says("hub", "allow laptop to server");

        reinstall("laptop");

        assertThat(tree.ports("new", "server")).isEqualTo("none");
        assertThat(tree.ports("laptop", "server")).isEqualTo("all");
    }

    @Test
    void nameAtSigningStillCountsAfterARenameOrRemoval() {
        tree.says("hub", "allow laptop to server port 22");
        tree.rename("server", "attic");
        reinstall("server");
        assertThat(tree.ports("broken", "new")).isEqualTo("none");

        tree.members.removeIf(member -> member.name().equals("attic"));

        assertThat(tree.ports("broken", "new")).isEqualTo("none");
    }

    @Test
    void aNameTakenAfterSigningCountsToo() {
        tree.says("hub", "allow laptop to server port 22");
        tree.rename("server", "attic");

        reinstall("attic");

        assertThat(tree.ports("broken", "new")).isEqualTo("none");
    }

    @Test
    void aDeniedMemberCannotPassItsRestrictionsToOneThatTheRulesMention() {
        tree.says("hub", "deny broken to all", "allow laptop to server");

        tree.rename("broken", "laptop");

        assertThat(tree.ports("laptop", "server")).isEqualTo("all");
        assertThat(tree.ports("broken", "hub")).isEqualTo("none");
    }

    @Test
    void signingAgainClearsTheNamesakeRestriction() {
        tree.change("server", "server", MemberStatus.REVOKED);
        reinstall("server");

        tree.says("hub", "allow broken to server");

        assertThat(tree.ports("broken", "new")).isEqualTo("all");
        assertThat(tree.rulebook().namesakes(tree.ruleSets.get(0))).isEmpty();
    }
}
