package dev.weft.agent.access;

import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A command that may have signed something, with what it told its user and what its machine had heard of. */
final class Decision {
    final int number;
    final String step;
    final String signer;

    /** Includes this one. */
    final Set<Decision> knew;

    /** What its report allows to come, and to go. */
    final Set<Access> gains = new HashSet<>();

    final Set<Access> taken = new HashSet<>();

    /** What its report promises to come, and to go. */
    final Set<Access> granted = new HashSet<>();

    final Set<Access> losses = new HashSet<>();

    /** What its new line or tag stands for, and was open already, so that its report is silent about it. */
    final Set<Access> repeats = new HashSet<>();

    List<Cast.Device> named = List.of();

    /** The device in whose session it was decided; empty for none. */
    String from = "";

    /** The decisions of a device that it takes back. */
    final Set<Decision> undoes = new HashSet<>();

    /** The role without which nobody should obey it. */
    String needs = Access.OWNER;

    boolean isByThief;

    /** Its signer had been restored from a backup after it had lost its role. */
    boolean isByGhost;

    /** It was told since when the machine that it removes is stolen, or takes back what a device has decided. */
    boolean endsTheft;

    boolean recovers;

    /** It said that its cut also voids a branch of the machine that it removes. */
    boolean voidsABranch;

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
