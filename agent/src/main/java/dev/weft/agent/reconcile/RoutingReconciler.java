package dev.weft.agent.reconcile;

import dev.weft.agent.os.LibC;
import dev.weft.agent.os.MachineException;
import dev.weft.agent.os.machine.FilterTable;
import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.os.network.InterfaceNames;
import dev.weft.agent.os.network.Rule;
import dev.weft.agent.os.network.TableRoute;
import dev.weft.agent.reconcile.plan.Flow;
import dev.weft.agent.reconcile.plan.InterfaceConfig;
import dev.weft.agent.reconcile.plan.Plan;
import dev.weft.agent.reconcile.plan.Routing;
import dev.weft.agent.reconcile.plan.RoutingBuilder;
import dev.weft.agent.reconcile.plan.Step;
import dev.weft.agent.reconcile.plan.Topology;
import dev.weft.agent.reconcile.tunnel.QuietWatch;
import dev.weft.agent.reconcile.tunnel.RouterChoice;
import dev.weft.agent.reconcile.tunnel.SteadyTime;
import dev.weft.agent.wireguard.PeerState;
import dev.weft.controlplane.DataPath;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.KeyFileException;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.routing.Gateway;
import dev.weft.controlplane.routing.Offer;
import dev.weft.controlplane.routing.OfferedRoute;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps what routes, guests and exits need besides the mesh interface: routing rules, routes, an nftables table,
 * forwarding, and the guests' interface. A failure here leaves the members' tunnels unaffected. A machine that has none
 * of these is looked at once.
 */
public final class RoutingReconciler {
    private static final Logger LOG = LoggerFactory.getLogger(Reconciler.class);

    /**
     * This machine's settings.
     *
     * @param exit the exit in use
     */
    public record Settings(int controlPort, int guestPort, Supplier<@Nullable NodeId> exit) {}

    /**
     * What the last pass has left.
     *
     * @param routing null before the first pass
     * @param gateway null unless this machine receives guests
     * @param trouble why it is not as desired; empty if it is
     * @param dropped what another packet filter drops
     */
    public record State(
            @Nullable RoutingBuilder routing, @Nullable Gateway gateway, String trouble, List<Flow.Counted> dropped) {}

    private final Machine machine;
    private final InterfaceConfig config;
    private final SteadyTime clock;
    private final Underlay underlay;
    private final Routing.Numbers numbers;
    private final FilterTable table;
    private final GuestInterface guests;
    private final RouterChoice routers = new RouterChoice();
    private final DropWatch drops = new DropWatch();
    private volatile Settings settings = new Settings(0, 0, () -> null);
    private volatile State state = new State(null, null, "", List.of());
    /** Whether the machine is known to have nothing of this. */
    private boolean isClear;

    private boolean hasStandby;
    private long retryAtMillis = Long.MIN_VALUE;

    RoutingReconciler(
            Machine machine, InterfaceConfig config, AccessControl access, Underlay underlay, SteadyTime clock) {
        this.machine = machine;
        this.config = config;
        this.clock = clock;
        this.underlay = underlay;
        this.numbers = Routing.Numbers.of(config.name());
        this.table = machine.filterTable(Routing.tableName(config.name()));
        this.guests = new GuestInterface(machine, config, access, clock);
    }

    public void use(Settings chosen) {
        settings = chosen;
    }

    public State state() {
        return state;
    }

    public synchronized Map<IpPrefix, NodeId> carriers() {
        return routers.carriers();
    }

    /** The guests' peers, by key. */
    public synchronized SortedMap<PublicKey32, PeerState> guestPeers() {
        return guests.peers();
    }

    /** Whether a range has a second router, so that a failure must be noticed soon. */
    synchronized boolean hasStandby() {
        return hasStandby;
    }

    /** Chooses the routers by the state of their tunnels, and probes those in doubt. */
    synchronized void look(View view, Topology topology, SortedMap<PublicKey32, PeerState> peers, QuietWatch quiet) {
        long millis = clock.monotonicMillis();
        SortedMap<IpPrefix, List<OfferedRoute>> routes = topology.remoteRoutes();
        hasStandby = routes.values().stream().anyMatch(offers -> offers.size() > 1);
        Function<NodeId, RouterChoice.Tunnel> tunnels = router -> view.member(router)
                .map(member -> peers.get(member.wireguardKey()))
                // A peer without addresses is silent, or behind a relay that carries only those of members.
                .filter(peer -> !peer.allowedIps().isEmpty())
                .map(peer -> new RouterChoice.Tunnel(
                        peer.hasSession(clock.epochSeconds()),
                        quiet.unansweredMillis(peer.key(), millis),
                        peer.allowedIps()))
                .orElse(RouterChoice.Tunnel.NONE);
        machine.nudge(routers.look(routes, tunnels, millis).stream()
                .flatMap(router -> addresses(view, router).stream().limit(1))
                .toList());
    }

    private static List<InetAddress> addresses(View view, NodeId member) {
        return view.member(member).stream()
                .flatMap(found ->
                        Stream.<InetAddress>concat(Stream.ofNullable(found.meshIp4()), Stream.of(found.meshIp6())))
                .toList();
    }

    /** @param own this machine's addresses in the mesh */
    synchronized RoutingBuilder wanted(Snapshot snapshot, Topology topology, List<InetAddress> own, boolean hasIpv6) {
        Map<IpPrefix, NodeId> chosen = routers.carriers();
        Map<IpPrefix, NodeId> carriers = new TreeMap<>();
        topology.remoteRoutes()
                .forEach((range, offers) -> carriers.put(
                        range,
                        offers.stream()
                                .map(OfferedRoute::router)
                                .filter(router -> router.equals(chosen.get(range)))
                                .findFirst()
                                .orElse(offers.get(0).router())));
        NodeId exit = settings.exit().get();
        Map<NodeId, Integer> narrow = new HashMap<>(snapshot.reach().packetLimits());
        snapshot.reach().relays().keySet().forEach(member -> narrow.merge(member, DataPath.NESTED_MTU, Math::min));
        SortedSet<String> forwarding = new TreeSet<>();
        SortedSet<String> sourceMarks = new TreeSet<>();
        if (topology.forwards() || exit != null) {
            InterfaceSettings interfaces = InterfaceSettings.read(machine, numbers);
            Set<String> returning = returnInterfaces(topology);
            forwarding = interfaces.toForward(returning);
            sourceMarks = interfaces.toUseSourceMark(returning, ownInterfaces());
        }
        return new RoutingBuilder(
                topology,
                new RoutingBuilder.Site(
                        config.name(),
                        Stream.of(
                                        config.listenPort(),
                                        settings.controlPort(),
                                        topology.ownGuests().isEmpty() ? 0 : settings.guestPort())
                                .filter(port -> port != 0)
                                .toList(),
                        settings.guestPort(),
                        LibC.geteuid(),
                        (exit != null || !carriers.isEmpty()) && table.isPossible(),
                        hasIpv6,
                        topology.forwards() && machine.passesIpv6(),
                        underlay.onLink(),
                        forwarding,
                        sourceMarks),
                own,
                carriers,
                exit == null
                        ? null
                        : new RoutingBuilder.Exit(
                                exit, topology.isExit(exit) ? addresses(snapshot.view(), exit) : List.of()),
                narrow);
    }

    /** The interfaces on which the replies to routed packets arrive. */
    private Set<String> returnInterfaces(Topology topology) {
        return Stream.concat(topology.ownRoutes().stream(), topology.isExit() ? Stream.of(Offer.EXIT) : Stream.empty())
                .map(Offer::lan)
                .filter(IpPrefix::isIpv4)
                .flatMap(lan -> underlay.devicesTo(lan).stream())
                .collect(Collectors.toSet());
    }

    private List<String> ownInterfaces() {
        return List.of(config.name(), InterfaceNames.forGuests(config.name()));
    }

    private Routing read(List<IpPrefix> guestRanges, boolean wantsTable, List<String> forwardingInterfaces) {
        InterfaceSettings interfaces = InterfaceSettings.read(machine, numbers);
        SortedSet<Rule> rules =
                interfaces.rules().stream().filter(numbers::owns).collect(Collectors.toCollection(TreeSet::new));
        return new Routing(
                // Listing a table starts a program, and there is none without rules.
                wantsTable || !rules.isEmpty() ? table.read() : "",
                rules,
                ownInterfaces().stream()
                        .flatMap(device -> machine.routesThrough(device).stream())
                        .filter(route -> numbers.owns(route)
                                || guestRanges.stream().anyMatch(range -> range.contains(route.destination())))
                        .collect(Collectors.toSet()),
                interfaces.switchedForwarding(),
                interfaces.switchedSourceMarks(forwardingInterfaces));
    }

    private List<Step> steps(RoutingBuilder routing) {
        Routing desired = routing.build();
        if (isClear && desired.equals(Routing.NONE)) {
            return List.of();
        }
        List<Step> steps = desired.stepsFrom(
                read(routing.topology().guestRanges(), !desired.table().isEmpty(), routing.forwardingInterfaces()),
                config.name());
        isClear = steps.isEmpty() && desired.equals(Routing.NONE);
        return steps;
    }

    synchronized List<Step> plan(RoutingBuilder routing) {
        return Stream.concat(guests.plan(routing, settings.guestPort()).steps().stream(), steps(routing).stream())
                .toList();
    }

    /** Whether this machine is to stop forwarding something, which must happen before its access rules go. */
    synchronized boolean closes(RoutingBuilder routing) {
        RoutingBuilder before = state.routing();
        return before != null
                && !(routing.topology()
                                .ownRoutes()
                                .containsAll(before.topology().ownRoutes())
                        && routing.topology()
                                .ownGuests()
                                .containsAll(before.topology().ownGuests())
                        && (routing.topology().isExit() || !before.topology().isExit()));
    }

    /** Whether the last update was for the same. */
    boolean isCurrent(RoutingBuilder routing) {
        return Optional.of(routing).equals(Optional.ofNullable(state.routing()));
    }

    synchronized void update(RoutingBuilder routing) {
        if (!state.trouble().isEmpty() && isCurrent(routing) && clock.monotonicMillis() < retryAtMillis) {
            return;
        }
        // Each part is tried whatever becomes of the others: the rules of an exit matter most when something is broken.
        List<String> troubles = new ArrayList<>();
        Plan forGuests = guests.plan(routing, settings.guestPort());
        boolean receives = attempt(troubles, () -> guests.apply(forGuests, settings.guestPort()))
                && !routing.topology().ownGuests().isEmpty();
        Plan plan = new Plan(steps(routing));
        apply(plan, routing::sourceFor, troubles);
        String trouble = String.join("; ", troubles);
        if (!trouble.isEmpty() && !trouble.equals(state.trouble())) {
            LOG.atError().addKeyValue("reason", trouble).log("routing.failed");
        } else if (trouble.isEmpty()) {
            Stream.of(forGuests, plan)
                    .flatMap(applied -> applied.describe().stream())
                    .filter(step -> !step.contains(" rule "))
                    .forEach(step -> LOG.atInfo().addKeyValue("step", step).log("routing.applied"));
        }

        retryAtMillis = clock.monotonicMillis() + Reconciler.MAX_RETRY_MILLIS;
        state = new State(
                routing,
                receives ? new Gateway(guests.config(settings.guestPort()).ownKey(), settings.guestPort()) : null,
                trouble,
                state.dropped());
    }

    /** @param moreTables further tables with counters of flows */
    synchronized void countDrops(List<String> moreTables) {
        RoutingBuilder routing = state.routing();
        Map<String, Long> counters = new HashMap<>();
        moreTables.forEach(name -> counters.putAll(machine.filterCounters(name)));
        if (routing != null && routing.topology().forwards()) {
            counters.putAll(machine.filterCounters(Routing.tableName(config.name())));
        }
        List<Flow.Counted> dropped = drops.look(
                counters,
                counters.isEmpty() ? OptionalInt.empty() : machine.filterGeneration(),
                clock.monotonicMillis());
        if (!dropped.equals(state.dropped())) {
            state = new State(routing, state.gateway(), state.trouble(), dropped);
        }
    }

    private void apply(Plan plan, Function<TableRoute, Optional<InetAddress>> sources, List<String> troubles) {
        attempt(troubles, () -> setForwarding(plan, false));
        attempt(troubles, () -> setSourceMarks(plan, false));
        boolean isFiltered =
                attempt(troubles, () -> plan.only(Step.SetTable.class).forEach(this::setTable));
        attempt(
                troubles,
                () -> machine.ip(Stream.concat(
                                plan.only(Step.RemoveTableRoute.class).map(step -> "route del " + step.route()),
                                plan.only(Step.AddTableRoute.class)
                                        .map(step -> "route replace " + step.route() + " proto kernel src "
                                                + sources.apply(step.route())
                                                        .orElseThrow()
                                                        .getHostAddress()))
                        .toList()));
        attempt(
                troubles,
                () -> machine.rules(
                        "del",
                        plan.only(Step.RemoveRule.class)
                                .map(Step.RemoveRule::rule)
                                .toList()));
        attempt(
                troubles,
                () -> machine.rules(
                        "add",
                        plan.only(Step.AddRule.class).map(Step.AddRule::rule).toList()));
        attempt(troubles, () -> setSourceMarks(plan, true));
        if (isFiltered) {
            attempt(troubles, () -> setForwarding(plan, true));
        }
    }

    private static boolean attempt(List<String> troubles, Runnable action) {
        try {
            action.run();
            return true;
        } catch (MachineException | KeyFileException e) {
            troubles.add(String.valueOf(e.getMessage()));
            return false;
        }
    }

    private void setTable(Step.SetTable step) {
        if (step.text().isEmpty()) {
            table.remove();
        } else {
            table.keep(step.text());
        }
    }

    private void setForwarding(Plan plan, boolean on) {
        plan.only(Step.SetForwarding.class)
                .filter(step -> step.on() == on)
                .forEach(step -> machine.setForwarding(step.name(), on));
    }

    private void setSourceMarks(Plan plan, boolean on) {
        plan.only(Step.SetSourceMark.class)
                .filter(step -> step.on() == on)
                .forEach(step -> machine.setSourceMark(step.name(), on));
    }

    /** Leaves the machine as it was before. The routes go with the interfaces. */
    synchronized void tearDown() {
        guests.remove();
        List<String> troubles = new ArrayList<>();
        apply(
                new Plan(Routing.NONE.stepsFrom(read(List.of(), true, List.of()), config.name())),
                route -> Optional.empty(),
                troubles);
        if (!troubles.isEmpty()) {
            throw new MachineException(String.join("; ", troubles));
        }
    }
}
