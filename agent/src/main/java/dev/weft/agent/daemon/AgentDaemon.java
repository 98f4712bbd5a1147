package dev.weft.agent.daemon;

import dev.weft.agent.announcement.FactsSource;
import dev.weft.agent.announcement.OwnAddresses;
import dev.weft.agent.announcement.OwnAnnouncement;
import dev.weft.agent.config.AgentConfig;
import dev.weft.agent.config.PublicEndpoint;
import dev.weft.agent.diagnosis.LoopWatch;
import dev.weft.agent.diagnosis.PlaneFindings;
import dev.weft.agent.diagnosis.RouteWatch;
import dev.weft.agent.dns.NameService;
import dev.weft.agent.dns.ServerTrial;
import dev.weft.agent.endpoint.EndpointSources;
import dev.weft.agent.endpoint.ManualSource;
import dev.weft.agent.finding.Code;
import dev.weft.agent.finding.Finding;
import dev.weft.agent.finding.Health;
import dev.weft.agent.hosts.DomainConsent;
import dev.weft.agent.http.AgentServer;
import dev.weft.agent.http.connection.ListenAddresses;
import dev.weft.agent.http.json.ExplanationJson;
import dev.weft.agent.http.json.PlanJson;
import dev.weft.agent.http.json.RotationJson;
import dev.weft.agent.http.view.AgentNode;
import dev.weft.agent.http.view.AlertControl;
import dev.weft.agent.http.view.AnswerText;
import dev.weft.agent.link.Links;
import dev.weft.agent.os.DelayedTask;
import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.plane.PlaneControl;
import dev.weft.agent.portmap.PortMapKeeper;
import dev.weft.agent.reconcile.Reconciler;
import dev.weft.agent.rendezvous.RendezvousControl;
import dev.weft.agent.routing.RoutingMachine;
import dev.weft.agent.routing.RoutingStatus;
import dev.weft.agent.rules.SignedRulesControl;
import dev.weft.controlplane.ControlPlane;
import dev.weft.controlplane.ControlPlaneStatus;
import dev.weft.controlplane.LocalFacts;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.metrics.Labels;
import dev.weft.controlplane.metrics.MetricsText;
import dev.weft.controlplane.naming.DnsServers;
import dev.weft.controlplane.nodeplane.NodePlane;
import dev.weft.controlplane.nodeplane.replication.CloneEvidence;
import dev.weft.controlplane.routing.Gateway;
import dev.weft.controlplane.surroundings.Surroundings;
import dev.weft.controlplane.time.Clock;
import dev.weft.controlplane.time.Loops;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running agent: the control plane tracks the members, the reconciler keeps their tunnels, and an API exposes both.
 */
final class AgentDaemon implements AgentNode, AutoCloseable {
    /** Also the interval for feeding the watchdog, whose timeout users may set to 15 s. */
    static final int PERIODIC_CHECK_SECONDS = 10;

    /** A fallback: the kernel reports address changes. */
    static final int ADDRESSES_SECONDS = 30;

    static final int ADDRESSES_SETTLE_MILLIS = 300;
    static final int NAMES_SETTLE_MILLIS = 200;
    static final int INTERFACE_POLL_MILLIS = 200;

    private static final long CLOSE_WITHIN_MILLIS = 2_000;
    private static final Logger LOG = LoggerFactory.getLogger(AgentDaemon.class);

    /**
     * The components of a daemon.
     *
     * @param controlPlane has loaded the ledger from disk, but has not contacted any peer
     * @param starter starts the control plane
     * @param reconciler not started
     * @param health where the parts keep their findings
     * @param facts supplies the facts that this node announces
     * @param keys generates a new interface key and writes it to the key file
     * @param planes changes the control plane
     * @param names keeps the hosts file, the SSH host keys and the resolver
     * @param hints knows endpoints that the members do not announce
     * @param routes finds routes that divert the mesh's traffic
     * @param metrics adds metrics from outside these components
     */
    record Parts(
            ControlPlane controlPlane,
            Consumer<LocalFacts> starter,
            Machine machine,
            Reconciler reconciler,
            Health health,
            FactsSource facts,
            Supplier<NodePlane.KeyChange> keys,
            PlaneControl planes,
            NameService names,
            EndpointSources hints,
            Optional<RendezvousControl> rendezvous,
            RouteWatch routes,
            RunningSettings settings,
            Consumer<MetricsText> metrics,
            Optional<AlertControl> alerts) {}

    private final Parts parts;
    private final String version;
    private final AnswerText text;
    private final String interfaceName;
    private final CloneEvidence cloneEvidence = new CloneEvidence();
    private final LoopWatch loopWatch = new LoopWatch(Clock.system());
    private final CompletableFuture<Void> stopAsked = new CompletableFuture<>();
    private final ScheduledExecutorService worker = Surroundings.current().worker("agent");
    private final KeyRotation rotation;
    private ControlPlane.@Nullable Subscription subscription;
    private @Nullable AgentServer server;
    private volatile @Nullable PortMapKeeper portMaps;

    private final OwnAddresses addresses;
    private final OwnAnnouncement announcement;
    private volatile Loops loops = new Loops();
    private volatile Runnable loopListener = () -> {};
    /** One network change causes several notifications; a single check after the last one covers them all. */
    private final DelayedTask addressesSoon =
            new DelayedTask("addresses", worker, ADDRESSES_SETTLE_MILLIS, this::announceIfChanged);

    private final DelayedTask routesSoon =
            new DelayedTask("routes", worker, ADDRESSES_SETTLE_MILLIS, this::restMillis, this::checkRoutes);
    private final DelayedTask announceNow = new DelayedTask("announcement", worker, 0, this::announceIfChanged);
    private final DelayedTask stateNow;
    private final DelayedTask rotateNow;
    private final DelayedTask namesSoon =
            new DelayedTask("names", worker, NAMES_SETTLE_MILLIS, this::restMillis, this::updateNames);
    private final AtomicBoolean closed = new AtomicBoolean();

    private AgentDaemon(Parts parts, String version, AnswerText text, String interfaceName) {
        this.parts = parts;
        this.addresses = new OwnAddresses(parts.machine(), parts.facts(), parts.reconciler()::addressChanged);
        this.announcement = new OwnAnnouncement(parts.controlPlane(), parts.facts(), addresses, parts.reconciler());
        this.stateNow = new DelayedTask("statements", worker, 0, this::stateFacts);
        this.rotation = new KeyRotation(parts, announcement);
        this.rotateNow = new DelayedTask("key-rotation", worker, 0, rotation::replaceIfRetired);
        this.version = version;
        this.text = text;
        this.interfaceName = interfaceName;
    }

    /** Starts all components in order. If one fails, those already started are stopped. */
    static AgentDaemon start(
            Parts parts, String version, AnswerText text, String interfaceName, ListenAddresses listen) {
        AgentDaemon daemon = new AgentDaemon(parts, version, text, interfaceName);
        try {
            daemon.begin(listen);
        } catch (RuntimeException e) {
            daemon.close();
            throw e;
        }
        return daemon;
    }

    private void begin(ListenAddresses listen) {
        // Restore the last known peers first, so the machine is back in its mesh before it hears from anyone.
        Snapshot lastKnown = controlPlane().snapshot();
        announcement.resume(lastKnown);
        parts.reconciler().view(lastKnown);
        parts.reconciler().start();
        parts.planes().onChange(announcement::announcePlane);
        parts.starter().accept(announcement.currentFacts());
        controlPlane().reportGuests(routing()::guestContacts);
        controlPlane().reportTunnels(() -> links(controlPlane().snapshot()).report());
        parts.reconciler().onUnderlayChange(() -> {
            checkAddressesSoon();
            parts.hints().networkChanged();
            routesSoon.ask();
            namesSoon.ask();
        });
        parts.reconciler().onStatusChange(() -> {
            announceNow.ask();
            namesSoon.ask();
            stateNow.ask();
            routesSoon.ask();
        });
        parts.reconciler().onPaths(report -> {
            parts.hints().see(report);
            controlPlane().see(report.path());
            if (addresses.mayChangeWith(parts.reconciler().paths())) {
                checkAddressesSoon();
            }
        });
        Loops.Loop changes = Loops.ofProcess().open("changes");
        subscription = controlPlane().subscribe((snapshot, events) -> changes.run(() -> changed(snapshot)));
        parts.hints().start(controlPlane()::snapshot);
        parts.health().register(this::diagnose);
        parts.health().traceWith((snapshot, found) -> AgentFindings.traced(found, parts, links(snapshot)));
        server = AgentServer.start(this, listen);
        every("checks", PERIODIC_CHECK_SECONDS, this::runPeriodicChecks);
        every("network-poll", ADDRESSES_SECONDS, () -> {
            addresses.mayHaveChanged();
            // The kernel's reports do not cover routing rules.
            routesSoon.ask();
        });
        routesSoon.ask();
        // The resolver listens on the interface's addresses.
        onInterfaceUp(namesSoon::ask);
    }

    private void every(String name, int seconds, Runnable task) {
        Loops.Loop loop = Loops.ofProcess().open(name);
        worker.scheduleWithFixedDelay(() -> loop.run(task), seconds, seconds, TimeUnit.SECONDS);
    }

    /** Runs on the control plane's thread. */
    private void changed(Snapshot snapshot) {
        parts.reconciler().view(snapshot);
        parts.planes().follow(snapshot);
        if (rotation.isRetired(snapshot)) {
            rotateNow.ask();
        }
        namesSoon.ask();
        if (announcement.see(snapshot.reach())) {
            announceNow.ask();
        }
    }

    /** Begins to ask the router. Only the launcher calls this, so that a daemon made of fakes never does. */
    void mapPorts(AgentConfig config) {
        PortMapKeeper keeper =
                new PortMapKeeper(controlPlane().snapshot().self(), config.listenPort(), config.controlPort());
        portMaps = keeper;
        keeper.start(
                () -> controlPlane().snapshot().view().members().stream()
                        .anyMatch(member -> member.status().isPresent()
                                && parts.reconciler().paths().unreached().contains(member.id())),
                mapping -> {
                    parts.facts().mapping(mapping);
                    announceNow.ask();
                    stateNow.ask();
                });
        stateNow.ask();
    }

    private void stateFacts() {
        PortMapKeeper keeper = portMaps;
        if (keeper != null) {
            RoutingStatus routing = routing().status();
            Gateway gateway = routing == null ? null : routing.gateway();
            keeper.receiveGuestsAt(gateway == null ? 0 : gateway.port());
        }
        announcement.stateFacts();
        alerts().ifPresent(AlertControl::announce);
    }

    private void checkAddressesSoon() {
        addresses.mayHaveChanged();
        addressesSoon.ask();
    }

    private void checkRoutes() {
        parts.routes().check(controlPlane().snapshot(), parts.reconciler().silentMembers());
    }

    private void runPeriodicChecks() {
        parts.facts().runsTwice(cloneEvidence.check(controlPlane().status().counters()));
        announceIfChanged();
        rotation.replaceIfRetired();
        stateFacts();
        // Another program may have changed the hosts file.
        namesSoon.ask();
    }

    /** The control plane skips facts that it has already announced. */
    private void announceIfChanged() {
        try {
            long asked = loopWatch.asked();
            announcement.announceFacts().whenComplete((snapshot, failure) -> {
                loopWatch.answered(asked);
                loopListener.run();
                if (failure != null) {
                    LOG.warn("cannot announce the addresses of this machine", failure);
                }
            });
        } catch (RuntimeException e) {
            LOG.warn("cannot look at the addresses of this machine", e);
        }
    }

    @Override
    public PlaneControl planes() {
        return parts.planes();
    }

    @Override
    public RunningSettings settings() {
        return parts.settings();
    }

    @Override
    public String dnsObstacle() {
        return parts.names().obstacle();
    }

    @Override
    public SignedRulesControl rules() {
        return new SignedRulesControl(controlPlane(), parts.reconciler(), parts.health());
    }

    @Override
    public Optional<RendezvousControl> rendezvous() {
        return parts.rendezvous();
    }

    @Override
    public Optional<Path> stateFile(String name) {
        return Optional.of(parts.settings().paths().stateFolder().resolve(name));
    }

    @Override
    public Optional<AlertControl> alerts() {
        return parts.alerts();
    }

    @Override
    public DomainConsent consent() {
        return parts.names().consent();
    }

    @Override
    public List<ServerTrial> tryServers(DnsServers servers) {
        return parts.names().tryServers(controlPlane().snapshot(), nameDuties(), servers);
    }

    @Override
    public RoutingMachine routing() {
        return new LocalRouting(parts.reconciler(), parts.health(), controlPlane(), this::links);
    }

    @Override
    public CompletableFuture<RotationJson> rotateKey() {
        return rotation.rotate(controlPlane().snapshot().standing());
    }

    @Override
    public ManualSource.Outcome locate(Supplier<Optional<Member>> member, PublicEndpoint where)
            throws InterruptedException {
        return parts.hints().manual().locate(member, where);
    }

    @Override
    public List<Service> services() {
        return announcement.services();
    }

    @Override
    public CompletableFuture<Snapshot> announceServices(List<Service> wanted) {
        return announcement.announceServices(wanted);
    }

    @Override
    public int maxServices() {
        return parts.facts().maxServices();
    }

    @Override
    public List<String> failures() {
        return Stream.concat(loopWatch.failures().stream(), loops.failures().stream())
                .toList();
    }

    /** Lets these loops count for the agent's health. */
    void answerFor(Loops watched) {
        loops = watched;
    }

    @Override
    public void writeMetrics(MetricsText text) {
        loopWatch.write(text);
        Map<Labels, Long> failed = new LinkedHashMap<>();
        loops.failedTurns().forEach((task, count) -> failed.put(Labels.of("task", task), count));
        text.counters("weft_task_failures_total", "Runs of the agent's recurring tasks that have failed.", failed);
        parts.metrics().accept(text);
    }

    /** Sets the listener to call each time the control plane's event loop responds; it is polled every few seconds. */
    void onLoopAnswer(Runnable listener) {
        loopListener = listener;
    }

    /** Calls the listener once, as soon as the interface is healthy. */
    void onInterfaceUp(Runnable listener) {
        if (interfaceProblem().isEmpty()) {
            listener.run();
        } else {
            try {
                worker.schedule(() -> onInterfaceUp(listener), INTERFACE_POLL_MILLIS, TimeUnit.MILLISECONDS);
            } catch (RejectedExecutionException e) {
                LOG.debug("the agent is shutting down before its interface came up");
            }
        }
    }

    /** Blocks until a stop is requested. */
    void awaitStop() {
        Surroundings.current().awaitUnlessInterrupted(stopAsked, Surroundings.FOREVER);
    }

    @Override
    public String version() {
        return version;
    }

    @Override
    public AnswerText text() {
        return text;
    }

    @Override
    public String interfaceName() {
        return interfaceName;
    }

    @Override
    public String interfaceProblem() {
        return parts.health().evidence(Code.INTERFACE_BROKEN);
    }

    @Override
    public ControlPlane controlPlane() {
        return parts.controlPlane();
    }

    @Override
    public PlanJson plan() {
        return InterfaceJson.plan(
                parts.reconciler().plan(), parts.reconciler().status().skipped());
    }

    @Override
    public List<ExplanationJson.PeerChangeJson> peerChanges(NodeId member) {
        return InterfaceJson.peerChanges(parts.reconciler().history().of(member));
    }

    @Override
    public Links links(Snapshot snapshot) {
        return AgentFindings.links(
                this,
                snapshot,
                parts.reconciler(),
                parts.facts().runsTwice(),
                parts.routes().last().cutOff());
    }

    @Override
    public Health health() {
        return parts.health();
    }

    private List<Finding> diagnose(Snapshot snapshot, ControlPlaneStatus status) {
        List<Finding> found =
                new ArrayList<>(failures().stream().map(Code.AGENT_STUCK::found).toList());
        found.addAll(
                PlaneFindings.of(snapshot, status, parts.settings().paths().stateFolder(), announcement::endpoints));
        found.addAll(AgentFindings.of(parts, rules(), addresses.now(), links(snapshot)));
        return found;
    }

    /** Names and routes cost work for every member, so changes that come close together share it. */
    private long restMillis() {
        return 2 * Reconciler.restMillis(controlPlane().snapshot());
    }

    private void updateNames() {
        parts.names().update(controlPlane().snapshot(), nameDuties());
    }

    @Override
    public void down() {
        parts.names().remove(controlPlane().snapshot());
        parts.reconciler().tearDown();
        releasePorts();
    }

    /** Asks the router to close what it has mapped. */
    void releasePorts() {
        Optional.ofNullable(portMaps).ifPresent(PortMapKeeper::release);
    }

    @Override
    public void stop() {
        stopAsked.complete(null);
    }

    /** Call it before {@link #close}, unless the agent ends because it has failed. */
    void giveNotice() {
        announcement.giveNotice(parts.settings().purposeOfStop());
    }

    /** Stops everything and leaves the interface as it is. May be called twice. */
    @Override
    public void close() {
        if (closed.getAndSet(true)) {
            return;
        }
        stopAsked.complete(null);
        if (server != null) {
            quietly(server::close);
        }
        if (subscription != null) {
            quietly(subscription::close);
        }
        endWorker();
        parts.alerts().ifPresent(AlertControl::close);
        quietly(parts.names()::close);
        Optional.ofNullable(portMaps).ifPresent(PortMapKeeper::close);
        quietly(parts.hints()::close);
        quietly(parts.planes()::stopFollowing);
        quietly(parts.reconciler()::close);
        quietly(parts.controlPlane()::close);
    }

    /** A task that is still running would otherwise write names after the agent has ended. */
    private void endWorker() {
        worker.shutdownNow();
        try {
            var _ = worker.awaitTermination(CLOSE_WITHIN_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** A component that fails to stop must not keep the others from stopping. */
    private static void quietly(Runnable action) {
        try {
            action.run();
        } catch (RuntimeException e) {
            LOG.error("a part of the agent did not stop", e);
        }
    }
}
