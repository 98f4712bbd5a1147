package dev.weft.agent.announcement;

import dev.weft.agent.endpoint.NameLookups;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.invite.NamedEndpoint;
import dev.weft.controlplane.surroundings.Surroundings;
import dev.weft.controlplane.time.Clock;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The DNS name of a successor's predecessor, which it announces as its own once that name has led to it. */
final class InheritedName {
    /** For as long as Java keeps an answer. */
    private static final long LOOKUP_MILLIS = 30_000;

    private final NameLookups.Resolver resolver;
    private Map<String, List<InetAddress>> answer = Map.of();
    private CompletableFuture<Map<String, List<InetAddress>>> lookup = CompletableFuture.completedFuture(answer);
    private long nextMillis = Long.MIN_VALUE;

    InheritedName(NameLookups.Resolver resolver) {
        this.resolver = resolver;
    }

    /** Does not block, so a later call has the answer. */
    Optional<String> in(Snapshot snapshot, List<InetAddress> local) {
        answer = lookup.state() == Future.State.SUCCESS ? lookup.resultNow() : answer;
        List<String> former = snapshot.view().predecessorsOf(snapshot.self()).stream()
                .flatMap(InheritedName::hostOf)
                .distinct()
                .toList();
        List<InetAddress> own = Stream.concat(
                        local.stream(),
                        Stream.concat(snapshot.reach().observed().stream(), snapshot.reach().sightings().stream())
                                .map(Endpoint::address))
                .toList();
        // What was announced holds, as a setting would, while a dynamic name lags behind the address.
        Optional<String> found = Stream.concat(
                        snapshot.view().member(snapshot.self()).stream()
                                .flatMap(InheritedName::hostOf)
                                .filter(former::contains),
                        former.stream()
                                .filter(host -> answer.getOrDefault(host, List.of()).stream()
                                        .anyMatch(own::contains)))
                .findFirst();
        if (found.isEmpty() && !former.isEmpty()) {
            lookUp(former);
        }
        return found;
    }

    private static Stream<String> hostOf(Member member) {
        return NamedEndpoint.wireguardIn(member.services()).stream().map(NamedEndpoint::host);
    }

    private void lookUp(List<String> hosts) {
        long now = Clock.system().monotonicMillis();
        if (lookup.isDone() && now >= nextMillis) {
            nextMillis = now + LOOKUP_MILLIS;
            lookup = CompletableFuture.supplyAsync(
                    () -> hosts.stream().collect(Collectors.toMap(host -> host, this::addresses)),
                    Surroundings.current().threads("inherited-name"));
        }
    }

    private List<InetAddress> addresses(String host) {
        try {
            return List.of(resolver.resolve(host));
        } catch (UnknownHostException e) {
            return List.of();
        }
    }
}
