package dev.weft.controlplane;

import dev.weft.controlplane.identity.NodeId;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A member's own report on how it reaches the others.
 *
 * @param usual the tunnel state for all members that are in neither map
 * @param others members with a different tunnel state, except those in {@code relays}
 * @param relays the relay for each relayed member
 */
public record TunnelReport(State usual, SortedMap<NodeId, State> others, SortedMap<NodeId, NodeId> relays) {
    /** The reported state of one tunnel. */
    public enum State {
        UP("up"),
        DOWN("down"),
        /** Another member carries the traffic. */
        RELAYED("relayed"),
        UNKNOWN("unknown");

        private final String word;

        State(String word) {
            this.word = word;
        }

        /** The name used in human- and machine-readable output. */
        public String word() {
            return word;
        }
    }

    public TunnelReport {
        others = Collections.unmodifiableSortedMap(new TreeMap<>(others));
        relays = Collections.unmodifiableSortedMap(new TreeMap<>(relays));
    }
}
