package dev.weft.chat;

import dev.weft.chat.core.frame.Frame;
import dev.weft.chat.core.group.Haves;

/**
 * Decides when an unwatched chat briefly stops reading. Ten messages read together cost the same as one: one signature
 * check and one transaction. The first message is read immediately, and there is no pause while a response is awaited:
 * to a direct message, or to a request for missed messages or for a piece of a file.
 */
final class IntakePause {
    /** Authors are not sent acknowledgements more often than this, so the pause barely delays their delivery marks. */
    static final long PAUSE_MILLIS = Haves.AUTHOR_REPORT_MILLIS;

    /** An exchange of requests and responses is over after this much silence. */
    static final long EXCHANGE_MILLIS = 1_000;

    private long pausedUntilMillis = Long.MIN_VALUE / 2;
    private long exchangeUntilMillis = Long.MIN_VALUE / 2;

    /** A frame was read or sent. */
    void saw(byte[] frame, long nowMillis) {
        int type = frame.length == 0 ? Frame.Kind.UNKNOWN.type : frame[0];
        if (type == Frame.Kind.LIVE.type) {
            pausedUntilMillis = nowMillis + PAUSE_MILLIS;
        } else if (type != Frame.Kind.HAVE.type && type != Frame.Kind.STORED.type) {
            exchangeUntilMillis = nowMillis + EXCHANGE_MILLIS;
        }
    }

    /** The time left in the current pause. */
    long leftMillis(long nowMillis) {
        return nowMillis < exchangeUntilMillis ? 0 : Math.max(0, pausedUntilMillis - nowMillis);
    }
}
