package dev.weft.agent.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.agent.testing.MadeUpMesh;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.SignedRules;
import dev.weft.controlplane.View;
import dev.weft.controlplane.ledger.plan.TagPlan;
import dev.weft.controlplane.rules.AuthorRules;
import dev.weft.controlplane.rules.RuleFile;
import dev.weft.controlplane.rules.Rulebook;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tags are not set while signing the rules again would decide something else as well. */
class RetaggingTest {
    private final MadeUpMesh mesh = new MadeUpMesh("lab", "node1", Instant.parse("2026-01-02T03:04:05Z"));
    private final int second = mesh.join("node2");

    private AuthorRules rules(String signedText, long trialMillis) {
        mesh.signRules("");
        SignedRules real = mesh.view().rules().get(0);
        return new AuthorRules(
                real.author(),
                RuleFile.parseSigned("deny all to all"),
                new SignedRules(real.author(), real.entry(), real.since(), trialMillis, signedText, real.concurrent()));
    }

    private void assertRefused(String cause, AuthorRules... ruleSets) {
        View view = mesh.view();
        Member member = view.member(mesh.id(second)).orElseThrow();
        TagPlan retagging = new TagPlan(view, new Rulebook(view, List.of(ruleSets)));

        assertThatThrownBy(() -> retagging.of(member, List.of("web"))).hasMessageContaining(cause);
        assertThat(retagging.of(member, List.of())).isEmpty();
    }

    @Test
    void trialIsNotMadePermanent() {
        assertRefused("'weft rules keep' on node1", rules("deny all to all", 60_000));
    }

    @Test
    void neitherOfTwoVersionsIsDropped() {
        assertRefused("several versions", rules("deny all to all", 0), rules("deny all to all", 0));
    }

    @Test
    void rulesOfANewerVersionAreNotOverwritten() {
        assertRefused("upgrade Weft", rules("throttle all", 0));
    }
}
