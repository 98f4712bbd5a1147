package dev.weft.agent.endpoint;

import dev.weft.agent.finding.Code;
import dev.weft.agent.finding.Health;
import dev.weft.agent.tcp.TcpEndpoints;
import dev.weft.agent.tcp.TcpTransport;
import dev.weft.controlplane.DataPath;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.invite.Contact;
import dev.weft.controlplane.invite.NamedEndpoint;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Knows endpoints that are not in the ledger: those in the tokens that this machine was given, those of its connection
 * over TCP, and what the members' DNS names stand for. A name is looked up when it first appears, and again while its
 * member is silent.
 */
public final class EndpointHints implements AutoCloseable {
    /** How soon a running agent notices a silent member, or a token that {@code weft join} has stored. */
    static final int REFRESH_SECONDS = 5;

    private static final int MAX_WARNINGS = 20;
    private static final Logger LOG = LoggerFactory.getLogger(EndpointHints.class);

    private final Supplier<List<Contact>> stored;
    private final Receiver controlPlane;
    private final NameLookups lookups;
    private @Nullable TcpTransport tcp;
    private final ScheduledExecutorService worker = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread thread = new Thread(task, "endpoints");
        thread.setDaemon(true);
        return thread;
    });
    private volatile Known known = new Known(List.of(), Map.of(), Map.of(), Optional.empty());
    private final Health.Part findings;

    /** Receives additional endpoints for the members' agents. */
    public interface Receiver {
        CompletableFuture<?> setContacts(List<Contact> stored, Map<NodeId, List<Endpoint>> resolved);
    }

    /** The contacts from tokens, and the resolved endpoints of agents and of WireGuard, and those over TCP. */
    private record Known(
            List<Contact> contacts,
            Map<NodeId, List<Endpoint>> control,
            Map<NodeId, List<Endpoint>> wireguard,
            Optional<TcpEndpoints> overTcp) {
        Map<NodeId, List<Endpoint>> allControl() {
            Map<NodeId, List<Endpoint>> all = new TreeMap<>(control);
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
        this.findings = health.register();
        this.stored = stored;
        this.controlPlane = controlPlane;
        this.lookups = new NameLookups(resolver);
    }

    /** Also drives the transport, and closes it. */
    public EndpointHints with(TcpTransport transport) {
        tcp = transport;
        return this;
    }

    /** Takes the data plane's current paths. */
    public void see(DataPath path) {
        if (tcp != null) {
            tcp.see(path);
        }
    }

    /**
     * Starts to keep the hints up to date.
     *
     * @param unreached the members without a working tunnel
     * @param listener is called when {@link #addTo} may have a new result
     */
    public void start(Supplier<Snapshot> snapshot, Supplier<Set<NodeId>> unreached, Runnable listener) {
        Runnable answered = () -> {
            if (!worker.isShutdown()) {
                worker.execute(() -> refresh(snapshot.get(), unreached.get(), listener, null));
            }
        };
        worker.scheduleWithFixedDelay(
                () -> refresh(snapshot.get(), unreached.get(), listener, answered),
                0,
                REFRESH_SECONDS,
                TimeUnit.SECONDS);
    }

    /** @param answered is called after a lookup with a new answer, and when TCP has changed; null to start neither */
    private void refresh(Snapshot snapshot, Set<NodeId> unreached, Runnable listener, @Nullable Runnable answered) {
        try {
            Known now = resolve(stored.get(), snapshot, unreached, answered);
            if (tcp != null && answered != null) {
                tcp.follow(now.contacts(), worker, answered);
            }
            if (!now.equals(known)) {
                controlPlane.setContacts(now.contacts(), now.allControl()).join();
                known = now;
                listener.run();
            }
        } catch (RuntimeException e) {
            // For example, root has replaced the file and not yet given it to the service's user.
            LOG.debug("cannot refresh the contacts", e);
        }
    }

    private Known resolve(
            List<Contact> contacts, Snapshot snapshot, Set<NodeId> unreached, @Nullable Runnable answered) {
        View view = snapshot.view();
        Map<NodeId, List<NamedEndpoint>> names = new TreeMap<>();
        contacts.forEach(contact -> Optional.ofNullable(contact.name())
                .ifPresent(name -> names.put(contact.node(), new ArrayList<>(List.of(name)))));
        Map<NodeId, List<Endpoint>> wireguard = new TreeMap<>();
        Set<NodeId> answering = new HashSet<>();
        for (Member member : view.members()) {
            NodeId id = member.id();
            if (id.equals(snapshot.self()) || !(member.status().isPresent() || member.status() == MemberStatus.DEAD)) {
                names.remove(id);
                continue;
            }
            if (member.status() == MemberStatus.ALIVE && !unreached.contains(id)) {
                answering.add(id);
            }
            NamedEndpoint.controlIn(member.services())
                    .ifPresent(name ->
                            names.computeIfAbsent(id, same -> new ArrayList<>()).add(name));
            NamedEndpoint.wireguardIn(member.services()).ifPresent(name -> wireguard.put(id, endpoints(name, view)));
        }
        Map<NodeId, List<Endpoint>> control = new TreeMap<>();
        Set<String> hosts = new HashSet<>();
        Set<String> failures = new LinkedHashSet<>();
        names.forEach((id, ofMember) -> {
            control.put(
                    id,
                    ofMember.stream()
                            .flatMap(name -> endpoints(name, view).stream())
                            .distinct()
                            .toList());
            for (NamedEndpoint name : ofMember) {
                hosts.add(name.host());
                Optional<NameLookups.Answer> answer = lookups.answer(name.host());
                boolean isSilent = !answering.contains(id);
                if (answered != null && (isSilent || answer.isEmpty())) {
                    lookups.ask(name.host(), answered);
                }
                answer.filter(last -> isSilent && !last.failure().isEmpty())
                        .ifPresent(last ->
                                failures.add(view.member(id).map(Member::name).orElse("a member in the token")
                                        + " is to be found at " + name.host() + ", but that name " + last.failure()));
            }
        });
        lookups.forgetAllBut(hosts);
        findings.set(failures.stream()
                .limit(MAX_WARNINGS)
                .map(Code.ENDPOINT_UNRESOLVED::found)
                .toList());
        return new Known(contacts, control, wireguard, tcp == null ? Optional.empty() : tcp.endpoints());
    }

    /** An address inside the mesh would send the tunnel through itself. */
    private List<Endpoint> endpoints(NamedEndpoint name, View view) {
        return lookups.answer(name.host()).stream()
                .flatMap(answer -> answer.addresses().stream())
                .filter(address -> address instanceof Inet4Address ipv4
                        ? view.networkName().isEmpty() || !view.ipv4Range().contains(ipv4)
                        : !view.ipv6Range().contains((Inet6Address) address))
                .map(address -> new Endpoint(address, name.port()))
                .toList();
    }

    /** The snapshot for the data plane, in which members also have the WireGuard endpoints that the hints imply. */
    public Snapshot addTo(Snapshot snapshot) {
        View view = snapshot.view();
        List<Member> members = view.members().stream().map(this::addTo).toList();
        return members.equals(view.members())
                ? snapshot
                : new Snapshot(
                        snapshot.version(),
                        snapshot.self(),
                        snapshot.standing(),
                        view.withMembers(members),
                        snapshot.reach());
    }

    private Member addTo(Member member) {
        Known now = known;
        List<Endpoint> named = now.wireguard().getOrDefault(member.id(), List.of());
        Stream<Endpoint> beside = Stream.concat(
                        now.control().getOrDefault(member.id(), List.of()).stream(),
                        now.contacts().stream()
                                .filter(contact -> contact.node().equals(member.id()))
                                .flatMap(contact -> contact.endpoints().stream()))
                .filter(control -> isUnannounced(control, member))
                .map(control -> wireguardBeside(control, member));
        Stream<Endpoint> overTcp = now.overTcp().stream()
                .filter(ends -> ends.member().equals(member.id()))
                .map(TcpEndpoints::wireguard);
        List<Endpoint> implied =
                Stream.concat(overTcp, Stream.concat(named.stream(), beside)).toList();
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
        lookups.close();
        worker.shutdownNow();
    }
}
