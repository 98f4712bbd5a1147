package dev.weft.chat;

/** Notices a chat that restarts again and again, and would look well in between. Owner thread only. */
final class Failures {
    private static final int REPEATED = 3;

    /** Failures are forgotten after this long without one. */
    static final long CALM_MILLIS = 60_000;

    private int count;
    private long lastMillis;
    private String cause = "";

    void add(String newCause, long nowMillis) {
        count = nowMillis - lastMillis < CALM_MILLIS ? count + 1 : 1;
        lastMillis = nowMillis;
        cause = newCause;
    }

    /** Empty unless the chat keeps failing. */
    String warning(long nowMillis) {
        return count >= REPEATED && nowMillis - lastMillis < CALM_MILLIS
                ? "The chat keeps failing. It has restarted " + count + " times; the last cause was: " + cause
                : "";
    }
}
