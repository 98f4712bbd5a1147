package dev.weft.agent.access;

import java.time.Instant;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A command that succeeded, with what it told its user and what its machine had heard of. */
final class Decision {
    final int number;
    final String step;
    final String signer;

    /** Includes this one. */
    final Set<Decision> knew;

    final Set<Access> gains = new HashSet<>();
    final Set<Access> losses = new HashSet<>();

    /** The role without which nobody should obey it. */
    String needs = Access.OWNER;

    boolean isByThief;

    /** It was told since when the machine that it removes is stolen. */
    boolean endsTheft;

    /** A token takes it to members that have not heard from its signer. */
    boolean isInvite;

    boolean signsRules;
    boolean overrides;

    /** A trial lapses between these two times. */
    @Nullable
    Instant earliestEnd;

    @Nullable
    Instant latestEnd;

    /** The trial that it makes permanent. */
    @Nullable
    Decision keeps;

    /** When it was begun. */
    Instant time = Instant.MIN;

    Decision(int number, String step, String signer, Set<Decision> heard) {
        this.number = number;
        this.step = step;
        this.signer = signer;
        this.knew = new HashSet<>(heard);
        knew.add(this);
    }

    @Override
    public String toString() {
        return "'" + step + "' (step " + number + ")";
    }
}
