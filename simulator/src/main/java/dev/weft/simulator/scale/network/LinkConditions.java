package dev.weft.simulator.scale.network;

import java.util.random.RandomGenerator;

/**
 * The loss and delay on all links. Each directed link has its own delay, and each datagram gets extra jitter.
 *
 * @param lossPercent the share of datagrams lost on every directed link
 * @param minDelayMillis the delay of the fastest link
 * @param maxDelayMillis the delay of the slowest link
 * @param jitterMillis the maximum extra delay per datagram
 */
public record LinkConditions(int lossPercent, int minDelayMillis, int maxDelayMillis, int jitterMillis) {
    /** Uses delays of 1 to 10 ms, plus up to 3 ms of jitter. */
    public static LinkConditions withLoss(int percent) {
        return new LinkConditions(percent, 1, 10, 3);
    }

    public LinkConditions {
        if (lossPercent < 0 || lossPercent > 100 || minDelayMillis < 0 || maxDelayMillis < minDelayMillis) {
            throw new IllegalArgumentException("loss " + lossPercent + ", delay " + minDelayMillis);
        }
    }

    boolean loses(RandomGenerator random) {
        return lossPercent > 0 && random.nextInt(100) < lossPercent;
    }

    long delayMillis(int from, int to, RandomGenerator random) {
        int link = (int) ((mixed(from * 100_003L + to) >>> 1) % (maxDelayMillis - minDelayMillis + 1));
        return (long) minDelayMillis + link + random.nextInt(jitterMillis + 1);
    }

    /** Spreads neighbouring numbers over all values (the finalizer of SplitMix64). */
    public static long mixed(long value) {
        long mixed = value + 0x9e3779b97f4a7c15L;
        mixed = (mixed ^ (mixed >>> 30)) * 0xbf58476d1ce4e5b9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
        return mixed ^ (mixed >>> 31);
    }
}
