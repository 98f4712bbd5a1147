package dev.weft.agent.dns;

/**
 * When a query is sent to one server, and sent again. Datagrams get lost, and some servers drop those above a rate but
 * answer by TCP, so a server is silent only after three datagrams and a connection.
 */
final class Attempt {
    static final int MAX_DATAGRAMS = 3;

    private static final long NEVER = Long.MAX_VALUE;

    enum Step {
        SEND_DATAGRAM,
        OPEN_STREAM,
        GIVE_UP,
        WAIT
    }

    final Turn turn;
    final long startMillis;
    private long endMillis;
    private long datagramMillis;
    private long streamMillis;
    private int datagrams;
    private boolean usesUdp;
    private boolean usesTcp = true;
    private String failure = "";

    /** @param endMillis may lie beyond the turn's time, which sets the pace */
    Attempt(Turn turn, boolean isTcp, long nowMillis, long endMillis) {
        this.turn = turn;
        this.endMillis = endMillis;
        startMillis = nowMillis;
        usesUdp = !isTcp;
        datagramMillis = isTcp ? NEVER : nowMillis;
        streamMillis = isTcp ? nowMillis : nowMillis + turn.waitMillis() / 2;
    }

    /** The caller has to take the step. */
    Step next(long nowMillis, boolean hasRoomForStream) {
        if (nowMillis >= datagramMillis) {
            datagrams++;
            datagramMillis = datagrams < MAX_DATAGRAMS ? nowMillis + turn.waitMillis() / MAX_DATAGRAMS : NEVER;
            return Step.SEND_DATAGRAM;
        } else if (nowMillis >= streamMillis && hasRoomForStream) {
            streamMillis = NEVER;
            // A delay on this machine is not the server's fault.
            endMillis = Math.max(endMillis, nowMillis + turn.waitMillis() / 2);
            return Step.OPEN_STREAM;
        }
        return nowMillis >= deadlineMillis() || isRejected() ? Step.GIVE_UP : Step.WAIT;
    }

    /** When the next step is due, unless something arrives. */
    long dueMillis(boolean hasRoomForStream) {
        return Math.min(Math.min(datagramMillis, deadlineMillis()), hasRoomForStream ? streamMillis : NEVER);
    }

    /** A server that was never asked, for lack of room for a connection, is not silent. */
    private long deadlineMillis() {
        return datagrams > 0 || streamMillis == NEVER ? endMillis : NEVER;
    }

    void failed(boolean byTcp, String reason) {
        failure = reason;
        if (byTcp) {
            usesTcp = false;
        } else {
            usesUdp = false;
            datagramMillis = NEVER;
            streamMillis = streamMillis == NEVER ? NEVER : startMillis;
        }
    }

    /** Whether each transport has ended with an error, so that there is nothing to wait for. */
    boolean isRejected() {
        return !usesUdp && !usesTcp;
    }

    /** Why there is no answer. */
    String reason() {
        return isRejected() ? failure : "timed out";
    }
}
