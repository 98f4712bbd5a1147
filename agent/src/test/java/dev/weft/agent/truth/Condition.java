package dev.weft.agent.truth;

import dev.weft.agent.story.Machine.Fault;

/** What can be true of one machine. */
public enum Condition {
    KILLED,
    STOPPED,
    POWERLESS,
    PAUSED,
    UNPLUGGED,
    ROUTELESS,
    ASLEEP,
    /** A command has its agent start again. */
    RESTARTING,
    /** Some of its packets are lost or late. The manual promises no time then, nor that nothing gets through. */
    LOSSY,
    /** Its clock is ahead, by minutes or by years. */
    AHEAD,
    /** Its clock is behind. */
    BEHIND,
    /** It is not simply a public machine, so its paths may depend on a relay, and take their time. */
    HIDDEN,
    /** It is public, and has a second link to a LAN with other members. */
    IN_LAN,
    /** It has a new key or new addresses, of which some members may not have heard. */
    UNHEARD,
    /** It has no UDP over IPv4, and so no promised way to the coordinator. */
    REMOTE,
    /** A relay that all can reach. */
    RELAY,
    /** Its last fault is more recent than {@link Chronicle#MENDING_MILLIS}. */
    MENDING,
    /** Things may be done to it of which the chronicle hears nothing, or it is no member any more. */
    UNWATCHED;

    public static Condition of(Fault fault) {
        return valueOf(fault.name());
    }
}
