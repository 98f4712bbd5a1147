package dev.weft.agent.rendezvous;

import dev.weft.agent.path.Candidates;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** All of this machine's exchanges. It is given the partners and the time, and returns the requests that are due. */
final class Schedule {
    /** The agents meet first, and WireGuard needs the endpoints a little longer. */
    static final long LINGER_MILLIS = 120_000;

    private static final int MAX_LINGERING = 128;
    /** Each has up to three requests. More would delay a join behind the lookups for absent members. */
    static final int MAX_EXCHANGES_AT_ONCE = 4;

    private final RandomGenerator random;
    private final Map<Partner, Exchange> exchanges = new LinkedHashMap<>();
    private final Map<EndpointRecord, Long> lingering = new LinkedHashMap<>();
    private @Nullable EndpointRecord own;
    private boolean isOwnComplete;

    Schedule(RandomGenerator random) {
        this.random = random;
    }

    /** Sets whom to look for. A partner without a mailbox is left out. */
    void want(List<Partner> partners, Function<Partner, Optional<Mailbox>> mailboxes, long nowMillis) {
        lingering.values().removeIf(until -> nowMillis >= until);
        exchanges.forEach((partner, exchange) -> {
            if (!partners.contains(partner) && lingering.size() < MAX_LINGERING) {
                exchange.found().forEach(found -> lingering.put(found.record(), nowMillis + LINGER_MILLIS));
            }
        });
        exchanges.keySet().retainAll(partners);
        for (Partner partner : partners) {
            if (!exchanges.containsKey(partner)) {
                mailboxes
                        .apply(partner)
                        .ifPresent(box -> exchanges.put(partner, new Exchange(partner, box, nowMillis)));
            }
        }
    }

    /** @param isComplete false while the outer endpoints are still being asked for */
    void setOwn(EndpointRecord record, boolean isComplete, long nowMillis) {
        if (!record.equals(own) || isComplete != isOwnComplete) {
            exchanges.values().forEach(exchange -> exchange.moved(nowMillis));
        }
        own = record;
        isOwnComplete = isComplete;
    }

    boolean isSearching(long nowMillis) {
        return exchanges.values().stream().anyMatch(exchange -> exchange.hasBegun(nowMillis));
    }

    OptionalLong dueMillis() {
        return exchanges.values().stream().mapToLong(Exchange::dueMillis).min();
    }

    List<Exchange.Task> begin(long nowMillis, long epochSeconds) {
        List<Exchange.Task> tasks = new ArrayList<>();
        exchanges.values().stream()
                .filter(exchange -> exchange.dueMillis() <= nowMillis)
                .sorted(Comparator.comparingLong(Exchange::dueMillis))
                .limit(MAX_EXCHANGES_AT_ONCE)
                .toList()
                .forEach(exchange ->
                        tasks.addAll(exchange.begin(isOwnComplete ? own : null, nowMillis, epochSeconds, random)));
        return tasks;
    }

    /** The records of those who are still being looked for. */
    Stream<EndpointRecord> found() {
        return exchanges.values().stream()
                .flatMap(exchange -> exchange.found().stream())
                .map(Exchange.Found::record);
    }

    /** A member's own word prevails over that of a token's holder, who may claim to be anybody. */
    Map<NodeId, Candidates> candidates(Set<NodeId> silent, long nowMillis) {
        Map<NodeId, Candidates> all = new HashMap<>();
        lingering
                .keySet()
                .forEach(record -> all.put(record.node(), new Candidates(record.control(), record.wireguard(), false)));
        exchanges.entrySet().stream()
                .sorted(Comparator.comparing(each -> each.getKey() instanceof Partner.Silent))
                .flatMap(each -> each.getValue().found().stream())
                .forEachOrdered(found -> {
                    EndpointRecord record = found.record();
                    boolean isNew = nowMillis < found.urgentUntilMillis();
                    boolean isSilent = silent.contains(record.node());
                    if (isNew || isSilent) {
                        all.put(record.node(), new Candidates(record.control(), record.wireguard(), isNew && isSilent));
                    }
                });
        return all;
    }

    List<RendezvousControl.SearchJson> describe(Function<Partner, String> labels, long nowMillis) {
        return exchanges.entrySet().stream()
                .map(each -> new RendezvousControl.SearchJson(
                        labels.apply(each.getKey()),
                        each.getValue().hasPublished(own),
                        each.getValue().found().stream()
                                .flatMap(found ->
                                        found.record().control().stream().limit(1))
                                .reduce((older, newer) -> newer)
                                .map(Endpoint::toString)
                                .orElse(null),
                        Math.max(0, each.getValue().dueMillis() - nowMillis) / 1_000))
                .toList();
    }
}
