package dev.weft.agent.endpoint;

import dev.weft.agent.finding.Code;
import dev.weft.agent.finding.Finding;
import dev.weft.agent.finding.Health;
import dev.weft.agent.os.network.NetworkState;
import dev.weft.agent.os.network.Route;
import dev.weft.agent.os.network.UnderlayRoutes;
import dev.weft.agent.path.Candidates;
import dev.weft.agent.path.Hints;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.invite.Contact;
import dev.weft.controlplane.nodeplane.reach.Nat64;
import dev.weft.controlplane.surroundings.Surroundings;
import dev.weft.controlplane.time.Backoff;
import dev.weft.controlplane.time.Clock;
import dev.weft.controlplane.underlay.Translation;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the network's NAT64 while this machine has a default route for IPv6, and none to some member's IPv4 address.
 * One thread uses it.
 */
public final class Nat64Discovery implements EndpointSource {

    /** The JVM keeps a failed lookup that long. */
    private static final long FIRST_RETRY_MILLIS = 10_000;

    private static final long MAX_RETRY_MILLIS = 300_000;
    private static final Logger LOG = LoggerFactory.getLogger(Nat64Discovery.class);

    private final NetworkState network;
    private final String interfaceName;
    private final NameLookups.Resolver resolver;
    private final Consumer<Translation> listener;
    private final Health.Part findings;
    private final Clock clock;
    private final Backoff retries = new Backoff(FIRST_RETRY_MILLIS, MAX_RETRY_MILLIS);
    private @Nullable CompletableFuture<List<InetAddress>> lookup;
    private List<Route> routes = List.of();
    private Optional<IpPrefix> prefix = Optional.empty();
    private Runnable answered = () -> {};
    private String problem = "";
    private long dueMillis = Long.MIN_VALUE;

    /** @param listener is given the translation in force; it must not block */
    public Nat64Discovery(
            NetworkState network,
            String interfaceName,
            NameLookups.Resolver resolver,
            Consumer<Translation> listener,
            Health health,
            Clock clock) {
        this.network = network;
        this.interfaceName = interfaceName;
        this.resolver = resolver;
        this.listener = listener;
        this.findings = health.register();
        this.clock = clock;
    }

    @Override
    public void start(Runnable changed) {
        answered = changed;
    }

    @Override
    public Hints hints(Search search) {
        View view = search.snapshot().view();
        IpPrefix mesh = view.ipv4Range().toPrefix();
        List<Route> now = routesWithoutIpv4(mesh);
        if (!now.equals(routes)) {
            routes = now;
            retries.reset();
            dueMillis = Long.MIN_VALUE;
        }
        List<IpPrefix> routed = Stream.concat(
                        Stream.of(mesh), routes.stream().map(Route::destination).filter(IpPrefix::isIpv4))
                .toList();
        List<NodeId> needing = routes.isEmpty()
                ? List.of()
                : search.members().stream()
                        .filter(member ->
                                endpoints(member, search).anyMatch(at -> Nat64.isNeededFor(at.address(), routed)))
                        .toList();
        if (needing.isEmpty()) {
            prefix = Optional.empty();
            problem = "";
            dueMillis = Long.MIN_VALUE;
        } else {
            ask(view);
        }
        findings.set(prefix.isPresent() || problem.isEmpty() ? List.of() : cutOff(needing, search));
        Optional<Nat64> found = prefix.map(known -> new Nat64(known, routed));
        listener.accept(found.isPresent() ? found.get() : Translation.NONE);
        return search.hints().withTranslator(found);
    }

    /** Empty unless only IPv6 has a default route. Most machines are spared reading their routes. */
    private List<Route> routesWithoutIpv4(IpPrefix mesh) {
        if (network.sourceTo(Nat64.OF_NAME.address())
                .filter(source -> !mesh.contains(source))
                .isPresent()) {
            return List.of();
        }
        List<Route> all = UnderlayRoutes.without(interfaceName, network.routes());
        List<IpPrefix> defaults =
                all.stream().filter(Route::isDefault).map(Route::destination).toList();
        return defaults.isEmpty() || defaults.stream().anyMatch(IpPrefix::isIpv4) ? List.of() : all;
    }

    private void ask(View view) {
        if (lookup != null && lookup.isDone()) {
            take(lookup.getNow(List.of()), view);
            lookup = null;
        }
        if (lookup == null && clock.monotonicMillis() >= dueMillis) {
            dueMillis = clock.monotonicMillis() + retries.next();
            CompletableFuture<List<InetAddress>> begun = new CompletableFuture<>();
            lookup = begun;
            Surroundings.current().threads("nat64").execute(() -> {
                begun.complete(resolve());
                answered.run();
            });
        }
    }

    private List<InetAddress> resolve() {
        try {
            return List.of(resolver.resolve(Nat64.NAME));
        } catch (UnknownHostException | RuntimeException e) {
            return List.of();
        }
    }

    /** A resolver that fails takes no prefix away, and one that lists several in changing order changes none. */
    private void take(List<InetAddress> answers, View view) {
        problem = answers.isEmpty()
                ? "its name server gives no address for ipv4only.arpa"
                : "its name server knows no NAT64";
        List<IpPrefix> offered = Nat64.prefixesIn(answers).stream()
                .filter(each -> !view.ipv6Range().contains((Inet6Address) each.address()))
                .toList();
        if (!answers.isEmpty() && prefix.filter(offered::contains).isEmpty()) {
            prefix = offered.stream().findFirst();
            prefix.ifPresent(found -> LOG.atInfo().addKeyValue("prefix", found).log("nat64.found"));
        }
    }

    private List<Finding> cutOff(List<NodeId> needing, Search search) {
        Snapshot snapshot = search.snapshot();
        // A member with IPv4 that this machine reaches would vouch for any other that runs.
        boolean hasWitness =
                needing.stream().anyMatch(member -> !search.silent().contains(member));
        return needing.stream()
                .filter(member -> !hasWitness
                        || snapshot.view()
                                .member(member)
                                .filter(known -> known.status() == MemberStatus.DEAD)
                                .isEmpty())
                .filter(member -> search.silent().contains(member)
                        && !snapshot.reach().relays().containsKey(member))
                .filter(member -> endpoints(member, search)
                        .noneMatch(at -> at.address() instanceof Inet6Address && !Contact.isPrivate(at)))
                .map(member -> snapshot.view().member(member).map(Member::name).orElse("a member in the token"))
                .distinct()
                .sorted()
                .map(name -> Code.IPV4_UNREACHABLE.found(
                        name + " can be reached only over IPv4, but this machine has only IPv6, and " + problem))
                .toList();
    }

    private static Stream<Endpoint> endpoints(NodeId member, Search search) {
        return Stream.of(
                        search.snapshot().view().member(member).stream().map(Member::controlEndpoints),
                        search.contacts().stream()
                                .filter(contact -> contact.node().equals(member))
                                .map(Contact::endpoints),
                        Stream.of(search.hints()
                                .found()
                                .getOrDefault(member, Candidates.NONE)
                                .control()))
                .flatMap(lists -> lists.flatMap(List::stream));
    }
}
