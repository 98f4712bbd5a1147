package dev.weft.agent.testing;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Real state written by version 0.1. {@code weft} is {@code /var/lib/weft} of node1 in a three-node lab after its agent
 * was killed, and includes a second network named lab. {@code weft-chat} is the state of that node's chat.
 */
public final class StateOfVersion01 {
    /** The number of entries in the unnamed network. */
    public static final int ENTRIES = 10;

    public static final String NETWORK_OF_INSTANCE_LAB = "orbkentwdn56wbaciidxqi2mly";

    /** Name and first mesh address of each member. */
    public static final List<String> MEMBERS =
            List.of("node1 10.86.30.120", "node2 10.86.236.214", "node3 10.86.108.117");

    private StateOfVersion01() {}

    /** Copies one of the folders and restores its original permissions. */
    public static void copy(String name, Path target) throws IOException {
        StoredStates.copy("0.1", name, target);
    }
}
