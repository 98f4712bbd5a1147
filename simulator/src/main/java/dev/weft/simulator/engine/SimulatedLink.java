package dev.weft.simulator.engine;

/** One directed link: its loss, delay and current faults. */
public final class SimulatedLink {
    final double loss;
    final long delayMillis;
    private long clogFrom = Long.MAX_VALUE;
    private long clogUntil;
    private Clog clog = Clog.GROWS;
    private long flapUntil;
    private long flapPhaseMillis;
    private long flapHalfPeriodMillis = 1;

    /** How a clogged link treats datagrams. */
    public enum Clog {
        /** Every datagram takes longer than the one before, up to seconds. */
        GROWS,
        /** Datagrams are held until the clog ends. */
        DRAINS,
        /** All datagrams are dropped. */
        DROPS
    }

    SimulatedLink(double loss, long delayMillis) {
        this.loss = loss;
        this.delayMillis = delayMillis;
    }

    void clog(Clog kind, long from, long until) {
        clog = kind;
        clogFrom = from;
        clogUntil = until;
    }

    void flap(long halfPeriodMillis, long phaseMillis, long until) {
        flapHalfPeriodMillis = halfPeriodMillis;
        flapPhaseMillis = phaseMillis;
        flapUntil = until;
    }

    void heal() {
        clogUntil = 0;
        flapUntil = 0;
    }

    boolean isOff(long now) {
        return now < flapUntil && (now + flapPhaseMillis) / flapHalfPeriodMillis % 2 == 0;
    }

    boolean isClogged(long now) {
        return now >= clogFrom && now < clogUntil;
    }

    boolean drops(long now) {
        return isOff(now) || (isClogged(now) && clog == Clog.DROPS);
    }

    /** The extra delay for a datagram sent now. */
    long clogDelayMillis(long now) {
        if (!isClogged(now)) {
            return 0;
        }
        return clog == Clog.DRAINS ? clogUntil - now : Math.min((now - clogFrom) / 2, clogUntil - now);
    }
}
