package dev.weft.agent.dht;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.Crypto;
import java.math.BigInteger;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Carries out one request: walks towards the key, and for a put stores the item where the walk ends.
 *
 * <p>Many nodes are silent. One that takes much longer than the others is overdue: the walk goes on without it, with
 * one more query at a time, and still accepts its answer.
 *
 * <p>Liars claim the ids next to the key, for themselves or for nodes that do not exist. An address therefore counts
 * once, and a second walk considers only ids that are bound to their addresses. Not all honest nodes have such an id,
 * so both walks are needed. They share their queries.
 */
final class Lookup {
    static final int NEAREST = 8;
    static final int MAX_QUERIES = 200;
    static final int MAX_WALK_MILLIS = 12_000;
    static final int TIMEOUT_MILLIS = 2_000;

    private static final int NEAREST_BOUND = 4;
    private static final int MIN_PARALLEL = 3;
    private static final int MAX_PARALLEL = 12;
    private static final int MIN_PATIENCE_MILLIS = 400;
    private static final int MAX_CACHED_STARTS = 16;
    private static final int MAX_PORTS_PER_ADDRESS = 3;
    private static final int MAX_BOOTSTRAP_TRIES = 2;

    /** What lookups share. {@code out} takes the datagrams to send. */
    record Context(
            Crypto crypto,
            RandomGenerator random,
            GoodNodes good,
            Predicate<Endpoint> destinations,
            BiConsumer<Endpoint, byte[]> out) {}

    private enum Phase {
        WALKING,
        STORING,
        DONE
    }

    private record Candidate(Endpoint endpoint, BigInteger distance, boolean isBound) {}

    private record Query(String method, int transaction, long sentMillis) {}

    private final Context context;
    private final DhtRequest request;
    private final List<Endpoint> bootstrap;
    private final DhtId target;
    private final DhtId self;
    private final long startMillis;

    // MAX_QUERIES limits these collections, because each query admits one reply of at most Krpc.MAX_NODES nodes.
    private final Map<Endpoint, Candidate> candidates = new LinkedHashMap<>();
    private final Set<Endpoint> asked = new HashSet<>();
    private final Map<Endpoint, Query> pending = new HashMap<>();
    private final Set<InetAddress> answered = new HashSet<>();
    private final Map<Endpoint, String> tokens = new HashMap<>();
    private final List<Long> roundTripsMillis = new ArrayList<>();

    private Phase phase = Phase.WALKING;
    private int bootstrapTries;
    private int stored;
    private @Nullable DhtItem newest;

    Lookup(Context context, DhtRequest request, List<Endpoint> bootstrap, long nowMillis) {
        this.context = context;
        this.request = request;
        this.bootstrap = bootstrap;
        this.target = DhtId.of(request.key());
        // A lasting id would let nodes follow the machine from one network to the next.
        this.self = DhtId.random(context.random());
        this.startMillis = nowMillis;
        List<DhtNode> cached = context.good().all().stream()
                .sorted(Comparator.comparing(node -> node.id().distanceTo(target)))
                .toList();
        cached.stream().limit(MAX_CACHED_STARTS).forEach(this::consider);
        cached.stream().filter(node -> candidate(node).isBound()).limit(NEAREST).forEach(this::consider);
    }

    boolean isDone() {
        return phase == Phase.DONE;
    }

    DhtResult result() {
        return new DhtResult(Optional.ofNullable(newest), answered.size(), stored);
    }

    /** Ignores a reply unless it answers a query of this lookup. Call {@link #advance} afterwards. */
    void receive(Endpoint from, Krpc.Reply reply, long nowMillis) {
        Query query = pending.get(from);
        if (query == null || query.transaction() != reply.transaction()) {
            return;
        }
        pending.remove(from);
        DhtId id = reply.id();
        if (id == null) {
            return;
        }
        roundTripsMillis.add(nowMillis - query.sentMillis());
        Collections.sort(roundTripsMillis);
        DhtNode sender = new DhtNode(id, from);
        if (query.method().equals("put")) {
            stored++;
        } else if (query.method().equals("find_node")) {
            consider(sender);
            follow(reply);
        } else if (answered.add(from.address())) {
            accept(sender, reply);
            follow(reply);
        }
    }

    private void accept(DhtNode sender, Krpc.Reply reply) {
        DhtItem item = reply.item();
        if (item != null && (newest == null || item.sequence() > newest.sequence())) {
            if (!item.isSignedBy(request.key(), context.crypto())) {
                context.good().remove(sender.endpoint());
                return;
            }
            newest = item;
        }
        String token = reply.token();
        if (token != null) {
            tokens.put(sender.endpoint(), token);
            Candidate actual = candidate(sender);
            // A node that has another id than it was known by may be picking one for each key.
            if (actual.equals(candidates.put(sender.endpoint(), actual))) {
                context.good().add(sender, reply.seenAs());
            } else {
                context.good().remove(sender.endpoint());
            }
        }
    }

    private void follow(Krpc.Reply reply) {
        Set<InetAddress> named = new HashSet<>();
        for (DhtNode node : reply.nodes()) {
            if (named.add(node.endpoint().address())) {
                consider(node);
            }
        }
    }

    private void consider(DhtNode node) {
        if (!asked.contains(node.endpoint()) && context.destinations().test(node.endpoint())) {
            // The nearer claim wins, or a liar could hide a node by giving it a distant id.
            candidates.merge(
                    node.endpoint(),
                    candidate(node),
                    (first, second) -> first.distance().compareTo(second.distance()) <= 0 ? first : second);
        }
    }

    private Candidate candidate(DhtNode node) {
        return new Candidate(
                node.endpoint(),
                node.id().distanceTo(target),
                node.id().isBoundTo(node.endpoint().address()));
    }

    /** Sends what is due, and returns the time of the next call unless a reply comes first. */
    long advance(long nowMillis) {
        if (phase == Phase.WALKING && (nowMillis - startMillis >= MAX_WALK_MILLIS || !walk(nowMillis))) {
            endWalk(nowMillis);
        }
        if (phase == Phase.STORING && !awaitsAny(stored > 0 ? patienceMillis() : TIMEOUT_MILLIS, nowMillis)) {
            phase = Phase.DONE;
        }
        return pending.values().stream()
                .flatMap(query -> Stream.of(query.sentMillis() + patienceMillis(), query.sentMillis() + TIMEOUT_MILLIS))
                .filter(time -> time > nowMillis)
                .reduce(phase == Phase.WALKING ? startMillis + MAX_WALK_MILLIS : Long.MAX_VALUE, Math::min);
    }

    /** Returns whether an answer is still worth waiting for. */
    private boolean walk(long nowMillis) {
        if (bootstrapTries < MAX_BOOTSTRAP_TRIES
                && roundTripsMillis.isEmpty()
                && !awaitsAny(TIMEOUT_MILLIS, nowMillis)) {
            bootstrapTries++;
            // Bootstrap nodes need not know BEP 44.
            bootstrap.forEach(node -> send(node, "find_node", Map.of("target", target.toBytes()), nowMillis));
        }
        boolean awaitsBound = ask(nearest(Candidate::isBound, NEAREST_BOUND), MAX_QUERIES, nowMillis);
        // Invented nodes must not use up the other walk's queries.
        boolean awaitsOthers = ask(nearest(candidate -> true, NEAREST), MAX_QUERIES * 2 / 3, nowMillis);
        return awaitsBound
                || awaitsOthers
                || bootstrap.stream().anyMatch(node -> awaits(node, nowMillis))
                || (tokens.size() < NEAREST && awaitsAny(TIMEOUT_MILLIS, nowMillis));
    }

    /** The candidates by distance, up to the point where {@code count} of them have offered to store. */
    private List<Endpoint> nearest(Predicate<Candidate> filter, int count) {
        List<Endpoint> sorted = candidates.values().stream()
                .filter(filter)
                .sorted(Comparator.comparing(Candidate::distance))
                .map(Candidate::endpoint)
                .toList();
        return sorted.stream()
                .filter(tokens::containsKey)
                .skip(count - 1L)
                .findFirst()
                .map(last -> sorted.subList(0, sorted.indexOf(last) + 1))
                .orElse(sorted);
    }

    private boolean ask(List<Endpoint> nodes, int maxQueries, long nowMillis) {
        long awaited = nodes.stream().filter(node -> awaits(node, nowMillis)).count();
        long overdue = nodes.stream().filter(pending::containsKey).count() - awaited;
        for (Endpoint node : nodes) {
            if (awaited < Math.min(MIN_PARALLEL + overdue, MAX_PARALLEL) && asked.size() < maxQueries && mayAsk(node)) {
                asked.add(node);
                send(node, "get", Map.of("target", target.toBytes()), nowMillis);
                awaited++;
            }
        }
        return awaited > 0;
    }

    private boolean mayAsk(Endpoint node) {
        return !asked.contains(node)
                && !pending.containsKey(node)
                && !answered.contains(node.address())
                && asked.stream()
                                .filter(other -> other.address().equals(node.address()))
                                .count()
                        < MAX_PORTS_PER_ADDRESS;
    }

    private void endWalk(long nowMillis) {
        // If nobody answers, the fault is more likely this machine's than the nodes'.
        if (!answered.isEmpty()) {
            asked.stream()
                    .filter(node -> !tokens.containsKey(node) && !awaits(node, nowMillis))
                    .forEach(context.good()::remove);
        }
        pending.clear();
        phase = Phase.STORING;
        DhtItem item = request.item();
        if (item != null) {
            Set<Endpoint> holders = new HashSet<>(nearest(candidate -> true, NEAREST));
            holders.addAll(nearest(Candidate::isBound, NEAREST_BOUND));
            tokens.forEach((node, token) -> {
                if (holders.contains(node)) {
                    Map<String, Object> arguments = new HashMap<>(item.fields());
                    arguments.put("token", token);
                    // BEP 44 does not ask for it, but pkarr's nodes ignore a put that has none.
                    arguments.put("target", target.toBytes());
                    send(node, "put", arguments, nowMillis);
                }
            });
        }
    }

    private void send(Endpoint node, String method, Map<String, Object> arguments, long nowMillis) {
        int transaction = context.random().nextInt();
        pending.put(node, new Query(method, transaction, nowMillis));
        context.out().accept(node, Krpc.query(transaction, self, method, arguments));
    }

    private boolean awaits(Endpoint node, long nowMillis) {
        Query query = pending.get(node);
        return query != null && nowMillis - query.sentMillis() < patienceMillis();
    }

    private boolean awaitsAny(long limitMillis, long nowMillis) {
        return pending.values().stream().anyMatch(query -> nowMillis - query.sentMillis() < limitMillis);
    }

    /** Follows the median round trip, so that a slow uplink does not make every node overdue. */
    private long patienceMillis() {
        long median = roundTripsMillis.isEmpty() ? 0 : roundTripsMillis.get(roundTripsMillis.size() / 2);
        return Math.min(TIMEOUT_MILLIS, Math.max(MIN_PATIENCE_MILLIS, 2 * median));
    }
}
