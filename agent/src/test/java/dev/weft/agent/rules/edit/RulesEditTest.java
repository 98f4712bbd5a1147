package dev.weft.agent.rules.edit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.agent.rules.RulesLogJson;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.ledger.inquiry.RulesLog;
import dev.weft.controlplane.rules.VacatedNames;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RulesEditTest {
    private static final String RULES = "default deny\nallow laptop to server port 22\n";
    private static final String LOCK_OUT = "deny node2 to all\n";
    private static final String UNRELATED = "deny nas to laptop\n";

    private final Team team = new Team();

    RulesEditTest() {
        team.sign(1, RULES);
    }

    @Test
    void anExportOfATrialNeverMakesItPermanent() {
        team.signApart(1, RULES + LOCK_OUT, 40_000).run();
        String saved = team.export() + UNRELATED;

        assertThat(team.edit(2, saved).refusal()).isPresent();
        assertThat(team.edit(2, RULES + LOCK_OUT + UNRELATED).refusal())
                .as("without its comments")
                .isPresent();
        assertThat(team.edit(1, RULES + LOCK_OUT).refusal())
                .as("its signer's own file")
                .isEmpty();
        assertThat(team.text(team.edit(2, saved).merged())).isEqualTo(RULES + UNRELATED);
        team.mesh.after(Duration.ofDays(2));
        assertThat(team.edit(2, saved).refusal()).as("after its end").isPresent();
        team.mesh.checkpoint(1);
        assertThat(team.edit(2, saved).refusal()).as("when it is forgotten").isPresent();
    }

    @Test
    void anExportOfATrialThatWasKeptIsAnOrdinaryOne() {
        team.signApart(1, RULES + LOCK_OUT, 40_000).run();
        String saved = team.export() + UNRELATED;
        team.sign(1, RULES + LOCK_OUT);

        assertThat(team.edit(2, saved).refusal()).isEmpty();
        assertThat(team.edit(2, saved).warnings()).isEmpty();
        assertThat(team.text(team.on(2).previous())).isEqualTo(RULES);
    }

    @Test
    void aStaleTextIsNoticedWithAndWithoutItsVersion() {
        String saved = team.export() + UNRELATED;
        team.sign(2, RULES + LOCK_OUT);

        for (String text : List.of(saved, RULES + UNRELATED)) {
            assertThat(team.edit(1, text).warnings()).singleElement().asString().contains("drops 'deny node2 to all'");
        }
        assertThat(team.edit(1, saved + LOCK_OUT).warnings()).isEmpty();
        assertThat(team.text(team.edit(1, saved).merged())).isEqualTo(RULES + UNRELATED + LOCK_OUT);
    }

    @Test
    void aFileFromBeforeThisMachinesOwnChangeOfTagsIsNoticed() {
        team.sign(1, RULES + "tag quarantine = nas");

        assertThat(team.edit(1, RULES).warnings()).singleElement().asString().contains("drops 'tag quarantine = nas'");
    }

    @Test
    void rulesThatArriveAfterTheCheckAreNotReplaced() {
        TrustChange change = team.edit(1, UNRELATED).toSign(true);
        team.sign(2, LOCK_OUT);

        assertThatThrownBy(() -> team.mesh.sign(change)).hasMessageContaining("the rules have changed");
    }

    @Test
    void aGainForATagThatNobodyHasYetIsAGain() {
        team.sign(1, RULES + "tag ci =");

        assertThatThrownBy(() ->
                        team.edit(1, RULES + "tag ci =\nallow tag:ci to server").require(null, true, team.mesh.now()))
                .hasMessageContaining("a machine with tag:ci gains");
    }

    @Test
    void remarksThatEarlierVersionsHaveSignedAreDroppedAndOwnCommentsStay() {
        String own = "# Note: ask Anna first.\n#   indented\n" + RULES;
        team.sign(1, """
        # Signed by node1 at 2026-01-02 03:04:05; they bind server.
        # On trial: they lapse in 14 s unless node1 says 'weft rules keep'.
        #   deny nas to all
        """ + Remarks.version("none") + "\n" + own + "# Not enforced, or not yet, by nas.");

        assertThat(team.on(1).names().write(team.rulebook().ruleSets().get(0).file()))
                .isEqualTo(own);
    }

    @Test
    void aFileGoesOnWorkingAfterARename() {
        team.mesh.announce(4, "attic");

        team.sign(1, RULES);

        assertThat(team.export()).endsWith("allow laptop to attic port 22\nrenamed attic from server\n");
        assertThat(team.edit(1, RULES).changesAnything()).isFalse();
    }

    @Test
    void aReinstalledMachineGetsItsRightsOnlyByAdoption() {
        int reinstalled = team.mesh.join("laptop");
        team.mesh.sign(new TrustChange.Revoke(team.mesh.id(3)));
        // As an owner's agent does for a machine that has joined with an invite for one use.
        team.mesh.state(1, VacatedNames.TOPIC, "laptop", team.mesh.id(reinstalled));
        assertThat(team.edit(1, team.export()).changesAnything()).isFalse();

        assertThat(team.edit(1, RULES).changesAnything()).isFalse();
        Versions.Named draft = team.on(1).adopting("laptop");
        team.mesh.sign(new RulesEdit(team.on(1), team.text(draft), draft.name(), 0).toSign(true));

        assertThat(team.export()).endsWith(RULES);
        assertThat(team.rulebook().namesakes(team.rulebook().ruleSets().get(0))).isEmpty();
    }

    @Test
    void theHistorySurvivesCheckpointsAndIsBounded() {
        String saved = team.export();
        for (int port = 1; port <= RulesLog.MAX_PER_SIGNER + 4; port++) {
            team.sign(1, "allow laptop to nas port " + port);
        }
        assertThat(team.on(2).log().items()).hasSize(RulesLog.MAX_PER_SIGNER);
        assertThat(RulesLogJson.of(team.on(2), entry -> Optional.empty()).versions())
                .hasSize(100);

        team.mesh.after(Duration.ofDays(40)).checkpoint(1);
        team.mesh.after(Duration.ofDays(40)).checkpoint(1);

        assertThat(team.on(2).log().items()).hasSize(RulesLog.MAX_PER_SIGNER);
        assertThat(team.rulebook().ruleSets()).hasSize(1);
        assertThat(team.text(team.on(2).previous())).isEqualTo("allow laptop to nas port 104\ndefault deny\n");
        assertThat(team.edit(2, saved).warnings()).singleElement().asString().contains("not in the history");
        assertThat(team.edit(2, saved).merged().clashes()).hasSize(1);
    }

    @Test
    void anUndoAfterTwoConcurrentVersionsBringsBackBoth() {
        team.diverge(RULES, RULES + LOCK_OUT, RULES + UNRELATED);
        team.sign(2, "default allow");

        assertThat(team.text(team.on(1).previous())).contains(RULES, LOCK_OUT, UNRELATED);
    }
}
