package dev.weft.agent.http.event;

/** One listener, as the hub sees it. */
interface EventStream {
    /** Whether it may learn only who is up. */
    boolean isWithoutRight();

    /** Queues bytes to send; returns false if the listener has fallen behind. */
    boolean offer(byte[] bytes);

    /** Ends the stream. */
    void end();

    /** Closes the connection of a listener that stopped reading. */
    void drop();
}
