package dev.weft.agent.hook;

import java.io.IOException;
import java.nio.file.Path;

/** Runs the program as an unprivileged user. */
interface Starter {
    Path program();

    /** Returns when the program has succeeded, and throws otherwise. */
    void start(EventMessage message) throws IOException;
}
