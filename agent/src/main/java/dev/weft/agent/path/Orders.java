package dev.weft.agent.path;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.PublicKey32;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.slf4j.event.Level;

/**
 * What to do once, in this order, after the kernel has the tables and the peers that the {@link PathCore} wants.
 *
 * @param datagrams to send from the agent's two ports
 * @param points peers to point at an endpoint; their sessions go on
 * @param restarts peers to remove and add at an endpoint, which alone makes WireGuard repeat a handshake within 5 s
 * @param knocks peers to point at each endpoint for as long as it takes to send one packet
 * @param nudges peers to send a packet to
 */
public record Orders(
        Map<Flow, byte[]> datagrams,
        Map<PublicKey32, Endpoint> points,
        Map<PublicKey32, Endpoint> restarts,
        Map<PublicKey32, List<Endpoint>> knocks,
        Set<PublicKey32> nudges,
        List<Note> notes) {
    /** A line for the log; the fields are keys and values in turn. */
    public record Note(Level level, String event, List<Object> fields) {}

    public Orders() {
        this(
                new LinkedHashMap<>(),
                new TreeMap<>(),
                new TreeMap<>(),
                new TreeMap<>(),
                new TreeSet<>(),
                new ArrayList<>());
    }

    void note(Level level, String event, Object... fields) {
        notes.add(new Note(level, event, List.of(fields)));
    }

    public boolean changesPeers() {
        return !points.isEmpty() || !restarts.isEmpty() || !knocks.isEmpty();
    }
}
