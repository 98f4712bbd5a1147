package dev.weft.agent.rules.edit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.Readmissions;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.ledger.Revocation;
import dev.weft.controlplane.ledger.inquiry.Reversal;
import dev.weft.controlplane.ledger.inquiry.RulesLog;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Which lines a cut of the owner node2 takes back, once node1 has signed the rules again. */
class VoidedLinesTest {
    private static final String HONEST = "allow laptop to server port 22\n";
    private static final String STOLEN = "allow nas to server\n";
    private static final String CLOSED = "default deny\n";

    private final Team team = new Team();
    private final TrustChange cut;

    VoidedLinesTest() {
        team.sign(1, HONEST);
        cut = cutNow(new Readmissions(Map.of(), Set.of(), Set.of("rules")));
        team.sign(2, HONEST + STOLEN);
    }

    private TrustChange cutNow(Readmissions restored) {
        return new TrustChange.Revoke(
                team.mesh.id(2),
                Revocation.lastEntryUntil(team.mesh.copy(), team.mesh.id(2), team.mesh.now()),
                restored);
    }

    private List<String> notes() {
        return Reversal.notes(team.mesh.preview(1, List.of(cut)));
    }

    private String rulesAfterTheCut() {
        team.mesh.sign(cut);
        return team.text(team.on(1).present());
    }

    @Test
    void lineGoesHoweverManyVersionsHaveCarriedIt() {
        team.sign(1, HONEST + STOLEN + "deny nas to laptop");
        team.sign(2, HONEST + STOLEN + "deny nas to laptop\nallow node2 to all");
        team.sign(1, STOLEN + "deny nas to laptop\nallow node2 to all\nallow laptop to server port 80");

        assertThat(notes()).singleElement().asString().contains("allow nas to server", "allow node2 to all");
        assertThat(rulesAfterTheCut()).isEqualTo("deny nas to laptop\nallow laptop to server port 80\n" + CLOSED);
    }

    @Test
    void lineThatAnOwnerHasRemovedAndWrittenAgainIsItsOwn() {
        team.sign(1, HONEST);
        team.sign(1, HONEST + STOLEN + "deny server to laptop\n");

        assertThat(notes()).isEmpty();
        assertThat(rulesAfterTheCut()).isEqualTo(HONEST + STOLEN + "deny server to laptop\n" + CLOSED);
    }

    @Test
    void lineStaysTheThiefsInAVersionThatIsOnlyBroughtBack() {
        team.sign(1, HONEST);
        team.sign(1, HONEST + STOLEN);

        assertThat(notes()).singleElement().asString().contains("allow nas to server");
        assertThat(rulesAfterTheCut()).isEqualTo(HONEST + CLOSED);
    }

    @Test
    void lineThatAnOwnerHasRemovedStaysAwayAlthoughTheThiefHadOnceRemovedItToo() {
        team.sign(2, STOLEN);
        team.sign(1, STOLEN + "deny nas to laptop");
        team.sign(2, HONEST + STOLEN + "deny nas to laptop");
        team.sign(1, STOLEN + "deny nas to laptop");

        assertThat(rulesAfterTheCut()).isEqualTo("deny nas to laptop\n" + CLOSED);
    }

    @Test
    void formerRulesOfTheStolenOwnerDoNotReturnBesideThoseThatAnOwnerHasCleanedByHand() {
        TrustChange later = cutNow(Readmissions.NONE);
        team.sign(2, HONEST + STOLEN + "allow node2 to all");
        team.sign(1, HONEST + STOLEN + "allow node1 to server");

        team.mesh.sign(later);

        assertThat(team.rulebook().ruleSets()).hasSize(1);
        assertThat(team.text(team.on(1).present())).isEqualTo(HONEST + STOLEN + "allow node1 to server\n" + CLOSED);
    }

    @Test
    void versionsThatStillCountAreTakenOutFromBetweenTheHonestOnesOfTheirSigner() {
        Set<Entry> disowned = new HashSet<>(Set.of(newest()));
        team.sign(2, HONEST + STOLEN + "deny nas to laptop");
        team.sign(2, STOLEN + "deny nas to laptop");
        disowned.add(newest());
        assertThat(without(disowned)).containsExactly(HONEST + "deny nas to laptop\n" + CLOSED);

        team.sign(1, STOLEN + "allow node1 to server");
        assertThat(without(disowned)).containsExactly("allow node1 to server\n" + CLOSED + HONEST);

        team.sign(2, "allow node1 to server\n" + HONEST);
        assertThat(Reversal.without(team.mesh.copy(), team.mesh.id(1), disowned::contains))
                .singleElement()
                .matches(outcome -> !outcome.differs());
        assertThat(without(Set.copyOf(team.mesh.copy().entries()))).containsExactly("");
    }

    @Test
    void aDefaultThatTheThiefHasOpenedIsClosedAgain() {
        team.sign(2, HONEST + "default allow");
        team.sign(1, HONEST + "default allow\ndeny nas to laptop");

        assertThat(rulesAfterTheCut()).contains(CLOSED).doesNotContain("default allow");
    }

    @Test
    void anOwnersAllowLineStaysClosedWithoutTheThiefsFirstOne() {
        team.sign(1, "deny nas to laptop");
        team.sign(2, "deny nas to laptop\n" + STOLEN);
        Set<Entry> disowned = Set.of(newest());
        team.sign(1, "deny nas to laptop\n" + STOLEN + HONEST);

        assertThat(without(disowned)).containsExactly("deny nas to laptop\n" + HONEST + CLOSED);
    }

    private Entry newest() {
        return team.on(1).log().items().get(0).version().last();
    }

    private List<String> without(Set<Entry> disowned) {
        return Reversal.without(team.mesh.copy(), team.mesh.id(1), disowned::contains).stream()
                .map(outcome -> team.on(1).names().write(team.on(1).editable(outcome.without())))
                .toList();
    }

    @Test
    void lineIsNamedWhereTheHistoryCannotTell() {
        for (int port = 1; port <= RulesLog.MAX_PER_SIGNER + 2; port++) {
            team.sign(1, HONEST + STOLEN + "deny nas to laptop port " + port);
        }
        team.mesh.after(Duration.ofHours(1)).checkpoint(1);

        assertThat(notes()).singleElement().asString().contains("has a gap", "allow nas to server");
        assertThat(rulesAfterTheCut()).startsWith(HONEST + STOLEN);
    }
}
