package dev.weft.agent.os;

import java.io.Closeable;
import java.io.IOException;
import java.util.BitSet;
import java.util.List;

/** Lets one thread wait for many {@link ClientSocket}s, and other threads wake it. */
public interface SocketWatch extends Closeable {
    /** A wait without a limit. */
    int FOREVER = -1;

    /** The positions of the sockets that are ready or have failed. May return early, with none. */
    BitSet await(List<ClientSocket> sockets, int millis) throws IOException;

    /** Ends the current wait, or else the next. */
    void wake();

    /** For the thread that waits. */
    @Override
    void close();
}
