package dev.weft.simulator.scale.swim;

/**
 * The knobs that plain SWIM (Das, Gupta, Motivala, DSN 2002) and memberlist (SWIM with Lifeguard) have in common.
 *
 * @param periodMillis one member is probed per period
 * @param timeoutMillis how long to wait for a direct response before asking helpers
 * @param helpers how many helpers are asked
 * @param suspicionMult a suspicion lasts at least this · max(1, log10 n) periods
 * @param suspicionMaxMult an unconfirmed suspicion lasts this multiple of the minimum; 1 gives a fixed timeout
 * @param confirmers how many further accusers reduce the timeout to the minimum
 * @param retransmitMult an update is sent this · ⌈log10(n + 1)⌉ times
 * @param gossipMillis the interval between gossip rounds; 0 if updates are only piggybacked on probes
 * @param gossipNodes the number of recipients per round
 * @param gossipToDeadMillis how long dead members still get gossip, so that a false verdict reaches its subject
 * @param lifeguard enables local health, nacks, and attaching the suspicion to every ping of a suspect
 * @param tcpPing whether a failed direct probe is also tried over TCP
 * @param pushPullMillis how often whole states are exchanged with a random member in a small mesh; 0 for never
 */
public record SwimRules(
        int periodMillis,
        int timeoutMillis,
        int helpers,
        int suspicionMult,
        int suspicionMaxMult,
        int confirmers,
        int retransmitMult,
        int gossipMillis,
        int gossipNodes,
        int gossipToDeadMillis,
        boolean lifeguard,
        boolean tcpPing,
        int pushPullMillis) {
    /**
     * SWIM as published: updates are only piggybacked on probes, and a suspicion lasts a fixed time. Period, timeout
     * and helpers are memberlist's, so that only the rules differ. The suspicion timeout is that of the Lifeguard
     * paper's SWIM (α = 5).
     */
    public static final SwimRules PLAIN = new SwimRules(1_000, 500, 3, 5, 1, 0, 4, 0, 0, 0, false, false, 0);

    /** memberlist's DefaultLANConfig. The number of confirmers is suspicionMult − 2. */
    public static final SwimRules MEMBERLIST =
            new SwimRules(1_000, 500, 3, 4, 6, 2, 4, 200, 3, 30_000, true, true, 30_000);

    long suspicionMinMillis(int members) {
        return Math.round(suspicionMult * Math.max(1.0, Math.log10(Math.max(1, members))) * periodMillis);
    }

    int transmissions(int members) {
        return retransmitMult * (int) Math.ceil(Math.log10(members + 1.0));
    }

    /** Whole states are exchanged less often in a large mesh: memberlist's scale, which begins to grow at 32. */
    long pushPullMillis(int members) {
        if (members <= 32) {
            return pushPullMillis;
        }
        double doublings = Math.log(members / 32.0) / Math.log(2);
        return pushPullMillis * ((long) Math.ceil(doublings) + 1);
    }
}
