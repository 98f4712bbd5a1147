package dev.weft.agent.access;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Machines as their users have them, in one process or with packets. A machine has a label, exists from its first
 * mention, and is never reinstalled. A device is a machine or a guest.
 */
public interface Machines extends AutoCloseable {
    /** Every machine answers on these, by TCP. */
    List<Integer> PORTS = List.of(7_001, 7_002);

    /** The network that {@link #ROUTER} and {@link #SERVER} share. They are never cut off from each other. */
    String LAN = "192.168.1.0/24";

    String ROUTER = "router";
    String SERVER = "server";

    /** The answer of {@link #lookUp} for a query that goes to the resolver of the machine's own network. */
    String PUBLIC_RESOLVER = "public";

    /** What a command did. */
    record Printed(int exitCode, String out, String err) {
        public boolean succeeded() {
            return exitCode == 0;
        }

        public String all() {
            return err + out;
        }
    }

    /** @param atLan whether it is addressed in the {@link #LAN}, through the router, and not at its mesh address */
    record Port(String machine, int number, boolean atLan) {}

    /** Runs {@code weft} without a terminal. */
    Printed weft(String machine, String input, List<String> arguments);

    /** The same, but the agent is killed once it has signed something, and is not started again. */
    Printed killed(String machine, List<String> arguments);

    /** Sends the requests of a command from a device, in an admin's session of the owner's console. */
    Printed inConsole(String device, String id, String owner, List<String> arguments);

    /** A folder that the commands of all machines can read and write. */
    Path files();

    Path socket(String machine);

    /** Starts the agent under this name. */
    void start(String machine, String name);

    void stop(String machine);

    /** False also after the agent has ended by itself. */
    boolean runs(String machine);

    /** The digest of its ledger, as {@code weft status} shows it. */
    String ledger(String machine);

    /** Copies the state of a stopped agent. */
    void backUp(String machine);

    /** Gives a stopped agent the state of its last backup. */
    void restore(String machine);

    /** Lets a guest's device use this file. */
    void connect(String guest, Path configuration);

    /** Cuts each of these groups off from the other groups and from the rest; none heals the network. */
    void partition(List<Set<String>> groups);

    Instant now();

    void pass(Duration time);

    /** Returns when the agents have told each other what they can, and have applied it. */
    void settle();

    /** Those of the ports that accept the device's connections. */
    Set<Port> reachable(String device, Collection<Port> ports);

    /**
     * What comes of a query to the machine's agent: the address in its own answer, that of the server which it asks, or
     * {@link #PUBLIC_RESOLVER}. Empty if nobody answers for the name.
     */
    Optional<String> lookUp(String device, String machine, String name);

    @Override
    void close();
}
