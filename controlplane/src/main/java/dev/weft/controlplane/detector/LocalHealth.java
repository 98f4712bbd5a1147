package dev.weft.controlplane.detector;

/**
 * How much this node distrusts itself (Lifeguard's local health multiplier, Dadgar et al., section IV-A). A score of 0
 * is healthy; every sign that the node itself is slow raises the score, and every answered probe halves it. Timeouts
 * are multiplied by (score + 1). Unlike in Lifeguard, the node does not probe less often: that would save one datagram
 * per second but slow the score's recovery.
 */
final class LocalHealth {
    private int score;

    void worse(int by) {
        score = Math.min(DetectorConfig.MAX_HEALTH_SCORE, score + by);
    }

    void better() {
        score /= 2;
    }

    int score() {
        return score;
    }

    long scale(long millis) {
        return millis * (score + 1);
    }
}
