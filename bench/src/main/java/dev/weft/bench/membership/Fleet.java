package dev.weft.bench.membership;

import java.util.List;
import java.util.Map;

/** The nodes of one system under test. They are named {@code n0}, {@code n1}, …, and join through {@code n0}. */
interface Fleet extends AutoCloseable {
    Journal journal();

    /** The processes that host a single node. */
    Children children();

    /** Loads as much as possible before the nodes start to communicate. */
    void prepare() throws InterruptedException;

    /** Starts all nodes at once, each knowing only the address of {@code n0}; returns the start time. */
    long startAll();

    /** The names of the running nodes. */
    List<String> running();

    /** If all nodes share a process, moves a few into their own processes. Only those may be killed. */
    default void moveToOwnProcesses() throws InterruptedException {}

    /** The nodes that run in their own process. */
    default List<String> alone() {
        return running();
    }

    /** The number of nodes that share a process. */
    default int shared() {
        return 0;
    }

    /** Sends SIGKILL and returns the time of the signal. */
    default long kill(String name) throws InterruptedException {
        return children().kill(name);
    }

    /** The node's IPv4 address. */
    String addressOf(String name);

    /** Restarts a killed node and returns the start time. */
    long restart(String name) throws InterruptedException;

    /** Tells a node to leave and returns the time of the command. */
    long leave(String name) throws InterruptedException;

    /** Replaces a node that has left with a new one, and returns the new name. */
    String replace(String name) throws InterruptedException;

    /** All PIDs by node name. A shared process is listed under a separate name. */
    Map<String, Long> pids();

    /** The nodes' own counters, summed over all running nodes; empty if they keep none. */
    Map<String, Long> counters() throws InterruptedException;

    @Override
    void close();
}
