package dev.weft.agent.dns;

import java.net.InetAddress;
import java.util.List;

/**
 * What to do with a query about a name outside {@code .weft}.
 *
 * @param servers the network's servers, which are asked first
 * @param otherwise what happens if there are none, or all are silent
 */
record Handling(List<Server> servers, Action otherwise) {
    enum Action {
        REFUSE,
        ANSWER_FROM_ZONE,
        /** For a name of {@link SpecialUse}. */
        ANSWER_BY_RFC,
        FAIL,
        /** Asks the servers in resolv.conf. */
        ASK_SYSTEM,
        /** Skips a resolver on this machine, which would hand the query back to the agent. */
        ASK_PAST_STUB
    }

    enum Via {
        TUNNEL,
        OWN_NETWORK,
        /** Wherever the routes for any other socket of the agent lead. */
        ANY_ROUTE,
        /** A private address without a route would be a stranger's in every other LAN. */
        NO_ROUTE
    }

    record Server(InetAddress address, Via via) {}

    static Handling of(Action action) {
        return new Handling(List.of(), action);
    }

    boolean isForwarded() {
        return otherwise == Action.FAIL || otherwise == Action.ASK_SYSTEM || otherwise == Action.ASK_PAST_STUB;
    }
}
