package dev.weft.agent.endpoint;

import dev.weft.agent.config.PublicEndpoint;
import dev.weft.agent.os.Clock;
import dev.weft.agent.path.Candidates;
import dev.weft.agent.path.Hints;
import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.nodeplane.NodePlane;
import dev.weft.controlplane.nodeplane.NodePlaneConfig;
import dev.weft.controlplane.underlay.Underlay;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The endpoints at which a user says that a member is. */
public final class ManualSource implements EndpointSource {
    /** How long the member is called. */
    public static final int CALL_SECONDS = 10;

    private static final int POLL_MILLIS = 200;
    /** By then the member has been told where it is seen, and has announced that. */
    private static final long CONFIRMED_MILLIS = 60_000;

    private static final int MAX_ADDRESSES = 4;

    private final NodePlane plane;
    private final NameLookups.Resolver resolver;
    private final Clock clock;
    private final ExpiringCandidates hints = new ExpiringCandidates();
    private final Set<NodeId> called = ConcurrentHashMap.newKeySet();

    /**
     * What came of a hint.
     *
     * @param tried where the member's agent was called
     * @param heard the sources of its authenticated datagrams meanwhile
     */
    public record Outcome(List<Endpoint> tried, List<Endpoint> heard) {
        /** Where it was both called and heard. */
        public Optional<Endpoint> confirmed() {
            return tried.stream().filter(heard::contains).findFirst();
        }
    }

    public ManualSource(NodePlane plane, NameLookups.Resolver resolver, Clock clock) {
        this.plane = plane;
        this.resolver = resolver;
        this.clock = clock;
    }

    @Override
    public void start(Runnable changed) {
        hints.onChange(changed);
    }

    @Override
    public Hints hints(Search search) {
        return search.with(hints.all());
    }

    /** Has the member called there, and blocks until it answers or the time is up. */
    public Outcome locate(Member member, PublicEndpoint where) throws InterruptedException {
        int controlPort = where.controlPort(ownPort(member.controlEndpoints(), NodePlaneConfig.DEFAULT_PORT));
        int wireguardPort = where.wireguardPort(ownPort(member.endpoints(), controlPort - 1));
        List<Endpoint> tried = addressesOf(where).stream()
                .map(address -> new Endpoint(address, controlPort))
                .toList();
        if (!called.add(member.id())) {
            throw new ControlPlaneException(
                    "another command is calling " + member.name() + ": try again in " + CALL_SECONDS + " s");
        }
        try {
            Outcome outcome = call(member.id(), tried);
            outcome.confirmed()
                    .ifPresent(control -> hints.put(
                            member.id(),
                            new Candidates(
                                    List.of(control), List.of(new Endpoint(control.address(), wireguardPort)), false),
                            CONFIRMED_MILLIS));
            return outcome;
        } finally {
            called.remove(member.id());
        }
    }

    private Outcome call(NodeId member, List<Endpoint> tried) throws InterruptedException {
        // What was heard before proves nothing about the present.
        plane.takeSources(member).join();
        long millis = TimeUnit.SECONDS.toMillis(CALL_SECONDS);
        long end = clock.monotonicMillis() + millis;
        hints.put(member, new Candidates(tried, List.of(), true), millis);
        Set<Endpoint> heard = new LinkedHashSet<>();
        while (Collections.disjoint(tried, heard) && clock.monotonicMillis() < end) {
            Thread.sleep(POLL_MILLIS);
            heard.addAll(plane.takeSources(member).join());
        }
        return new Outcome(tried, List.copyOf(heard));
    }

    private List<InetAddress> addressesOf(PublicEndpoint where) {
        List<InetAddress> usable = where.address()
                .map(Stream::of)
                .orElseGet(() -> resolve(where.host()))
                .filter(address -> Candidates.isUsable(address, plane.snapshot().view())
                        && !(address instanceof Inet6Address && address.isLinkLocalAddress()))
                .limit(MAX_ADDRESSES)
                .toList();
        if (usable.isEmpty()) {
            throw new ControlPlaneException(where.host() + " is an address inside the mesh, or a link-local or loopback"
                    + " one: name the address that the machine has on its LAN or on the internet");
        }
        return usable;
    }

    private Stream<InetAddress> resolve(String host) {
        try {
            return Stream.of(resolver.resolve(host));
        } catch (Underlay.NoNameServerException e) {
            throw new ControlPlaneException(host + " cannot be looked up: " + e.getMessage(), e);
        } catch (UnknownHostException e) {
            throw new ControlPlaneException(host + " does not resolve: check the name, or give an address", e);
        }
    }

    /** A member's last endpoint has the port that it listens on. */
    private static int ownPort(List<Endpoint> announced, int otherwise) {
        return announced.isEmpty()
                ? otherwise
                : announced.get(announced.size() - 1).port();
    }
}
