package dev.weft.agent.daemon;

import dev.weft.agent.announcement.FactsSource;
import dev.weft.agent.announcement.SlowStart;
import dev.weft.agent.config.AgentConfig;
import dev.weft.agent.diagnosis.RouteWatch;
import dev.weft.agent.dns.DnsSettings;
import dev.weft.agent.dns.NameService;
import dev.weft.agent.dns.Uplink;
import dev.weft.agent.endpoint.EndpointSources;
import dev.weft.agent.endpoint.LanSource;
import dev.weft.agent.endpoint.ManualSource;
import dev.weft.agent.endpoint.NameSource;
import dev.weft.agent.endpoint.Nat64Discovery;
import dev.weft.agent.endpoint.SuccessorSource;
import dev.weft.agent.finding.Health;
import dev.weft.agent.finding.Remedies;
import dev.weft.agent.hook.Receivers;
import dev.weft.agent.hosts.ConnectivityCheck;
import dev.weft.agent.hosts.DomainConsent;
import dev.weft.agent.hosts.HostKeyPublisher;
import dev.weft.agent.hosts.HostsKeeper;
import dev.weft.agent.hosts.MachineNames;
import dev.weft.agent.hosts.ShortNames;
import dev.weft.agent.http.EphemeralLeave;
import dev.weft.agent.http.connection.ListenAddresses;
import dev.weft.agent.http.view.AnswerText;
import dev.weft.agent.instance.FolderOwner;
import dev.weft.agent.kernel.InterfaceConfig;
import dev.weft.agent.metrics.DiskMetrics;
import dev.weft.agent.os.CommandRunner;
import dev.weft.agent.os.Host;
import dev.weft.agent.os.PortHolder;
import dev.weft.agent.os.ProcessRunner;
import dev.weft.agent.os.ServiceManager;
import dev.weft.agent.os.SpawnWatch;
import dev.weft.agent.os.SteadyTime;
import dev.weft.agent.os.TimedRunner;
import dev.weft.agent.os.machine.KernelAccess;
import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.os.network.NetworkState;
import dev.weft.agent.plane.PlaneKeeper;
import dev.weft.agent.reconcile.LocalSettings;
import dev.weft.agent.reconcile.ReconcilePass;
import dev.weft.agent.reconcile.Reconciler;
import dev.weft.agent.reconcile.SettingsRules;
import dev.weft.agent.rendezvous.RendezvousSource;
import dev.weft.agent.tcp.TcpTransport;
import dev.weft.controlplane.ControlPlane;
import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.FeatureLevel;
import dev.weft.controlplane.LocalFacts;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.IdentityKeys;
import dev.weft.controlplane.identity.KeyFileException;
import dev.weft.controlplane.metrics.Histogram;
import dev.weft.controlplane.metrics.Labels;
import dev.weft.controlplane.nodeplane.NodePlane;
import dev.weft.controlplane.nodeplane.NodePlaneConfig;
import dev.weft.controlplane.nodeplane.StoredContacts;
import dev.weft.controlplane.planes.PlaneSwitch;
import dev.weft.controlplane.surroundings.Surroundings;
import dev.weft.controlplane.time.Clock;
import dev.weft.controlplane.time.Loops;
import java.lang.ref.WeakReference;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds an agent, and runs it until a stop is requested. Clocks, chance, threads, sockets and the kernel come from the
 * caller's {@link Surroundings}, which make this thread and the following. Most start only when they have work.
 *
 * <pre>
 * main                     starts the parts, waits for the stop, and ends them; again after a change of settings
 * shutdown                 does that in its place after SIGTERM
 * weft-nodeplane           the protocol's core, its store and its UDP port; tells the listeners of each snapshot
 * weft-answers             completes the futures of the core's commands
 * weft-planning            rehearses a decision on a copy of the ledger
 * weft-tunnel-report       judges the links when somebody asks for the map of tunnels
 * weft-signatures          verifies a newcomer's entries on the spare processors
 * weft-planes              the accounts' timers and the journal; reads a static plane's file
 * weft-coordinator-client  the core of a coordinator's client, and its datagrams
 * weft-coordinator-https   that client's requests
 * plane-follower           follows the owners' order to change the plane
 * reconciler               passes over the kernel, and the paths of the tunnels
 * network-watch            passes the kernel's reports on
 * process-stream           the streams of wg, ip and nft
 * agent                    the loop: announcements, facts, key rotation, endpoints, the need for TCP, periodic checks
 * names                    the hosts file, the resolver's registration, routes that divert the mesh
 * dns-names, nat64         look up names for the sources of endpoints
 * inherited-name           looks up the DNS name of this machine's predecessor
 * rendezvous               their searches in the DHT
 * port-mapping             asks the router for ports
 * tcp-accept               the port for members without UDP
 * tcp-receive, tcp-send    one of each for a connection
 * dns, dns-lookups         the resolver's port, and its questions to other servers
 * http-activation          starts the HTTP server at the first connection
 * http                     the requests
 * decision                 one for each decision or preview, while it waits for its turn or its answer
 * http-worker              event streams, TCP ports, the end of sessions
 * alerts, alert-test       one for each address for alerts, and for the program that onEvent names
 * </pre>
 */
public final class AgentLauncher {
    private static final Logger LOG = LoggerFactory.getLogger(AgentLauncher.class);
    private static final int START_TIME_FACTOR = 10;
    private static final int CLOSING_SECONDS = 3;

    /** Short enough for the members to see the starts as a series, of which they alert people. */
    private static final int MAX_INTERFACE_SECONDS = 60;

    private AgentLauncher() {}

    /**
     * Returns when a stop is requested through the socket. SIGTERM ends the process with exit code 0.
     *
     * @param beforeStart is given the settings of each start
     */
    public static void run(
            RunningSettings settings, Consumer<AgentConfig> beforeStart, String version, AnswerText text) {
        while (true) {
            Host.current().closeAbandoned();
            beforeStart.accept(settings.config());
            Loops.ofProcess().clear();
            try {
                runOnce(settings, version, text);
            } catch (RuntimeException e) {
                if (!settings.fallsBack(String.valueOf(e.getMessage()))) {
                    throw e;
                }
                LOG.atWarn().addKeyValue("reason", e.getMessage()).log("settings.refused");
                continue;
            }
            if (!settings.isRestarting()) {
                return;
            }
            settings.beginAgain();
        }
    }

    private static void runOnce(RunningSettings running, String version, AnswerText text) {
        AgentPaths paths = running.paths();
        LOG.atInfo()
                .addKeyValue("version", version)
                .addKeyValue("name", running.config().name())
                .addKeyValue("state", paths.stateFolder())
                .log("starting");
        Machine.local().requireReady();
        NodePlane plane = open(running);
        AgentConfig config = running.config();
        AgentDaemon daemon;
        SpawnWatch spawns = new SpawnWatch(ProcessRunner.local());
        Optional<FolderOwner> owner = FolderOwner.find();
        try {
            refuseAfterLeaving(plane.snapshot(), paths);
            paths.prepareSocket(owner);
            SettingsRules rules =
                    new SettingsRules(config.rules(), paths.stateFolder().resolve(SettingsRules.FILE));
            daemon = AgentDaemon.start(
                    parts(plane, spawns, settings(plane, paths, config, rules), running, version),
                    version,
                    text,
                    config.interfaceName(),
                    listen(paths, config));
        } catch (RuntimeException e) {
            plane.close();
            throw e;
        }
        daemon.answerFor(Loops.ofProcess());
        running.started();

        ServiceManager manager = ServiceManager.of(Host.current().environment());
        AtomicBoolean ended = new AtomicBoolean();
        Runnable forgetSignal = endOnSignal(ended, daemon, manager, () -> paths.keepOwner(owner));
        daemon.onLoopAnswer(manager::alive);
        paths.keepOwner(owner);
        // An agent that cannot continue exits rather than show stale state forever; its interface stays as it is.
        CompletableFuture<String> failure =
                plane.failure().applyToEither(afterClosing(spawns.failure()), reason -> reason);
        CompletableFuture<Void> failing = failure.thenAccept(reason -> daemon.stop());
        CompletableFuture<String> startProblem = limitStart(daemon, manager);
        daemon.onInterfaceUp(() -> {
            startProblem.complete("");
            if (plane.failure().isDone()) {
                return;
            }
            if (config.mapsPorts()) {
                daemon.mapPorts(config);
            }
            notifyReady(plane.snapshot(), running);
            manager.ready(
                    "in network " + plane.snapshot().view().networkName() + ", interface " + config.interfaceName());
        });
        daemon.awaitStop();
        if (ended.compareAndSet(false, true)) {
            if (running.isRestarting()) {
                forgetSignal.run();
                manager.alive();
                if (running.givesUpPorts()) {
                    daemon.releasePorts();
                }
            } else {
                manager.stopping();
            }
            if (plane.snapshot().standing() == Snapshot.Standing.LEFT) {
                noteDeparture(plane.snapshot(), paths);
            }
            if (!failure.isDone()) {
                daemon.giveNotice();
            }
            daemon.close();
            paths.keepOwner(owner);
            LOG.info("stopped");
            if (failing.isDone()) {
                throw new AgentException(Surroundings.current().join(failure));
            }
            String problem = startProblem.getNow("");
            if (!problem.isEmpty() && !running.isRestarting()) {
                throw new AgentException(config.interfaceName() + " has not come up: " + problem);
            }
        }
    }

    /**
     * Stops the daemon if systemd has waited too long for the interface. Its own time limit would name no cause.
     *
     * @return gets that cause; complete it to call the limit off
     */
    private static CompletableFuture<String> limitStart(AgentDaemon daemon, ServiceManager manager) {
        CompletableFuture<String> startProblem = new CompletableFuture<>();
        if (manager.isPresent()) {
            // The timer cannot be cancelled, and must not keep in memory a daemon that has restarted since.
            WeakReference<AgentDaemon> starting = new WeakReference<>(daemon);
            Surroundings.current()
                    .after(
                            TimeUnit.SECONDS.toMillis(MAX_INTERFACE_SECONDS),
                            () -> Optional.ofNullable(starting.get()).ifPresent(late -> {
                                String problem = late.interfaceProblem();
                                if (!problem.isEmpty() && startProblem.complete(problem)) {
                                    late.stop();
                                }
                            }));
        }
        return startProblem;
    }

    /** Delays a failure, so that the reconciler can close what it can and tell the other members. */
    private static CompletableFuture<String> afterClosing(CompletableFuture<String> failure) {
        CompletableFuture<String> later = new CompletableFuture<>();
        failure.thenAccept(reason ->
                Surroundings.current().after(TimeUnit.SECONDS.toMillis(CLOSING_SECONDS), () -> later.complete(reason)));
        return later;
    }

    /**
     * Removes the interface and host names that a stopped agent left behind.
     *
     * @return whether there was an interface
     */
    public static boolean takeDown(AgentPaths paths, AgentConfig config) {
        Machine machine = Machine.local();
        machine.requireReady();
        try (NodePlane plane = open(paths, config)) {
            LocalSettings settings = settings(plane, paths, config, new SettingsRules(config.rules(), null));
            Health health = new Health();
            names(paths, config, dns(config, settings), plane, health, 0).remove(plane.snapshot());

            return new ReconcilePass(machine, settings, health, new SteadyTime(Clock.system()))
                    .tearDown(plane.snapshot());
        }
    }

    private static ListenAddresses listen(AgentPaths paths, AgentConfig config) {
        Endpoint local = config.httpListen();
        return new ListenAddresses(
                paths.socket(),
                paths.chatSocket().orElse(null),
                local == null ? null : local.toSocketAddress(),
                config.metricsPort());
    }

    private static DnsSettings dns(AgentConfig config, LocalSettings settings) {
        return new DnsSettings(
                new DomainConsent(config.acceptDomains(), config.declineDomains()),
                config.strictDns(),
                () -> settings.exit().isMade());
    }

    private static NameService names(
            AgentPaths paths,
            AgentConfig config,
            DnsSettings dns,
            ControlPlane plane,
            Health health,
            long startMillis) {
        // Another unit may write the names, and a machine on which this start was slow is slow to run that too.
        Path hosts = config.hostsFile();
        NetworkState network = KernelAccess.open().network();
        DomainConsent consent = dns.consent();
        return new NameService(
                new HostsKeeper(
                        hosts,
                        new ShortNames(config.shortNames()),
                        consent,
                        paths.wantedNames(),
                        Clock.system(),
                        START_TIME_FACTOR * startMillis),
                hosts == null ? null : MachineNames.of(hosts, paths.wantedNames(), consent),
                new HostKeyPublisher(config.sshHostKey(), plane::governance),
                new ConnectivityCheck(paths.wantedNames(), Clock.system()),
                dns,
                config.interfaceName(),
                network::links,
                health);
    }

    private static NodePlane open(RunningSettings running) {
        NodePlane plane = open(running.paths(), running.config());
        try {
            running.followHost(plane.snapshot());
            return plane;
        } catch (RuntimeException e) {
            plane.close();
            throw e;
        }
    }

    private static NodePlane open(AgentPaths paths, AgentConfig config) {
        return NodePlane.open(paths.stateFolder(), NodePlaneConfig.of(new InetSocketAddress(config.controlPort())));
    }

    private static AgentDaemon.Parts parts(
            NodePlane plane, CommandRunner runner, LocalSettings settings, RunningSettings running, String version) {
        AgentPaths paths = running.paths();
        AgentConfig config = running.config();
        Clock clock = Clock.system();
        TimedRunner commands = new TimedRunner(runner, clock);
        Machine machine = Machine.local(commands);
        Health health = new Health();
        Reconciler reconciler = new Reconciler(machine, settings, health, clock, Reconciler.DEFAULT_POLL_MILLIS);
        Histogram passes = new Histogram(0.005, 0.01, 0.02, 0.05, 0.1, 0.25, 0.5, 1, 2.5);
        reconciler.onPass(millis -> passes.add(millis / 1e3));
        Uplink uplink = new Uplink(dns(config, settings), plane::snapshot, clock);
        PlaneKeeper keeper = new PlaneKeeper(plane, config.planes(), paths.stateFolder(), uplink, clock);

        Receivers receivers = new Receivers(
                config.hook(),
                paths.event(),
                paths.stateFolder(),
                keeper.planes().journal(),
                keeper.planes());
        health.register((snapshot, status) -> receivers.findings());
        health.register((snapshot, status) -> running.renamed(snapshot));
        health.register()
                .set(keeper.planes().journal().damage().stream()
                        .map(AgentFindings::ofJournal)
                        .toList());
        ScheduledExecutorService loop = Surroundings.current().worker("agent");
        ManualSource manual = new ManualSource(plane, uplink::resolve, clock);
        RendezvousSource rendezvous = new RendezvousSource(loop, plane, paths.stateFolder(), uplink, health, clock);
        return new AgentDaemon.Parts(
                loop,
                keeper.planes(),
                facts -> start(keeper.planes(), config, facts),
                machine,
                reconciler,
                health,
                new FactsSource(config, plane.wireguardPublicKey(), new SlowStart(running::ageMillis), uplink::resolve)
                        .with(() -> {
                            Map<String, String> attributes = new TreeMap<>(keeper.attributes());
                            attributes.put(Service.MESH_VERSION, version);
                            attributes.put(FeatureLevel.ATTRIBUTE, Integer.toString(FeatureLevel.CURRENT));
                            attributes.putAll(reconciler.status().attributes());
                            return attributes;
                        }),
                plane::changeWireguardKey,
                keeper,
                names(paths, config, dns(config, settings), keeper.planes(), health, running.ageMillis()),
                new EndpointSources(
                        loop,
                        keeper.planes()::snapshot,
                        new StoredContacts(paths.stateFolder()),
                        List.of(
                                new NameSource(uplink::resolve, health),
                                rendezvous,
                                new LanSource(plane, KernelAccess.open().network()::links, config),
                                new SuccessorSource(plane, uplink::resolve),
                                manual,
                                new Nat64Discovery(
                                        KernelAccess.open().network(),
                                        config.interfaceName(),
                                        uplink::resolve,
                                        plane::setTranslation,
                                        health,
                                        clock),
                                new TcpTransport(
                                        loop,
                                        plane,
                                        keeper.planes()::snapshot,
                                        reconciler::paths,
                                        config,
                                        uplink,
                                        health,
                                        clock)),
                        hints -> {
                            reconciler.hints(hints);
                            Surroundings.current().join(plane.setContacts(hints.contacts(), hints.control()));
                        },
                        plane::call),
                Optional.of(manual),
                Optional.of(rendezvous),
                new RouteWatch(KernelAccess.open().network(), ProcessRunner.local(), config.interfaceName()),
                running,
                text -> {
                    receivers.writeMetrics(text);
                    DiskMetrics.write(text, paths.stateFolder());
                    commands.write(text);
                    text.histograms(
                            "weft_reconcile_seconds",
                            "How long passes over the interface took that did not fail.",
                            Map.of(Labels.NONE, passes));
                },
                Optional.of(receivers));
    }

    private static void start(PlaneSwitch plane, AgentConfig config, LocalFacts facts) {
        try {
            plane.start(facts);
        } catch (ControlPlaneException e) {
            if (e.getCause() instanceof BindException) {
                int port = config.controlPort();
                throw new AgentException(
                        PortHolder.text(port, Machine.local().ports().ofUdp(port, ""), "controlPort"));
            }
            throw e;
        }
    }

    private static LocalSettings settings(NodePlane plane, AgentPaths paths, AgentConfig config, SettingsRules rules) {
        return new LocalSettings(
                paths.stateFolder(),
                interfaceConfig(plane, paths, config),
                config.controlPort(),
                config.guestPort(),
                rules);
    }

    private static InterfaceConfig interfaceConfig(NodePlane plane, AgentPaths paths, AgentConfig config) {
        return new InterfaceConfig(
                config.interfaceName(),
                config.listenPort(),
                paths.stateFolder()
                        .toAbsolutePath()
                        .resolve(IdentityKeys.FOLDER)
                        .resolve(IdentityKeys.WIREGUARD_FILE),
                config.mtu(),
                plane.wireguardPublicKey(),
                config.keepaliveSeconds(),
                config.relay());
    }

    /** A revoked node, by contrast, may run: it removes its peers and reports why. */
    private static void refuseAfterLeaving(Snapshot snapshot, AgentPaths paths) {
        if (snapshot.standing() == Snapshot.Standing.LEFT) {
            throw new AgentException(
                    noteDeparture(snapshot, paths).text(), Remedies.JOIN_AGAIN.selecting(paths.selection()));
        }
    }

    private static Departure noteDeparture(Snapshot snapshot, AgentPaths paths) {
        Departure departure = Departure.of(snapshot);
        try {
            departure.write(paths.stateFolder());
        } catch (KeyFileException e) {
            LOG.warn("cannot note that this machine has left its network: {}", e.getMessage());
        }
        return departure;
    }

    /** The interface stays as it is, so that sessions survive a restart. */
    private static Runnable endOnSignal(
            AtomicBoolean ended, AgentDaemon daemon, ServiceManager manager, Runnable afterwards) {
        return Host.current().onSignal("shutdown", () -> {
            if (ended.compareAndSet(false, true)) {
                LOG.info("stopping on a signal");
                manager.stopping();
                if (EphemeralLeave.run(daemon)) {
                    daemon.down();
                }
                daemon.giveNotice();
                daemon.close();
                afterwards.run();
                LOG.info("stopped");
                Host.current().exitCleanly();
            }
        });
    }

    private static void notifyReady(Snapshot snapshot, RunningSettings running) {
        long tookMillis = running.ageMillis();
        LOG.atInfo()
                .addKeyValue("node", snapshot.self().shortText())
                .addKeyValue("network", snapshot.view().network().shortText())
                .addKeyValue("standing", snapshot.standing())
                .addKeyValue("members", snapshot.view().members().size())
                .addKeyValue("interface", running.config().interfaceName())
                .addKeyValue("socket", running.paths().socket())
                .addKeyValue("tookMillis", tookMillis)
                .log("ready");
    }
}
