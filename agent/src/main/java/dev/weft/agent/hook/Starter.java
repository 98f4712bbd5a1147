package dev.weft.agent.hook;

import java.io.IOException;

/** Runs the program as an unprivileged user. */
interface Starter {
    /** Whether the previous run has finished. */
    boolean isFree();

    /** Returns when the program has exited, or has been handed to another process to start. */
    void start(EventMessage message) throws IOException;
}
