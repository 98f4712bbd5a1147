package dev.weft.agent.endpoint;

import dev.weft.controlplane.ledger.event.LedgerLimits;
import dev.weft.controlplane.surroundings.Surroundings;
import dev.weft.controlplane.underlay.Underlay;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Resolves DNS names on threads of their own, and keeps each name's last addresses while its lookups fail. */
public final class NameLookups implements AutoCloseable {
    /** One of each family; further ones would crowd out the endpoints that a member announces. */
    private static final int MAX_PER_FAMILY = 1;

    private static final int MAX_THREADS = 4;

    private static final String CHECK_RECORD = ": check its DNS record, and the DNS server of this machine";
    private static final Logger LOG = LoggerFactory.getLogger(NameLookups.class);

    private final Resolver resolver;
    private final Map<String, Answer> answers = new ConcurrentHashMap<>();
    /** Bounds the queue: a name is in it at most once. */
    private final Set<String> pending = ConcurrentHashMap.newKeySet();

    private final ExecutorService threads = Surroundings.current().pool("dns-names", MAX_THREADS);

    /** Looks a name up; may block. Answers are cached for up to 30 s, which spares the DNS server. */
    public interface Resolver {
        InetAddress[] resolve(String host) throws UnknownHostException;
    }

    /** @param failure why the last lookup gave no address, and the remedy; empty if it did */
    record Answer(List<InetAddress> addresses, String failure) {}

    NameLookups(Resolver resolver) {
        this.resolver = resolver;
    }

    /** Empty until the first lookup has ended. */
    Optional<Answer> answer(String host) {
        return Optional.ofNullable(answers.get(host));
    }

    /** Starts a lookup unless one is under way; the listener is called if the answer is a new one. */
    void ask(String host, Runnable listener) {
        if (pending.size() >= LedgerLimits.MAX_MEMBERS || !pending.add(host)) {
            return;
        }
        threads.execute(() -> {
            try {
                Answer now = lookUp(host, answer(host).map(Answer::addresses).orElse(List.of()));
                if (!now.equals(answers.put(host, now))) {
                    log(host, now);
                    listener.run();
                }
            } finally {
                pending.remove(host);
            }
        });
    }

    void forgetAllBut(Set<String> hosts) {
        answers.keySet().retainAll(hosts);
    }

    private Answer lookUp(String host, List<InetAddress> before) {
        List<InetAddress> usable;
        try {
            usable = Stream.of(resolver.resolve(host))
                    .filter(address -> !address.isLoopbackAddress()
                            && !address.isAnyLocalAddress()
                            && !address.isMulticastAddress())
                    .toList();
        } catch (Underlay.NoNameServerException e) {
            return new Answer(before, "cannot be looked up: " + e.getMessage());
        } catch (UnknownHostException e) {
            return new Answer(before, "does not resolve" + CHECK_RECORD);
        }
        List<InetAddress> chosen = Stream.of(Inet4Address.class, Inet6Address.class)
                .flatMap(family -> usable.stream().filter(family::isInstance).limit(MAX_PER_FAMILY))
                .toList();
        return chosen.isEmpty()
                ? new Answer(before, "resolves to no address of another machine" + CHECK_RECORD)
                : new Answer(chosen, "");
    }

    private static void log(String host, Answer answer) {
        if (answer.failure().isEmpty()) {
            LOG.atInfo()
                    .addKeyValue("host", host)
                    .addKeyValue(
                            "addresses",
                            answer.addresses().stream()
                                    .map(InetAddress::getHostAddress)
                                    .toList())
                    .log("endpoint.resolved");
        } else {
            LOG.atWarn()
                    .addKeyValue("host", host)
                    .addKeyValue("reason", answer.failure())
                    .log("endpoint.unresolved");
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
