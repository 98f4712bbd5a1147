package dev.weft.agent.endpoint;

import dev.weft.agent.config.PublicEndpoint;
import dev.weft.agent.path.Candidates;
import dev.weft.agent.path.Hints;
import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.nodeplane.MemberCaller;
import dev.weft.controlplane.nodeplane.NodePlaneConfig;
import dev.weft.controlplane.surroundings.Surroundings;
import dev.weft.controlplane.time.Clock;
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
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The endpoints at which a user says that a member is. */
public final class ManualSource implements EndpointSource {
    /** How long the member is called. */
    public static final int CALL_SECONDS = 10;

    private static final int POLL_MILLIS = 200;
    private static final long CALL_GAP_MILLIS = 1_000;
    /** By then the member has been told where it is seen, and has announced that. */
    private static final long CONFIRMED_MILLIS = 60_000;

    private static final int MAX_ADDRESSES = 4;

    private final MemberCaller plane;
    private final NameLookups.Resolver resolver;
    private final Clock clock;
    private final ExpiringCandidates hints = new ExpiringCandidates();
    private final Set<String> called = ConcurrentHashMap.newKeySet();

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

    public ManualSource(MemberCaller plane, NameLookups.Resolver resolver, Clock clock) {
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

    /**
     * Calls there, and blocks until the member answers or the time is up.
     *
     * @param named finds the member. It may be unknown or revoked at first, and a successor in the end
     */
    public Outcome locate(Supplier<Optional<Member>> named, PublicEndpoint where) throws InterruptedException {
        Optional<Member> known = named.get();
        int controlPort = where.controlPort(
                ownPort(known.map(Member::controlEndpoints).orElse(List.of()), NodePlaneConfig.DEFAULT_PORT));
        List<Endpoint> tried = addressesOf(where).stream()
                .map(address -> new Endpoint(address, controlPort))
                .toList();
        String name = known.map(Member::name).orElse(where.host());
        if (!called.add(name)) {
            throw new ControlPlaneException(
                    "another command is calling " + name + ": try again in " + CALL_SECONDS + " s");
        }
        try {
            Outcome outcome = call(named, tried);
            outcome.confirmed().ifPresent(control -> named.get().ifPresent(member -> keep(member, control, where)));
            return outcome;
        } finally {
            called.remove(name);
        }
    }

    private void keep(Member member, Endpoint control, PublicEndpoint where) {
        int wireguardPort = where.wireguardPort(ownPort(member.endpoints(), control.port() - 1));
        hints.put(
                member.id(),
                new Candidates(List.of(control), List.of(new Endpoint(control.address(), wireguardPort)), false),
                CONFIRMED_MILLIS);
    }

    private Outcome call(Supplier<Optional<Member>> named, List<Endpoint> tried) throws InterruptedException {
        long callAt = clock.monotonicMillis();
        long end = callAt + TimeUnit.SECONDS.toMillis(CALL_SECONDS);
        Optional<NodeId> watched = Optional.empty();
        Set<Endpoint> heard = new LinkedHashSet<>();
        while (Collections.disjoint(tried, heard) && clock.monotonicMillis() < end) {
            Optional<NodeId> member = named.get().filter(Member::hasAnnounced).map(Member::id);
            if (!member.equals(watched)) {
                // What was heard before proves nothing about the present.
                member.ifPresent(id -> Surroundings.current().join(plane.takeSources(id)));
                heard.clear();
                watched = member;
            }
            if (clock.monotonicMillis() >= callAt) {
                callAt = clock.monotonicMillis() + CALL_GAP_MILLIS;
                plane.callAt(tried);
                member.ifPresent(id -> plane.call(id, tried));
            }
            Surroundings.current().pause(POLL_MILLIS);
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            member.ifPresent(id -> heard.addAll(Surroundings.current().join(plane.takeSources(id))));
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
        return announced.isEmpty() ? otherwise : announced.getLast().port();
    }
}
