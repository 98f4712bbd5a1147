package dev.weft.agent.os.network;

import java.util.List;

/**
 * An interface and its outgoing routes.
 *
 * @param link the interface
 * @param routes its unicast routes
 * @param forwards whether the kernel forwards IPv4 packets that arrive on it
 * @param rules routing rules for packets that arrive on it
 */
public record LinkState(Link link, List<Route> routes, boolean forwards, List<Rule> rules) {
    public LinkState {
        routes = List.copyOf(routes);
        rules = List.copyOf(rules);
    }
}
