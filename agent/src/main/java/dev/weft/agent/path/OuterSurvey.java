package dev.weft.agent.path;

import dev.weft.agent.dht.DhtPing;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.time.Backoff;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** Asks a few nodes of the DHT again and again where they see the two ports, which also keeps the NAT's mappings. */
final class OuterSurvey {

    /** Shorter than the 30 s for which many NATs keep a mapping. */
    static final long REFRESH_MILLIS = 25_000;

    static final long ANSWER_MILLIS = 1_000;
    static final int MAX_NODES = 5;

    /** The last result outlasts this many rounds without one, since datagrams get lost. */
    static final int MAX_MISSED_ROUNDS = 2;

    private final RandomGenerator random;
    private final Backoff retries = new Backoff(ANSWER_MILLIS, REFRESH_MILLIS);
    private final Map<Flow, DhtPing> asked = new HashMap<>();
    private final Map<Flow, Endpoint> reports = new HashMap<>();

    /**
     * No others are asked while these suffice. Linux gives a new flow the outer port of the latest one, so a series of
     * new nodes would hand a displaced port on through the silence of {@link PunchSchedule}.
     */
    private List<Endpoint> reliable = List.of();

    private OuterEndpoints result = OuterEndpoints.UNKNOWN;
    private long dueMillis = Long.MIN_VALUE / 2;
    private int missedRounds;

    OuterSurvey(RandomGenerator random) {
        this.random = random;
    }

    OuterEndpoints result() {
        return result;
    }

    long dueMillis() {
        return dueMillis;
    }

    void received(Flow flow, byte[] datagram) {
        Optional.ofNullable(asked.get(flow))
                .flatMap(ping -> ping.outerEndpoint(datagram))
                .filter(Flow::isOuter)
                .ifPresent(seen -> reports.put(flow, seen));
    }

    /** Begins or ends a round if that is due, and returns what to send. */
    Map<Flow, byte[]> step(List<Endpoint> nodes, long nowMillis) {
        Map<Flow, byte[]> queries = new HashMap<>();
        if (nowMillis < dueMillis) {
            return queries;
        }
        if (!asked.isEmpty()) {
            conclude(nowMillis);
            return queries;
        }
        for (Endpoint node : choose(nodes)) {
            for (Flow.Port port : Flow.Port.values()) {
                asked.put(new Flow(port, node), new DhtPing(random));
            }
        }
        asked.forEach((flow, ping) -> queries.put(flow, ping.query()));
        dueMillis = nowMillis + (asked.isEmpty() ? retries.next() : ANSWER_MILLIS);
        return queries;
    }

    /** An address has one vote, however many nodes it runs. */
    private Collection<Endpoint> choose(List<Endpoint> nodes) {
        Map<InetAddress, Endpoint> chosen = new HashMap<>();
        reliable.forEach(node -> chosen.put(node.address(), node));
        List<Endpoint> others = new ArrayList<>(nodes);
        others.removeIf(node -> !(node.address() instanceof Inet4Address));
        boolean needsMore = missedRounds > 0 || reliable.isEmpty();
        while (needsMore && chosen.size() < MAX_NODES && !others.isEmpty()) {
            Endpoint node = others.remove(random.nextInt(others.size()));
            chosen.putIfAbsent(node.address(), node);
        }
        return chosen.values();
    }

    private void conclude(long nowMillis) {
        OuterEndpoints found = OuterEndpoints.of(reportsOf(Flow.Port.CONTROL), reportsOf(Flow.Port.WIREGUARD));
        if (found.isConclusive()) {
            missedRounds = 0;
            retries.reset();
        }
        if (found.isConclusive() || ++missedRounds > MAX_MISSED_ROUNDS) {
            result = found;
        }
        reliable = reports.keySet().stream()
                .map(Flow::to)
                .distinct()
                .filter(this::agrees)
                .toList();
        asked.clear();
        reports.clear();
        dueMillis = nowMillis + (found.isConclusive() ? REFRESH_MILLIS : retries.next()) - ANSWER_MILLIS;
    }

    private boolean agrees(Endpoint node) {
        return result.isSymmetric()
                || (result.control().equals(Optional.ofNullable(reports.get(new Flow(Flow.Port.CONTROL, node))))
                        && result.wireguard()
                                .equals(Optional.ofNullable(reports.get(new Flow(Flow.Port.WIREGUARD, node)))));
    }

    private List<Endpoint> reportsOf(Flow.Port port) {
        return reports.entrySet().stream()
                .filter(report -> report.getKey().port() == port)
                .map(Map.Entry::getValue)
                .toList();
    }
}
