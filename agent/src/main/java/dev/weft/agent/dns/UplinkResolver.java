package dev.weft.agent.dns;

import dev.weft.controlplane.time.Clock;
import dev.weft.controlplane.underlay.Underlay;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Looks names up without the system's resolver, whose questions go to the exit. That one comes last, for the names that
 * only it knows: asked first, it would wait for a dead exit, or answer from a cache with the exit's old address.
 */
final class UplinkResolver {
    /** As long as the JVM keeps an answer. Names of silent members are asked for every few seconds. */
    static final int MAX_CACHE_SECONDS = 30;

    private static final int MAX_CACHED_NAMES = 1_024;

    private final ResolverFiles files;
    private final Predicate<InetAddress> isOutside;
    private final Function<List<InetAddress>, AddressQuery.Servers> connect;
    private final SystemResolver system;
    private final Clock clock;
    private final Map<String, Cached> cache = new ConcurrentHashMap<>();

    /** The operating system's resolver. */
    interface SystemResolver {
        InetAddress[] resolve(String host) throws UnknownHostException;
    }

    private record Cached(List<InetAddress> addresses, long untilMillis) {}

    /** @param isOutside whether an address lies beyond this machine and the mesh */
    UplinkResolver(
            ResolverFiles files,
            Predicate<InetAddress> isOutside,
            Function<List<InetAddress>, AddressQuery.Servers> connect,
            SystemResolver system,
            Clock clock) {
        this.files = files;
        this.isOutside = isOutside;
        this.connect = connect;
        this.system = system;
        this.clock = clock;
    }

    List<InetAddress> resolve(String host) throws UnknownHostException {
        // A URL has its IPv6 address in brackets.
        String bare = host.replaceFirst("^\\[(.*)]$", "$1");
        List<InetAddress> known = ResolverFiles.address(bare).map(List::of).orElseGet(() -> files.hostsEntries(host));
        if (!known.isEmpty()) {
            return known;
        }
        long now = clock.monotonicMillis();
        cache.values().removeIf(cached -> cached.untilMillis() <= now);
        Cached cached = cache.get(host);
        if (cached != null) {
            return cached.addresses();
        }
        List<InetAddress> servers = files.uplinkServers(isOutside);
        Optional<AddressQuery.Answer> answer = AddressQuery.ask(host, connect.apply(servers));
        if (answer.isPresent() && !answer.get().addresses().isEmpty()) {
            remember(host, answer.get(), now);
            return answer.get().addresses();
        }
        try {
            return List.of(system.resolve(host));
        } catch (UnknownHostException e) {
            throw answer.isPresent() ? e : new Underlay.NoNameServerException(silenceOf(servers));
        }
    }

    private void remember(String host, AddressQuery.Answer answer, long nowMillis) {
        if (cache.size() < MAX_CACHED_NAMES) {
            long millis = TimeUnit.SECONDS.toMillis(Math.min(answer.ttlSeconds(), MAX_CACHE_SECONDS));
            cache.put(host, new Cached(answer.addresses(), nowMillis + millis));
        }
    }

    private static String silenceOf(List<InetAddress> servers) {
        String cause = servers.isEmpty()
                ? "this machine knows no name server beside its exit"
                : "no name server beside the exit gives an answer (asked: "
                        + servers.stream().map(InetAddress::getHostAddress).collect(Collectors.joining(", ")) + ")";
        return cause + "; check this machine's own connection, or put the name into /etc/hosts";
    }
}
