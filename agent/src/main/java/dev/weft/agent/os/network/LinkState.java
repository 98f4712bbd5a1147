package dev.weft.agent.os.network;

import java.util.List;

/**
 * An interface and its outgoing routes.
 *
 * @param routes its unicast routes
 */
public record LinkState(Link link, List<Route> routes) {
    public LinkState {
        routes = List.copyOf(routes);
    }
}
