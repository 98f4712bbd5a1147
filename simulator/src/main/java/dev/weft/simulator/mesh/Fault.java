package dev.weft.simulator.mesh;

import java.util.Locale;

/** The faults that a run can inject. Each seed uses a subset, with its own weights. */
enum Fault {
    /** The process dies; its host stays up and its writes survive. */
    KILL(3),
    /** The machine dies; only a prefix of the unsynced transactions survives. */
    POWER_LOSS(3),
    /** All nodes go down at about the same time and restart in random order. */
    MASS_RESTART(1),
    /** Two halves cannot reach each other. */
    PARTITION(3),
    /** One node is cut off from all others. */
    ISOLATION(2),
    /** Traffic between two groups is blocked in one direction. */
    ONE_WAY(2),
    /** A link increasingly delays, holds back or drops its datagrams for a while. */
    CLOG(3),
    /** One link, or every link of one node, goes up and down repeatedly. */
    FLAP(2),
    /** A process is paused. */
    PAUSE(3),
    /** A process handles each event slowly. */
    SLOWNESS(2),
    /** A clock jumps forward or back, possibly by days. */
    CLOCK_STEP(2),
    /** A running machine gets a new address, possibly another machine's old one. */
    MOVE(2),
    /** An on-path attacker reports an open port as closed. */
    FORGED_REFUSALS(1),
    /** A node announces new facts about itself. */
    ANNOUNCEMENT(2),
    LEAVE(2),
    /** An admin revokes a member, possibly from an earlier entry on. */
    REVOCATION(1),
    /** An admin withdraws an invite that a machine may still hold. */
    WITHDRAWAL(2),
    /** A machine is restored from an old copy of its disk. */
    OLD_COPY(2),
    /** A machine loses its disk and rejoins with a new identity. The old identity never returns. */
    EMPTY_DISK(1),
    /** A machine is copied, keys and all, and both run for a while. */
    CLONE(1),
    /** A member turns malicious and uses its valid identity to do harm. */
    BETRAYAL(2);

    final int weight;

    Fault(int weight) {
        this.weight = weight;
    }

    /** The name used in the report, such as {@code power-loss}. */
    String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
