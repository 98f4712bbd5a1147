package dev.weft.controlplane.detector;

import dev.weft.controlplane.MeshSize;

/**
 * The settings of failure detection. {@link #DEFAULT} suits machines both in one building and across the internet.
 *
 * @param probePeriodMillis one member is probed per period (more in a small mesh, see {@link #roundMillis}); bounds the
 *     traffic (two datagrams per period and node) and the mean time until a dead member first misses a probe. 100 to
 *     60,000
 * @param probeTimeoutMillis how long to wait for a direct response before involving helpers, while no peer's round-trip
 *     time is known; also the upper limit while the target has few samples. 10 to 10,000
 * @param probeTimeoutMinMillis the minimum timeout, however fast the peer has been, because a scheduler or GC pause is
 *     longer than a local round trip. 10 to 10,000
 * @param probeTimeoutMaxMillis the maximum timeout, however slow the peer has been. From the minimum to 60,000
 * @param indirectTimeoutMillis how much longer to wait for responses through helpers. 10 to 10,000
 * @param helpers how many other members are asked to ping the target; 3 keep a lossy link from looking like a death
 *     (SWIM, section 4.1). 0 to 16
 * @param pingRepeats how many times the ping is repeated, at even intervals, during the indirect timeout; helpers are
 *     asked with the first repeat. At a datagram loss rate p, each repeat multiplies the chance that a probe of a live
 *     member fails by 1 − (1 − p)²: with 7 repeats and 20 % loss, 1 in 50,000 probes fails instead of 1 in 40. 0 to 32
 * @param suspicionMinMillis the minimum duration of a suspicion before a verdict, which is the suspect's time to
 *     refute. Together with the preceding probe it exceeds 2 s, so that a member that stalls for that long is not
 *     declared dead. Scaled by max(1, log10(n) / 2), because news spreads more slowly in a large mesh. 100 to 600,000
 * @param suspicionMaxMillis the duration of a suspicion that no other member confirms; scaled by max(1, log10 n). From
 *     the minimum to 600,000
 * @param confirmers how many additional accusers reduce the duration to the minimum (Lifeguard, section IV-B). 0 to 16
 * @param deadContactPeriodMillis how often each member tries to contact one dead member, so that the sides of a healed
 *     partition rejoin automatically. Less often after a while (see {@link DeadContacts}), and in a large mesh with few
 *     dead members: see {@link #deadContactMillis}. 100 to 600,000
 * @param refusedTimeoutMillis how long to keep waiting after the target's host has refused a ping, in case the target
 *     responds through helpers or the refusal was forged; four round trips if that time is known and shorter. 10 to
 *     10,000
 * @param refusedSuspicionMillis the duration of a suspicion once the host has refused {@link #REFUSALS_NEEDED} members.
 *     The process is gone and cannot refute, so this only needs to cover one response. Scaled by max(1, log10 n). 10 to
 *     600,000
 * @param eagerConfirmers how many members probe a suspect as soon as they learn of the suspicion. They are the nearest
 *     by hash, so choosing them needs no coordination. In a mesh of at most this size, all members do. 1 to 64
 * @param stallMillis a node that is this late with its own work has stalled (a pause, an overloaded machine, a
 *     suspended VM), and credits the lost time to all members before accusing any. 10 to 60,000
 * @param startQuietMillis how long a newly started node makes no accusations based on silence alone, and how long a
 *     newcomer may be silent: see {@link StartupGrace}. 0 to 600,000
 * @param verdictStaggerMillis the accusers issue the verdict in id order, this far apart, so that usually only one of
 *     them writes an entry. 0 to 10,000
 * @param isolationMillis how long a node that hears from no member makes no accusations based on silence alone: see
 *     {@link Isolation}. 0 to 600,000
 */
public record DetectorConfig(
        long probePeriodMillis,
        long probeTimeoutMillis,
        long probeTimeoutMinMillis,
        long probeTimeoutMaxMillis,
        long indirectTimeoutMillis,
        int helpers,
        int pingRepeats,
        long suspicionMinMillis,
        long suspicionMaxMillis,
        int confirmers,
        long deadContactPeriodMillis,
        long verdictStaggerMillis,
        long refusedTimeoutMillis,
        long refusedSuspicionMillis,
        int eagerConfirmers,
        long stallMillis,
        long startQuietMillis,
        long isolationMillis) {
    public static final DetectorConfig DEFAULT = new DetectorConfig(
            1_000, 300, 150, 1_500, 400, 3, 7, 1_750, 3_000, 3, 1_000, 100, 60, 100, 4, 150, 2_000, 5_000);

    /** A refusal can be forged, so a single one does not shorten a suspicion. */
    public static final int REFUSALS_NEEDED = 2;

    /**
     * After this many responses, a peer's timeout may exceed {@code probeTimeoutMillis}; fewer samples could be
     * outliers.
     */
    static final int TRUSTED_ANSWERS = 3;

    /** The shortest round, as a fraction of the period. */
    private static final double MIN_ROUND_FRACTION = 0.5;

    private static final long MIN_PERIOD_MILLIS = 100;

    /**
     * A helper reports after this long that the target has not responded. Half of {@code indirectTimeoutMillis}, so
     * that the report arrives in time.
     */
    public static final long NACK_MILLIS = 200;

    /** A helper does not forward responses that take longer than this, because they are no longer useful. */
    public static final long RELAY_MILLIS = 2_000;

    /** The worst local health score (Lifeguard, section IV-A), at which a node waits 8 times as long. */
    static final int MAX_HEALTH_SCORE = 7;

    /** The most by which a member can extend a suspicion by announcing that it is slow. */
    public static final long MAX_STANDSTILL_MILLIS = 10_000;

    /** The limit on a node's concurrent probes. A suspicion over the limit is left to the next regular round. */
    static final int MAX_PROBES = 64;

    /** This many failures at once have a common cause, such as a partition. */
    static final int MANY_FAILURES = 12;

    /** The round trips allowed for a response through a helper: two, plus the delay before the helper is asked. */
    static final double HELPED_ROUND_TRIPS = 2.5;

    /** The minimum wait after the target's host has refused: one or two scheduler time slices. */
    static final long MIN_REFUSED_TIMEOUT_MILLIS = 15;

    /**
     * The minimum suspicion time is split into this many parts. A member that is not near the suspect probes it after
     * two to three of them.
     */
    static final int CHECK_SHARE = 5;

    /** The maximum number of members that contact one dead member per period. */
    static final int MAX_CONTACTS = 16;

    public DetectorConfig {
        within("probePeriodMillis", probePeriodMillis, MIN_PERIOD_MILLIS, 60_000);
        within("probeTimeoutMillis", probeTimeoutMillis, 10, 10_000);
        within("indirectTimeoutMillis", indirectTimeoutMillis, 10, 10_000);
        within("helpers", helpers, 0, 16);
        within("pingRepeats", pingRepeats, 0, 32);
        within("suspicionMinMillis", suspicionMinMillis, 100, 600_000);
        within("suspicionMaxMillis", suspicionMaxMillis, suspicionMinMillis, 600_000);
        within("confirmers", confirmers, 0, 16);
        within("deadContactPeriodMillis", deadContactPeriodMillis, 100, 600_000);
        within("verdictStaggerMillis", verdictStaggerMillis, 0, 10_000);
        within("refusedTimeoutMillis", refusedTimeoutMillis, 10, 10_000);
        within("refusedSuspicionMillis", refusedSuspicionMillis, 10, 600_000);
        within("stallMillis", stallMillis, 10, 60_000);
        within("startQuietMillis", startQuietMillis, 0, 600_000);
        within("isolationMillis", isolationMillis, 0, 600_000);
        within("probeTimeoutMinMillis", probeTimeoutMinMillis, 10, 10_000);
        within("probeTimeoutMaxMillis", probeTimeoutMaxMillis, probeTimeoutMinMillis, 60_000);
        within("eagerConfirmers", eagerConfirmers, 1, 64);
    }

    private static void within(String name, long value, long minimum, long maximum) {
        if (value < minimum || value > maximum) {
            throw new IllegalArgumentException(
                    name + " is " + value + ", but the allowed range is " + minimum + " to " + maximum);
        }
    }

    /**
     * How long a round of the schedule lasts: period · min(1, max(0.5, n / 20)). In a small mesh, the wait for the
     * first probe is a large part of the detection time, and the extra traffic is negligible.
     *
     * @param members how many present members there are, this node included
     */
    long roundMillis(int members) {
        double share = Math.min(1, Math.max(MIN_ROUND_FRACTION, members / (double) MeshSize.SMALL));
        return Math.max(MIN_PERIOD_MILLIS, Math.round(probePeriodMillis * share));
    }

    /**
     * How long a suspicion lasts: max − (max − min) · ln(C + 1) / ln(K + 1), not below min (Lifeguard, section IV-B).
     *
     * @param confirmations C, distinct accusers after the first
     * @param refusals how many of the accusers were refused by the host
     * @param members how many present members there are, this node included
     */
    long suspicionMillis(int confirmations, int refusals, int members) {
        double scale = Math.max(1.0, Math.log10(members));
        if (refusals >= Math.min(REFUSALS_NEEDED, members - 1)) {
            return Math.round(refusedSuspicionMillis * scale);
        }
        double minimum = suspicionMinMillis(members);
        double maximum = suspicionMaxMillis * scale;
        int possible = Math.min(confirmers, members - 2);
        if (possible < 1 || confirmations >= possible) {
            return Math.round(minimum);
        }
        double share = Math.log(confirmations + 1.0) / Math.log(possible + 1.0);
        return Math.round(maximum - (maximum - minimum) * share);
    }

    /** The minimum duration of a suspicion without refusals, for the given mesh size. */
    long suspicionMinMillis(int members) {
        return Math.round(suspicionMinMillis * Math.max(1.0, Math.log10(members) / 2));
    }

    /** How long a silent member may be merely stalled: three quarters of the minimum suspicion time. */
    long standstillMillis(int members) {
        return suspicionMinMillis(members) * 3 / 4;
    }

    /**
     * The interval between a member's attempts to contact dead members: period · max(1, n / (16 · d)). About 16 members
     * contact each dead one per period regardless of mesh size, so its machine is not flooded when it comes back.
     *
     * @param members how many present members there are, this node included
     * @param dead how many dead members there are
     */
    long deadContactMillis(int members, int dead) {
        double perDead = dead == 0 ? 0 : members / (double) dead;
        return Math.round(deadContactPeriodMillis * Math.max(1.0, perDead / MAX_CONTACTS));
    }
}
