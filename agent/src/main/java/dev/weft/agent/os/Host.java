package dev.weft.agent.os;

import dev.weft.controlplane.surroundings.Surroundings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** What the agent and the commands need of Linux beyond Java, as an edge of their {@link Surroundings}. */
public interface Host {

    static Host current() {
        return Surroundings.current().edge(Host.class, LocalHost::new);
    }

    /** The time since this process was started. */
    long ageMillis();

    /** Whether this process runs as root. */
    boolean isRoot();

    Map<String, String> environment();

    /**
     * Runs the task on a thread of its own when the process is told to end.
     *
     * @return takes that back
     */
    Runnable onSignal(String thread, Runnable task);

    /** Ends the process with exit code 0, from such a task. */
    void exitCleanly();

    /** See {@link Abandoned}. */
    void closeAbandoned();

    /** See {@link Echo#roundTrip}. */
    Optional<Duration> ping(InetAddress address);

    /** For the factories of {@link ClientSocket}. */
    ClientSocket connect(InetSocketAddress server, boolean isTcp, boolean isExempt, int interfaceIndex)
            throws IOException;

    SocketWatch newWatch() throws IOException;
}
