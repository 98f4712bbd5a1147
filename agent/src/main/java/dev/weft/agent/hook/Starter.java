package dev.weft.agent.hook;

import java.io.IOException;

/** Runs the program as an unprivileged user. */
interface Starter {
    /** Returns when the program has succeeded, and throws otherwise. */
    void start(EventMessage message) throws IOException;
}
