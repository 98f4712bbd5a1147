package dev.weft.agent.dns;

import dev.weft.agent.dns.Handling.Server;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.naming.DnsServers;
import dev.weft.controlplane.routing.Ranges;
import dev.weft.controlplane.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Remembers which of the network's servers answer, and says in which order to ask them. */
final class Failover {
    /** For all servers together; a fall-back must still fit into the 5 s after which clients give up. */
    static final int MAX_WAIT_MILLIS = 3_000;

    /**
     * For a silent server, before falling back. It is never skipped: one slow name makes a server look dead, and must
     * not switch its blocking off.
     */
    static final int SHORT_WAIT_MILLIS = 400;

    /** How often a silent server gets its place and its full time for one query. */
    static final long RETRY_MILLIS = 30_000;

    /** A server that nobody has asked for this long may well be back. */
    static final long FORGET_MILLIS = 300_000;

    /** Some filters block a name by refusing, but hardly so many in a row. */
    static final int MAX_REFUSALS_IN_A_ROW = 50;

    /** @param refusals how many of the latest responses were refusals */
    private record Response(long millis, int refusals) {}

    private record Failure(long triedMillis, String reason) {}

    // Bounded by the servers that the facts have named within FORGET_MILLIS.
    private final Map<Server, Failure> failures = new ConcurrentHashMap<>();
    private final Map<Server, Response> responses = new ConcurrentHashMap<>();
    private final Map<Server, Long> refusingMillis = new ConcurrentHashMap<>();

    private final Clock clock;

    Failover(Clock clock) {
        this.clock = clock;
    }

    void answered(Server server, boolean isRefusal) {
        long now = clock.monotonicMillis();
        failures.remove(server);
        Response last = responses.get(server);
        int refusals = isRefusal ? Math.min(MAX_REFUSALS_IN_A_ROW, last == null ? 1 : last.refusals() + 1) : 0;
        responses.put(server, new Response(now, refusals));
        if (refusals == MAX_REFUSALS_IN_A_ROW) {
            refusingMillis.put(server, now);
        }
    }

    boolean hasAnsweredSince(Server server, long millis) {
        Response last = responses.get(server);
        return last != null && last.millis() > millis;
    }

    void silent(Server server, String reason) {
        failures.merge(
                server,
                new Failure(clock.monotonicMillis(), reason),
                (first, next) -> new Failure(first.triedMillis(), reason));
    }

    List<Turn> turns(Handling handling, int meshIndex) {
        List<Server> servers = handling.servers().stream()
                .filter(server -> server.via() != Handling.Via.NO_ROUTE)
                .toList();
        List<Turn> turns = new ArrayList<>();
        List<Turn> late = new ArrayList<>();
        long now = clock.monotonicMillis();
        for (Server server : servers) {
            int waitMillis = Math.min(Turn.WAIT_MILLIS, MAX_WAIT_MILLIS / servers.size());
            Failure failure = failures.get(server);
            if (failure == null
                    || (now - failure.triedMillis() >= RETRY_MILLIS
                            && failures.replace(server, failure, new Failure(now, failure.reason())))) {
                turns.add(new Turn(server, DnsServers.PORT, meshIndex, waitMillis));
            } else {
                int lateMillis = handling.otherwise() == Handling.Action.FAIL ? waitMillis : SHORT_WAIT_MILLIS;
                late.add(new Turn(server, DnsServers.PORT, meshIndex, lateMillis));
            }
        }
        turns.addAll(late);
        return turns;
    }

    /** Which servers have lately refused everything; empty if none. A limit ends within a minute, unseen by anybody. */
    String refusals(ServerChoice choice) {
        refusingMillis.values().removeIf(millis -> clock.monotonicMillis() - millis >= FORGET_MILLIS);
        return choice.factsInUse().stream()
                .flatMap(fact -> choice.servers(fact).stream())
                .distinct()
                .filter(refusingMillis::containsKey)
                .map(server -> "the DNS server " + Ranges.text(IpPrefix.host(server.address())) + " has refused "
                        + MAX_REFUSALS_IN_A_ROW + " or more queries in a row within the last "
                        + Duration.ofMillis(FORGET_MILLIS).toMinutes() + " minutes")
                .collect(Collectors.joining("; "));
    }

    /** Whether a server was asked in vain, which differs from having no route or no server. */
    boolean hasSilent() {
        return !failures.isEmpty();
    }

    /** Which of the servers in use do not answer; empty if all do. Forgets old failures. */
    String review(ServerChoice choice) {
        failures.values().removeIf(failure -> clock.monotonicMillis() - failure.triedMillis() >= FORGET_MILLIS);
        responses.values().removeIf(response -> clock.monotonicMillis() - response.millis() >= FORGET_MILLIS);
        List<String> problems = new ArrayList<>();
        for (DnsServers fact : choice.factsInUse()) {
            String domain = fact.domain().isRoot() ? "all names" : fact.domain().text();
            List<Server> servers = choice.servers(fact);
            if (fact.isWithheld()) {
                problems.add("the servers for " + domain + " are on hold until an owner decides: 'weft dns' says how");
            } else if (servers.isEmpty()) {
                problems.add("every DNS server for " + domain + " has left the network or was revoked");
            }
            for (Server server : servers) {
                String which = "the DNS server " + Ranges.text(IpPrefix.host(server.address())) + " for " + domain;
                Failure failure = failures.get(server);
                if (server.via() == Handling.Via.NO_ROUTE) {
                    problems.add("no approved route leads to " + which);
                } else if (failure != null) {
                    problems.add(which + " did not answer the last query (" + failure.reason() + ")");
                }
            }
        }
        return String.join("; ", problems);
    }
}
