package dev.weft.agent.life;

import dev.weft.agent.truth.Chronicle;
import dev.weft.agent.truth.Falsehood;
import java.util.Optional;

/**
 * The faults of the product that a walk may meet without failing. Each is recognised by the rule that it breaks and by
 * the deed that sets it off.
 */
enum KnownFault {
    ;

    static Optional<KnownFault> behind(Falsehood falsehood, Chronicle truth) {
        return Optional.empty();
    }
}
