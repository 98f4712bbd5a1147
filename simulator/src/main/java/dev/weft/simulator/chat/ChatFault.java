package dev.weft.simulator.chat;

import java.util.Locale;

/** The faults that the chat simulator can inject. Each seed uses a subset. */
enum ChatFault {
    /** The process dies; its host notifies connected peers. */
    KILL(3),
    /** The machine dies without notifying its peers. */
    POWER_LOSS(2),
    MASS_RESTART(1),
    /** A connection breaks at one end, for no reason. */
    BREAK(4),
    PARTITION(3),
    ISOLATION(2),
    ONE_WAY(2),
    CLOG(2),
    FLAP(2),
    PAUSE(2),
    /** A clock jumps by up to a day. */
    CLOCK_STEP(2),
    /** The disk rejects writes for a while. */
    FULL_DISK(2),
    /** A machine is restored from an old copy of its disk. */
    OLD_COPY(1),
    /** A machine is reinstalled with a new key and an empty disk. */
    REINSTALL(1),
    LEAVE(1),
    /** The agent does not answer. */
    NO_AGENT(1),
    /** The malicious members misbehave. Has no effect if there are none. */
    MALICE(8);

    final int weight;

    ChatFault(int weight) {
        this.weight = weight;
    }

    String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
