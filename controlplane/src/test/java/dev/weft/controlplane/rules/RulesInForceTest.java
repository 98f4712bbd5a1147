package dev.weft.controlplane.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.SignedRules;
import dev.weft.controlplane.feed.EntryRef;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A trial ends by itself, whatever the clock does. */
class RulesInForceTest {
    private static final long TRIAL = 300_000;
    private static final long WALL = Tree.SIGNED_AT.toEpochMilli();
    private static final String CLOSED = "allow " + Tree.id("hub") + " to " + Tree.id("server") + "\n";

    private final Tree tree = new Tree().add("hub", null).add("server", "hub").add("laptop", "hub");
    private final RulesInForce inForce = new RulesInForce();

    private static SignedRules signed(long number, long trialMillis, String text) {
        return new SignedRules(
                Tree.id("hub"), new EntryRef(Tree.id("hub"), number), Tree.SIGNED_AT, trialMillis, text, Set.of());
    }

    private boolean isOpen(long wallMillis, long monotonicMillis, SignedRules... rules) {
        return inForce.at(tree.view(rules), wallMillis, monotonicMillis)
                .into(Tree.id("server"))
                .from(Tree.id("laptop"))
                .isAll();
    }

    @Test
    void lapsedTrialRestoresThePreviousRules() {
        SignedRules trial = signed(2, TRIAL, CLOSED);
        assertThat(isOpen(WALL + 1_000, 50, trial)).isFalse();
        assertThat(isOpen(WALL + TRIAL - 1, 50 + TRIAL - 1_001, trial)).isFalse();
        assertThat(isOpen(WALL + TRIAL, 50 + TRIAL - 1_000, trial)).isTrue();

        SignedRules before = signed(1, 0, CLOSED);
        SignedRules opening = signed(3, TRIAL, "");
        assertThat(isOpen(WALL, 0, before, opening)).isTrue();
        assertThat(isOpen(WALL + TRIAL, TRIAL, before, opening)).isFalse();
    }

    @Test
    void aTrialEndsAtTheWholeSecondAtWhichTheKernelEndsIt() {
        SignedRules trial = signed(2, TRIAL + 900, CLOSED);

        assertThat(isOpen(WALL + TRIAL - 1_000, 0, trial)).isFalse();
        assertThat(isOpen(WALL + TRIAL, 1, trial)).isTrue();
    }

    @Test
    void aClockThatIsSetBackProlongsNothing() {
        SignedRules trial = signed(2, TRIAL, CLOSED);
        assertThat(isOpen(WALL, 0, trial)).isFalse();
        assertThat(isOpen(WALL - 86_400_000, TRIAL - 1, trial)).isFalse();
        assertThat(isOpen(WALL - 86_400_000, TRIAL, trial)).isTrue();
    }

    @Test
    void clockSetAheadEndsTheTrial() {
        SignedRules trial = signed(2, TRIAL, CLOSED);
        assertThat(isOpen(WALL, 0, trial)).isFalse();
        assertThat(isOpen(WALL + 86_400_000, 10, trial)).isTrue();
        assertThat(isOpen(WALL + 20, 20, trial)).as("and set back").isTrue();
    }

    @Test
    void restartedAgentResumesTheRestOfTheTrial() {
        SignedRules trial = signed(2, TRIAL, CLOSED);
        RulesInForce restarted = new RulesInForce();
        assertThat(restarted.millisLeft(trial, WALL + 200_000, 7)).isEqualTo(100_000);
        assertThat(restarted.millisLeft(trial, WALL + 200_000, 7 + 99_999)).isEqualTo(1);
        assertThat(new RulesInForce().millisLeft(trial, WALL + TRIAL, 0)).isZero();
    }

    @Test
    void rulesOfALaterVersionDenyEverythingAndSayWhy() {
        SignedRules later = signed(2, 0, "limit all to server 5/s\n");

        assertThat(isOpen(WALL, 0, later)).isFalse();
        assertThat(inForce.unreadable(later)).get().asString().contains("line 1");
        assertThat(isOpen(WALL, 0)).isTrue();
        assertThat(inForce.unreadable(later)).isEmpty();
    }

    @Test
    void aMachineThatBootsInThePastDoesNotReopenAnOldTrial() {
        assertThat(isOpen(0, 0, signed(1, 0, CLOSED), signed(2, TRIAL, ""))).isFalse();
    }

    @Test
    void concurrentRulesApplyTogether() {
        SignedRules open =
                new SignedRules(Tree.id("hub"), new EntryRef(Tree.id("hub"), 2), Tree.SIGNED_AT, 0, "", Set.of(0));

        assertThat(isOpen(WALL, 0, signed(2, 0, CLOSED), open)).isFalse();
    }

    @Test
    void rulesAfterEachTrialAreKnownInAdvance() {
        SignedRules longer = signed(2, 2 * TRIAL, "deny all to all port 1");
        SignedRules shorter = signed(3, TRIAL, "");

        List<RulesInForce.TrialEnd> ends =
                inForce.trialEnds(tree.view(signed(1, 0, CLOSED), longer, shorter), List.of(Tree.id("hub")), WALL, 0);

        assertThat(ends).extracting(RulesInForce.TrialEnd::trial).containsExactly(shorter, longer);
        assertThat(ends)
                .extracting(end ->
                        end.afterwards().into(Tree.id("server")).fromOthers().toString())
                .containsExactly("2-65535", "");
    }
}
