package dev.weft.controlplane.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.identity.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What a machine's own settings add to the rules of others. */
class OwnRulesTest {
    private final Tree tree = new Tree()
            .add("hub", null)
            .add("server", "hub")
            .add("laptop", "hub")
            .add("printer", "hub");

    private Map<String, Set<NodeId>> denied = Map.of();

    private OwnRules.Resolved resolve(OwnRules own) {
        OwnRules.Resolved resolved = own.resolve(tree.view(), Tree.id("server"), denied);
        denied = resolved.denied();
        return resolved;
    }

    private PortSet into(String receiver, String sender, OwnRules own) {
        return tree.rulebook()
                .with(resolve(own).rules())
                .into(Tree.id(receiver))
                .from(Tree.id(sender));
    }

    @Test
    void ownRulesRestrictOnlyThisMachine() {
        tree.says("hub", "tag staff = laptop", "allow all to server port 22,80");
        OwnRules own = new OwnRules(List.of("tag:staff port 22,443"), List.of());

        assertThat(into("server", "laptop", own)).hasToString("22");
        assertThat(into("server", "printer", own).isEmpty()).isTrue();
        assertThat(into("printer", "laptop", own).isAll()).isTrue();
    }

    @Test
    void denyingOneMemberClosesNothingElse() {
        OwnRules own = new OwnRules(List.of(), List.of("printer"));

        assertThat(into("server", "printer", own).isEmpty()).isTrue();
        assertThat(into("server", "laptop", own).isAll()).isTrue();
    }

    @Test
    void unknownAllowedNameAdmitsNobodyAndIsReported() {
        OwnRules own = new OwnRules(List.of("laptpo"), List.of());

        assertThat(into("server", "laptop", own).isEmpty()).isTrue();
        assertThat(resolve(own).doubts()).singleElement().asString().contains("did you mean 'laptop'");
    }

    @Test
    void lineMustBeExactlyOneValidRule() {
        assertThat(OwnRules.fault("laptop port 22")).isEmpty();
        for (String wrong : new String[] {
            "",
            "# all",
            "laptop\nallow all",
            "laptop to all",
            "service:chat",
            "a port 0",
            "10.86.0.7",
            "a_b",
            "printer.lan"
        }) {
            assertThat(OwnRules.fault(wrong)).as(wrong).isPresent();
        }
    }

    @Test
    void aDeniedNameCoversEveryMemberThatHasIt() {
        tree.add("second", "hub").rename("second", "printer");
        OwnRules own = new OwnRules(List.of(), List.of("printer.weft"));

        assertThat(into("server", "printer", own).isEmpty()).isTrue();
        assertThat(into("server", "second", own).isEmpty()).isTrue();
        assertThat(into("server", "laptop", own).isAll()).isTrue();
        assertThat(resolve(own).doubts()).singleElement().asString().contains("all that have or had this name");
    }

    @Test
    void aDeniedMemberStaysDeniedUnderAnotherName() {
        OwnRules own = new OwnRules(List.of(), List.of("printer"));
        assertThat(resolve(own).doubts()).isEmpty();

        tree.rename("printer", "harmless");

        assertThat(into("server", "printer", own).isEmpty()).isTrue();
        assertThat(into("server", "laptop", own).isAll()).isTrue();
        assertThat(resolve(own).doubts()).singleElement().asString().contains("harmless");
    }

    @Test
    void aDeniedNameThatNobodyHasDeniesItsPortsToAll() {
        OwnRules own = new OwnRules(List.of(), List.of("printr port 22/tcp"));

        assertThat(into("server", "laptop", own)).hasToString("1-21,23-65535,22/udp");
        assertThat(resolve(own).doubts()).singleElement().asString().contains("denies ALL", "did you mean 'printer'");
    }

    @Test
    void aDeniedMemberThatIsGoneLocksNobodyOut() {
        tree.change("printer", "printer", MemberStatus.REVOKED);
        OwnRules own = new OwnRules(List.of(), List.of("printer"));
        assertThat(into("server", "laptop", own).isAll()).isTrue();

        tree.members.removeIf(member -> member.name().equals("printer"));

        assertThat(into("server", "laptop", own).isAll()).isTrue();
        assertThat(resolve(own).doubts()).isEmpty();
    }

    @Test
    void aDeniedTagThatNobodyAssignsDeniesAll() {
        assertThat(into("server", "laptop", new OwnRules(List.of(), List.of("tag:guests")))
                        .isEmpty())
                .isTrue();
    }
}
