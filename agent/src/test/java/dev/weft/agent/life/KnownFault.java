package dev.weft.agent.life;

import dev.weft.agent.truth.Chronicle;
import dev.weft.agent.truth.Falsehood;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The faults of the product that a walk may meet without failing. Each is recognised by the rule that it breaks and by
 * the deed that sets it off.
 */
enum KnownFault {
    /** {@code revoke --since} takes a tag that an honest owner gave on top of a thief's rules. */
    HONEST_TAG_LOST_BY_A_CUT;

    static Optional<KnownFault> behind(Falsehood falsehood, Chronicle truth) {
        return Stream.of(values()).filter(fault -> fault.explains(falsehood)).findFirst();
    }

    private boolean explains(Falsehood said) {
        return said.rule().equals(Owners.HONEST_TAG);
    }
}
