package dev.weft.agent.endpoint;

import dev.weft.agent.finding.Health;
import dev.weft.agent.nat.NatTraversal;
import dev.weft.agent.tcp.TcpEndpoints;
import dev.weft.agent.tcp.TcpTransport;
import dev.weft.controlplane.DataPath;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.invite.Contact;
import dev.weft.controlplane.nodeplane.reach.Nat64;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Knows endpoints that are not in the ledger: those in the tokens that this machine was given, those of its connection
 * over TCP, and the candidates of each {@link EndpointSource}.
 */
public final class EndpointHints implements AutoCloseable {
    /** How soon a running agent notices a silent member, or a token that {@code weft join} has stored. */
    static final int REFRESH_SECONDS = 5;

    private static final int URGENT_SECONDS = 1;
    private static final Logger LOG = LoggerFactory.getLogger(EndpointHints.class);

    private final Supplier<List<Contact>> stored;
    private final Receiver controlPlane;
    private final List<EndpointSource> sources = new ArrayList<>();
    private BiConsumer<NodeId, List<Endpoint>> caller = (member, endpoints) -> {};
    private @Nullable TcpTransport tcp;
    private @Nullable ManualSource manual;
    private @Nullable NatTraversal nat;
    private @Nullable Nat64Discovery nat64;
    private final ScheduledExecutorService worker = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread thread = new Thread(task, "endpoints");
        thread.setDaemon(true);
        return thread;
    });
    private volatile Known known = new Known(List.of(), Map.of(), Optional.empty(), Optional.empty());
    private volatile Runnable refresh = () -> {};
    /** Bounds the worker's queue. */
    private final AtomicBoolean isRefreshQueued = new AtomicBoolean();

    private boolean isCalling;

    /** Receives additional endpoints for the members' agents. */
    public interface Receiver {
        CompletableFuture<?> setContacts(List<Contact> stored, Map<NodeId, List<Endpoint>> resolved);
    }

    /** The contacts from tokens, the sources' candidates, the endpoints over TCP, and the network's NAT64. */
    private record Known(
            List<Contact> contacts,
            Map<NodeId, Candidates> found,
            Optional<TcpEndpoints> overTcp,
            Optional<Nat64> translator) {
        Map<NodeId, List<Endpoint>> allControl() {
            Map<NodeId, List<Endpoint>> all = new TreeMap<>();
            found.forEach((member, candidates) -> all.put(member, candidates.control()));
            overTcp.ifPresent(ends -> all.merge(
                    ends.member(),
                    List.of(ends.control()),
                    (named, first) ->
                            Stream.concat(first.stream(), named.stream()).toList()));
            return all;
        }
    }

    /** @param stored reads the contacts from the state folder */
    public EndpointHints(
            Supplier<List<Contact>> stored, Receiver controlPlane, NameLookups.Resolver resolver, Health health) {
        this.stored = stored;
        this.controlPlane = controlPlane;
        sources.add(new NameSource(resolver, health));
    }

    /** Adds a source before the start, and closes it in the end. Its candidates go ahead of those of earlier ones. */
    public EndpointHints with(EndpointSource source) {
        sources.add(source);
        return this;
    }

    /** Adds the source that takes a user's hints. */
    public EndpointHints withManual(ManualSource source) {
        manual = source;
        return with(source);
    }

    /** The source that takes a user's hints. */
    public ManualSource manual() {
        return Objects.requireNonNull(manual);
    }

    /** Sets how a member's agent is called at {@link Candidates#isUrgent urgent} candidates. */
    public EndpointHints callingWith(BiConsumer<NodeId, List<Endpoint>> call) {
        caller = call;
        return this;
    }

    /** Also drives the transport, and closes it. */
    public EndpointHints with(TcpTransport transport) {
        tcp = transport;
        return this;
    }

    /** Also keeps the traversal informed, and closes it. */
    public EndpointHints with(NatTraversal traversal) {
        nat = traversal;
        return this;
    }

    /** Also translates the members' IPv4 endpoints where the machine has only IPv6. */
    public EndpointHints with(Nat64Discovery discovery) {
        nat64 = discovery;
        return this;
    }

    /** The data plane's paths with the addresses that the members know. */
    public DataPath untranslated(DataPath path) {
        return known.translator()
                .map(translator -> translator.forControlPlane(path))
                .orElse(path);
    }

    /** Takes the data plane's current paths. */
    public void see(DataPath path) {
        if (tcp != null) {
            tcp.see(path);
        }
        if (nat != null) {
            nat.see(path);
        }
    }

    /**
     * Starts to keep the hints up to date.
     *
     * @param unreached the members without a working tunnel
     * @param listener is called when {@link #addTo} may have a new result
     */
    public void start(Supplier<Snapshot> snapshot, Supplier<Set<NodeId>> unreached, Runnable listener) {
        sources.forEach(source -> source.start(this::refreshSoon));
        refresh = () -> refresh(snapshot.get(), unreached.get(), listener, false);
        worker.scheduleWithFixedDelay(
                () -> refresh(snapshot.get(), unreached.get(), listener, true), 0, REFRESH_SECONDS, TimeUnit.SECONDS);
    }

    /** Tells the sources that the machine's network may have changed, and asks them. */
    public void networkChanged() {
        sources.forEach(EndpointSource::networkChanged);
        refreshSoon();
    }

    /** Asks the sources without waiting for their turn. Any thread may call it. */
    public void refreshSoon() {
        if (isRefreshQueued.compareAndSet(false, true)) {
            try {
                worker.execute(() -> {
                    isRefreshQueued.set(false);
                    refresh.run();
                });
            } catch (RejectedExecutionException e) {
                LOG.debug("the agent is shutting down");
            }
        }
    }

    private void refresh(Snapshot snapshot, Set<NodeId> unreached, Runnable listener, boolean isPeriodic) {
        try {
            Search search = Search.of(snapshot, stored.get(), unreached);
            for (EndpointSource source : sources) {
                search = ask(source, search);
            }
            Known now = new Known(
                    search.contacts(),
                    search.found(),
                    tcp == null ? Optional.empty() : tcp.endpoints(),
                    nat64 == null ? Optional.empty() : nat64.follow(search, this::refreshSoon));
            if (tcp != null && isPeriodic) {
                tcp.follow(now.contacts(), worker, this::refreshSoon);
            }
            if (!now.equals(known)) {
                controlPlane.setContacts(now.contacts(), now.allControl()).join();
                known = now;
                listener.run();
                if (!isCalling) {
                    callUrgent();
                }
            }
        } catch (RuntimeException e) {
            // For example, root has replaced the file and not yet given it to the service's user.
            LOG.debug("cannot refresh the contacts", e);
        }
    }

    /** A source that fails must not cost the candidates of the others. */
    private static Search ask(EndpointSource source, Search search) {
        try {
            return search.with(source.candidates(search));
        } catch (RuntimeException e) {
            LOG.debug("a source of endpoints has failed", e);
            return search;
        }
    }

    private void callUrgent() {
        isCalling = false;
        known.found().forEach((member, candidates) -> {
            if (candidates.isUrgent()) {
                isCalling = true;
                caller.accept(member, candidates.control());
            }
        });
        if (isCalling) {
            worker.schedule(this::callUrgent, URGENT_SECONDS, TimeUnit.SECONDS);
        }
    }

    /** The snapshot for the data plane, in which members also have the WireGuard endpoints that the hints imply. */
    public Snapshot addTo(Snapshot snapshot) {
        if (nat != null) {
            nat.prepare(snapshot);
        }
        View view = snapshot.view();
        List<Member> members =
                view.members().stream().map(this::addTo).map(this::translated).toList();
        return members.equals(view.members())
                ? snapshot
                : new Snapshot(
                        snapshot.version(),
                        snapshot.self(),
                        snapshot.standing(),
                        view.withMembers(members),
                        snapshot.reach());
    }

    private Member translated(Member member) {
        return known.translator()
                .map(translator -> member.withEndpoints(translator.forWireGuard(member.endpoints())))
                .orElse(member);
    }

    private Member addTo(Member member) {
        Known now = known;
        Candidates found = now.found().getOrDefault(member.id(), Candidates.NONE);
        Stream<Endpoint> beside = Stream.concat(
                        found.control().stream(),
                        now.contacts().stream()
                                .filter(contact -> contact.node().equals(member.id()))
                                .flatMap(contact -> contact.endpoints().stream()))
                .filter(control -> isUnannounced(control, member))
                .map(control -> wireguardBeside(control, member));
        Stream<Endpoint> overTcp = now.overTcp().stream()
                .filter(ends -> ends.member().equals(member.id()))
                .map(TcpEndpoints::wireguard);
        List<Endpoint> implied = Stream.concat(overTcp, Stream.concat(found.wireguard().stream(), beside))
                .toList();
        return implied.isEmpty()
                ? member
                : member.withEndpoints(Stream.concat(implied.stream(), member.endpoints().stream())
                        .distinct()
                        .toList());
    }

    /**
     * Whether a token's endpoint leads through a NAT that the member does not announce for WireGuard. A member that
     * announces another public address has moved, unless its agent is seen at this one.
     */
    private static boolean isUnannounced(Endpoint control, Member member) {
        List<Endpoint> announced = member.endpoints();
        if (announced.isEmpty()
                || member.controlEndpoints().isEmpty()
                || announced.stream().anyMatch(endpoint -> endpoint.address().equals(control.address()))) {
            return false;
        }
        return member.controlEndpoints().contains(control)
                || (!Contact.isPrivate(control) && announced.stream().allMatch(Contact::isPrivate));
    }

    /** The inverse of {@link PublicEndpoint}. A member's last endpoint has the port that it listens on. */
    private static Endpoint wireguardBeside(Endpoint control, Member member) {
        boolean keepsPorts = control.port() == lastPort(member.controlEndpoints());
        return new Endpoint(
                control.address(), keepsPorts ? lastPort(member.endpoints()) : Math.max(1, control.port() - 1));
    }

    private static int lastPort(List<Endpoint> endpoints) {
        return endpoints.get(endpoints.size() - 1).port();
    }

    @Override
    public void close() {
        if (tcp != null) {
            tcp.close();
        }
        sources.forEach(EndpointSource::close);
        if (nat != null) {
            nat.close();
        }
        worker.shutdownNow();
    }
}
