package dev.weft.agent.http.view;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.testing.FakeAgentNode;
import dev.weft.agent.testing.MadeUpMesh;
import dev.weft.agent.testing.SampleLedger;
import dev.weft.controlplane.identity.JoinTerms;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The tags in the list of members. */
class MemberTagsTest {
    private final FakeAgentNode agent = new FakeAgentNode();
    private final MadeUpMesh mesh = new MadeUpMesh("lab", "node1", SampleLedger.START);
    private final int runner = mesh.join("runner", new JoinTerms(List.of("ci"), 0));

    private List<String> tagsOf(String name) {
        agent.controlPlane.follow(mesh);
        return Views.members(agent).members().stream()
                .filter(member -> member.name().equals(name))
                .findFirst()
                .orElseThrow()
                .tags();
    }

    @Test
    void memberHasTheTagsOfItsInviteAndOfTheRulesOfTheNetwork() {
        mesh.applyRules("tag web = runner\ntag builders = runner, node1\ntag ci = runner\ntag idle =");

        assertThat(tagsOf("runner")).containsExactly("builders", "ci", "web");
        assertThat(tagsOf("node1")).containsExactly("builders");
    }

    @Test
    void memberCannotShowOffATagOfItsOwnRules() {
        mesh.signOwnRules(runner, "tag admins = " + mesh.id(runner) + "\n");

        assertThat(tagsOf("runner")).containsExactly("ci");
    }
}
