package dev.weft.chat;

import dev.weft.chat.core.frame.Frame;
import dev.weft.chat.core.group.Haves;

/**
 * When a chat that nobody watches stops reading for a moment. Ten messages that are read together cost one signature
 * check and one transaction, as one does. The first message is taken at once, and so is everything while somebody waits
 * for an answer: to a direct message, to a request for missed messages, or for a piece of a file.
 */
final class IntakePause {
    /** Authors do not hear more often what has arrived, so their marks come hardly later. */
    static final long PAUSE_MILLIS = Haves.TELL_AUTHOR_MILLIS;

    /** An exchange of requests and answers is over when it has been silent for this long. */
    static final long EXCHANGE_MILLIS = 1_000;

    private long pausedUntilMillis = Long.MIN_VALUE / 2;
    private long exchangeUntilMillis = Long.MIN_VALUE / 2;

    /** A frame was read or sent. */
    void saw(byte[] frame, long nowMillis) {
        int type = frame.length == 0 ? Frame.Kind.UNKNOWN.type : frame[0];
        if (type == Frame.Kind.LIVE.type) {
            pausedUntilMillis = nowMillis + PAUSE_MILLIS;
        } else if (type != Frame.Kind.HAVE.type) {
            exchangeUntilMillis = nowMillis + EXCHANGE_MILLIS;
        }
    }

    /** How much longer nothing needs to be read. */
    long leftMillis(long nowMillis) {
        return nowMillis < exchangeUntilMillis ? 0 : Math.max(0, pausedUntilMillis - nowMillis);
    }
}
