package dev.weft.agent.life;

import static dev.weft.agent.truth.Chronicle.HOOK_MILLIS;

import dev.weft.agent.truth.ActivityJudge;
import dev.weft.agent.truth.AlertJudge;
import dev.weft.agent.truth.Chronicle;
import dev.weft.agent.truth.Condition;
import dev.weft.agent.truth.Falsehood;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The faults of the product that a walk may meet without failing. Each is recognised by the rule that it breaks and by
 * the deed that sets it off. {@code KnownFaultsTest} has a story for each that must still show it, so whoever mends one
 * has to remove it here.
 */
enum KnownFault {
    /** The hook's queue ends with the agent, while the member is stored as missed. */
    ALERT_LOST_IN_A_RESTART,

    /**
     * A machine that loses its link announces that, or refutes a suspicion, before it is missed. Activity takes the
     * verdict on its former incarnation for the later news, and no row follows.
     */
    RETURN_UNTOLD_AFTER_A_LOST_LINK,

    /**
     * An outage whose members have all announced anew gets no last entry, and Activity hides their answers as routine.
     */
    OUTAGE_NEVER_ENDS,

    /**
     * Activity is sorted by the authors' clocks, so a row from the future stays the last on healthy machines. So does a
     * coordinator's report, on the machine whose clock has dated it.
     */
    HISTORY_FALSIFIED_BY_A_CLOCK_AHEAD,

    /** The entries of a machine whose clock is behind keep the time of an earlier one, and so come too early. */
    HISTORY_FALSIFIED_BY_A_CLOCK_BEHIND;

    static Optional<KnownFault> behind(Falsehood falsehood, Chronicle truth) {
        return Stream.of(values())
                .filter(fault -> fault.explains(falsehood, truth))
                .findFirst();
    }

    private boolean explains(Falsehood said, Chronicle truth) {
        long time = said.aboutMillis();
        return switch (this) {
            case ALERT_LOST_IN_A_RESTART ->
                said.rule().equals(AlertJudge.DELIVERY) && truth.hasRestarted(said.speaker(), time, time + HOOK_MILLIS);
            case RETURN_UNTOLD_AFTER_A_LOST_LINK ->
                said.rule().equals(ActivityJudge.RETURN)
                        && said.text().matches(".* as offline.*" + ActivityJudge.JUST_BEFORE + ".*")
                        && !HISTORY_FALSIFIED_BY_A_CLOCK_BEHIND.explains(said, truth);
            case OUTAGE_NEVER_ENDS ->
                said.rule().equals(ActivityJudge.RETURN)
                        && time <= said.millis()
                        && said.text().contains(" at once: ");
            case HISTORY_FALSIFIED_BY_A_CLOCK_AHEAD ->
                List.of(ActivityJudge.RETURN, ActivityJudge.ABSENCE).contains(said.rule())
                        && time > said.millis()
                        && truth.soFar(then ->
                                then.has(said.author(), Condition.AHEAD) || then.has(said.speaker(), Condition.AHEAD));
            case HISTORY_FALSIFIED_BY_A_CLOCK_BEHIND ->
                said.rule().equals(ActivityJudge.RETURN)
                        && truth.ever(
                                said.millis() - time,
                                said.millis(),
                                then -> then.has(said.subject(), Condition.BEHIND));
        };
    }
}
