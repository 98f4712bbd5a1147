package dev.weft.controlplane.nodeplane.delivery;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.collection.LruMap;
import dev.weft.controlplane.identity.NodeId;
import java.net.InetSocketAddress;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Notes from where a few members are heard, so that a user can be told whether a member is at an address. */
public final class SourceWatch {
    private static final int MAX_MEMBERS = 16;
    private static final int MAX_SOURCES = 16;

    private final LruMap<NodeId, Set<Endpoint>> sources = new LruMap<>(MAX_MEMBERS);

    /** Returns the sources of the member's authenticated datagrams since the last call; the first call has none. */
    public List<Endpoint> take(NodeId member) {
        Set<Endpoint> heard = sources.get(member);
        sources.put(member, new LinkedHashSet<>());
        return heard == null ? List.of() : List.copyOf(heard);
    }

    /** Records an authenticated datagram. */
    public void heardFrom(NodeId member, InetSocketAddress from) {
        Set<Endpoint> heard = sources.get(member);
        if (heard != null && heard.size() < MAX_SOURCES && from.getPort() != 0) {
            heard.add(Endpoint.of(from));
        }
    }
}
