package dev.weft.agent.life;

import static dev.weft.agent.truth.Chronicle.HOOK_MILLIS;

import dev.weft.agent.truth.AlertJudge;
import dev.weft.agent.truth.Chronicle;
import dev.weft.agent.truth.Falsehood;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The faults of the product that a walk may meet without failing. Each is recognised by the rule that it breaks and by
 * the deed that sets it off. {@code KnownFaultsTest} has a story for each that must still show it, so whoever mends one
 * has to remove it here.
 */
enum KnownFault {
    /** The hook's queue ends with the agent, while the member is stored as missed. */
    ALERT_LOST_IN_A_RESTART;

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
        };
    }
}
