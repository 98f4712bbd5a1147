package dev.weft.simulator.mesh;

import java.util.Locale;

/** Variants of the {@link Fault} kinds, each counted separately. */
enum Detail {
    /** The data was written but not synced. */
    DIED_BETWEEN_WRITE_AND_SYNC,
    DIED_BETWEEN_SYNC_AND_SENDING,
    DIED_WHILE_SENDING,
    RESTART_WITH_INTACT_DISK,
    /** The last transactions are gone. */
    RESTART_WITH_TORN_TAIL,
    RESTART_WITH_OLD_DISK,
    PARTITION_BESIDE_ANOTHER,
    CLOG_GROWS,
    CLOG_DRAINS,
    CLOG_DROPS,
    FLAP_OF_20_SECONDS,
    PAUSE_LONGER_THAN_A_SUSPICION,
    CLOCK_SET_FORWARD,
    CLOCK_SET_BACK,
    PROMOTION,
    DEMOTION,
    RECOVERY,
    USURPATION,
    SLANDER,
    EQUIVOCATION,
    WITHHOLDING,
    IMPOSTURE,
    PRESUMPTION,
    FORGERY,
    FLOOD,
    AMNESIA,
    ANTEDATING;

    /** The name used in the report. */
    String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
