package dev.weft.agent.daemon;

import dev.weft.agent.announcement.FactsSource;
import dev.weft.agent.announcement.OwnAddresses;
import dev.weft.agent.announcement.OwnAnnouncement;
import dev.weft.agent.announcement.OwnState;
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
import dev.weft.agent.path.PathReport;
import dev.weft.agent.plane.PlaneControl;
import dev.weft.agent.portmap.PortMapKeeper;
import dev.weft.agent.reconcile.Reconciler;
import dev.weft.agent.rendezvous.RendezvousControl;
import dev.weft.agent.routing.RoutingMachine;
import dev.weft.agent.routing.RoutingStatus;
import dev.weft.agent.routing.Statements;
import dev.weft.agent.rules.SignedRulesControl;
import dev.weft.controlplane.ControlPlane;
import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.ControlPlaneStatus;
import dev.weft.controlplane.LocalFacts;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.StopNotice;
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
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running agent: the control plane tracks the members, the reconciler keeps their tunnels, and an API exposes both.
 *
 * <p>One thread, the loop, owns what this machine announces and where it looks for members. Other threads ask it to run
 * a task, or read {@link OwnState}. It may wait for the control plane and the kernel. Names and routes have a worker,
 * because they wait for other programs.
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
    private static final long NOTICE_MILLIS = 3_000;
    private static final long ANNOUNCE_MILLIS = 5_000;
    private static final Logger LOG = LoggerFactory.getLogger(AgentDaemon.class);

    /**
     * The components of a daemon.
     *
     * @param loop is ended by the daemon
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
            ScheduledExecutorService loop,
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
            Optional<ManualSource> manual,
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
    private final ScheduledExecutorService loop;
    private final ScheduledExecutorService namesWorker = Surroundings.current().worker("names");
    private final KeyRotation rotation;
    private ControlPlane.@Nullable Subscription subscription;
    private @Nullable AgentServer server;
    private volatile @Nullable PortMapKeeper portMaps;

    private final OwnAddresses addresses;
    private final OwnAnnouncement announcement;
    private volatile OwnState own = OwnState.UNKNOWN;
    private volatile PathReport paths = PathReport.NONE;
    private volatile Loops loops = new Loops();
    private volatile Runnable loopListener = () -> {};
    private final DelayedTask addressesSoon;
    private final DelayedTask announceNow;
    private final DelayedTask stateNow;

    private final DelayedTask routesSoon =
            new DelayedTask("routes", namesWorker, ADDRESSES_SETTLE_MILLIS, this::restMillis, this::checkRoutes);
    private final DelayedTask namesSoon =
            new DelayedTask("names", namesWorker, NAMES_SETTLE_MILLIS, this::restMillis, this::updateNames);

    private final AtomicBoolean closed = new AtomicBoolean();

    private AgentDaemon(Parts parts, String version, AnswerText text, String interfaceName) {
        this.parts = parts;
        this.loop = parts.loop();
        Reconciler reconciler = parts.reconciler();
        this.addresses =
                new OwnAddresses(parts.machine(), parts.facts(), reconciler::paths, reconciler::addressChanged);
        this.announcement =
                new OwnAnnouncement(parts.controlPlane(), parts.facts(), addresses, reconciler, loop, now -> own = now);
        this.rotation = new KeyRotation(parts, announcement);
        // One network change causes several notifications; a single check after the last one covers them all.
        this.addressesSoon = new DelayedTask("addresses", loop, ADDRESSES_SETTLE_MILLIS, () -> {
            addresses.mayHaveChanged();
            announceIfChanged();
        });
        this.announceNow = new DelayedTask("announcement", loop, 0, this::announceIfChanged);
        this.stateNow = new DelayedTask("statements", loop, 0, this::stateFacts);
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
        parts.planes().onChange(this::announcePlane);
        parts.starter().accept(announcement.currentFacts());
        controlPlane().reportGuests(routing()::guestContacts);
        controlPlane().reportTunnels(() -> links(controlPlane().snapshot()).report());
        parts.hints().start();
        DelayedTask moved = new DelayedTask("network", loop, 0, parts.hints()::networkChanged);
        parts.reconciler().onUnderlayChange(() -> {
            addressesSoon.ask();
            moved.ask();
            routesSoon.ask();
            namesSoon.ask();
        });
        parts.reconciler().onStatusChange(() -> {
            announceNow.ask();
            namesSoon.ask();
            stateNow.ask();
            routesSoon.ask();
        });
        DelayedTask pathsNow =
                new DelayedTask("paths", loop, 0, () -> parts.hints().see(paths));
        parts.reconciler().onPaths(report -> {
            PathReport before = paths;
            paths = report;
            controlPlane().see(report.path());
            if (!report.equals(before)) {
                pathsNow.ask();
            }
            if (!report.path().sessions().equals(before.path().sessions())) {
                addressesSoon.ask();
            }
        });
        DelayedTask changed = new DelayedTask("changes", loop, 0, this::changed);
        // A revocation reaches the kernel without waiting for the loop.
        subscription = controlPlane().subscribe((snapshot, events) -> {
            parts.reconciler().view(snapshot);
            changed.ask();
            namesSoon.ask();
        });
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
        Loops.Loop turns = Loops.ofProcess().open(name);
        loop.scheduleWithFixedDelay(() -> turns.run(task), seconds, seconds, TimeUnit.SECONDS);
    }

    /** Requests, the launcher and a router's answers are few at a time, which bounds the queue. */
    private <T> CompletableFuture<T> onLoop(Supplier<T> task) {
        try {
            return CompletableFuture.supplyAsync(task, loop);
        } catch (RejectedExecutionException e) {
            return CompletableFuture.failedFuture(new ControlPlaneException("the agent is stopping", e));
        }
    }

    private void changed() {
        Snapshot snapshot = controlPlane().snapshot();
        parts.planes().follow(snapshot);
        rotation.replaceIfRetired();
        if (announcement.see(snapshot.reach())) {
            announceIfChanged();
        }
    }

    /** Other members judge this machine by the plane that it announces. */
    private void announcePlane() {
        try {
            Statements.await(onLoop(announcement::announceFacts).thenCompose(stored -> stored), ANNOUNCE_MILLIS);
        } catch (RuntimeException e) {
            LOG.warn("cannot announce the control plane of this machine yet", e);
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
                mapping -> onLoop(() -> {
                    parts.facts().mapping(mapping);
                    announceIfChanged();
                    stateNow.ask();
                    return mapping;
                }));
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
    public RotationJson rotateKey() {
        return Statements.await(onLoop(rotation::rotate));
    }

    @Override
    public ManualSource.Outcome locate(Supplier<Optional<Member>> member, PublicEndpoint where)
            throws InterruptedException {
        return parts.manual().orElseThrow().locate(member, where);
    }

    @Override
    public void changeServices(UnaryOperator<List<Service>> change) {
        Statements.await(onLoop(() -> {
            announcement.changeServices(change);
            return change;
        }));
    }

    @Override
    public int maxServices() {
        return own.maxServices();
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
                loop.schedule(() -> onInterfaceUp(listener), INTERFACE_POLL_MILLIS, TimeUnit.MILLISECONDS);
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
                own.runsTwice(),
                parts.routes().last().cutOff());
    }

    @Override
    public Health health() {
        return parts.health();
    }

    private List<Finding> diagnose(Snapshot snapshot, ControlPlaneStatus status) {
        List<Finding> found =
                new ArrayList<>(failures().stream().map(Code.AGENT_STUCK::found).toList());
        found.addAll(PlaneFindings.of(snapshot, status, parts.settings().paths().stateFolder(), own::endpoints));
        found.addAll(AgentFindings.of(parts, rules(), own, links(snapshot)));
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
        Statements.await(
                CompletableFuture.runAsync(
                        () -> parts.names().remove(controlPlane().snapshot()), namesWorker),
                Surroundings.FOREVER);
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
        StopNotice.Purpose purpose = parts.settings().purposeOfStop();
        try {
            Statements.await(
                    onLoop(() -> announcement.giveNotice(purpose)).thenCompose(stored -> stored), NOTICE_MILLIS);
        } catch (RuntimeException e) {
            LOG.atInfo().addKeyValue("reason", e.getMessage()).log("stop.unannounced");
        }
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
        end(loop);
        end(namesWorker);
        parts.alerts().ifPresent(AlertControl::close);
        quietly(parts.names()::close);
        Optional.ofNullable(portMaps).ifPresent(PortMapKeeper::close);
        quietly(parts.hints()::close);
        quietly(parts.planes()::stopFollowing);
        quietly(parts.reconciler()::close);
        quietly(parts.controlPlane()::close);
    }

    /** A task that is still running would otherwise write names after the agent has ended. */
    private static void end(ScheduledExecutorService worker) {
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
