package dev.weft.chat.core.step;

import dev.weft.controlplane.identity.NodeId;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** The open connections, one per peer. */
public final class Connections {
    private final NavigableMap<Long, Connection> byId = new TreeMap<>();
    private final NavigableMap<NodeId, Connection> byPeer = new TreeMap<>();

    public void add(Connection connection) {
        byId.put(connection.id, connection);
        byPeer.put(connection.peer, connection);
    }

    public Optional<Connection> remove(long id) {
        Connection removed = byId.remove(id);
        if (removed != null) {
            byPeer.remove(removed.peer, removed);
        }
        return Optional.ofNullable(removed);
    }

    public Optional<Connection> get(long id) {
        return Optional.ofNullable(byId.get(id));
    }

    public Optional<Connection> to(NodeId peer) {
        return Optional.ofNullable(byPeer.get(peer));
    }

    public Collection<Connection> all() {
        return byId.values();
    }

    /** A copy, for loops that close some of them. */
    public List<Connection> list() {
        return List.copyOf(byId.values());
    }
}
