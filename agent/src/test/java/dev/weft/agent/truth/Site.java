package dev.weft.agent.truth;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The members node1, node2, … and a coordinator, real or virtual. At first all run and gossip. */
public interface Site extends AutoCloseable {
    int COORDINATOR = 0;

    /** What can be wrong with one machine. */
    enum Fault {
        KILLED,
        STOPPED,
        POWERLESS,
        PAUSED,
        /** A command has its agent start again. It is not for {@link #set}. */
        RESTARTING,
        UNPLUGGED,
        ROUTELESS
    }

    /** The data of an event or the input of a hook, and when it came. */
    record Told(int node, long millis, boolean isHook, String json) {}

    int size();

    /** Since 1970, by the clock of all machines. */
    long millis();

    /** How much later than documented something may happen, because the machines share their processors. */
    long slackMillis();

    void pass(long millis);

    /** Begins or ends a fault. An agent that it had ended is started again. */
    void set(int node, Fault fault, boolean isOn);

    /** Parts these machines from the rest; none heals the split. */
    void split(Set<Integer> side);

    /** Copies the state folder of an agent that does not run. */
    void backUp(int node);

    void restore(int node);

    /** Runs a command that must succeed. */
    void weft(int node, String... arguments);

    /** Ask for it before each request. */
    Path socket(int node);

    /** The fields of {@code POST /v1/plane} that name the coordinator. */
    Map<String, String> coordinator();

    /** Stores a members file, and returns its path on that machine. */
    String storeMembers(int node, String content);

    boolean hasHook(int node);

    boolean pings(int from, int to);

    /** What has come since the last call. */
    List<Told> takeTold();

    @Override
    void close();
}
