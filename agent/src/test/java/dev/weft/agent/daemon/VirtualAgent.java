package dev.weft.agent.daemon;

import dev.weft.agent.announcement.FactsSource;
import dev.weft.agent.cli.CommandText;
import dev.weft.agent.cli.command.Version;
import dev.weft.agent.config.AgentConfig;
import dev.weft.agent.diagnosis.RouteWatch;
import dev.weft.agent.dns.DnsSettings;
import dev.weft.agent.dns.NameService;
import dev.weft.agent.endpoint.EndpointSources;
import dev.weft.agent.finding.Health;
import dev.weft.agent.hook.EventHook;
import dev.weft.agent.hook.RecordingHook;
import dev.weft.agent.hosts.HostKeyPublisher;
import dev.weft.agent.hosts.HostsKeeper;
import dev.weft.agent.http.AgentServer;
import dev.weft.agent.http.connection.ListenAddresses;
import dev.weft.agent.http.json.EventJson;
import dev.weft.agent.kernel.InterfaceConfig;
import dev.weft.agent.os.Clock;
import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.path.simulated.Computer;
import dev.weft.agent.plane.PlaneKeeper;
import dev.weft.agent.portmap.PortMapping;
import dev.weft.agent.reconcile.LocalSettings;
import dev.weft.agent.reconcile.Reconciler;
import dev.weft.agent.reconcile.SettingsRules;
import dev.weft.controlplane.FeatureLevel;
import dev.weft.controlplane.identity.IdentityKeys;
import dev.weft.controlplane.nodeplane.NodePlane;
import dev.weft.controlplane.nodeplane.NodePlaneConfig;
import dev.weft.controlplane.nodeplane.StoredContacts;
import dev.weft.controlplane.nodeplane.VirtualSockets;
import dev.weft.controlplane.underlay.Underlay;
import dev.weft.controlplane.virtual.VirtualProcess;
import dev.weft.program.json.Json;
import java.lang.reflect.Field;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Starts and ends a real {@link AgentDaemon} as {@link AgentLauncher} does, without names, TCP and searches. */
public final class VirtualAgent {
    private static final long RECONCILER_LAG_MILLIS = 100;

    private final VirtualProcess process = VirtualProcess.current();
    private final Computer computer;
    private final RunningSettings running;
    private final NodePlane node;
    private final EventHook hook;
    private final Reconciler reconciler;
    private final Health health = new Health();
    private final AgentDaemon daemon;

    /** @param events gets the data of each event of {@code /v1/events}, which a socket would bring in real time */
    public VirtualAgent(
            Computer computer, RunningSettings running, Consumer<String> events, Consumer<String> hookInputs) {
        this.computer = computer;
        this.running = running;
        if (running.isRestarting()) {
            running.beginAgain();
        }
        AgentPaths paths = running.paths();
        AgentConfig config = running.config();
        node = NodePlane.open(paths.stateFolder(), NodePlaneConfig.of(new InetSocketAddress(config.controlPort())));
        Path keyFile = paths.stateFolder().resolve(IdentityKeys.FOLDER).resolve(IdentityKeys.WIREGUARD_FILE);
        InterfaceConfig mesh = new InterfaceConfig(
                config.interfaceName(),
                config.listenPort(),
                keyFile,
                1_420,
                node.wireguardPublicKey(),
                config.keepaliveSeconds(),
                config.relay());
        Machine machine = computer.kernel().machine();
        reconciler = new Reconciler(
                machine,
                new LocalSettings(
                        paths.stateFolder(), mesh, config.controlPort(), 0, new SettingsRules(config.rules(), null)),
                health,
                Clock.system(),
                Reconciler.DEFAULT_POLL_MILLIS);
        PlaneKeeper keeper = new PlaneKeeper(
                node,
                config.planes(),
                paths.stateFolder(),
                Underlay.SYSTEM,
                () -> Instant.ofEpochSecond(Clock.system().epochSeconds()));
        hook = RecordingHook.into(hookInputs);
        hook.follow(keeper.planes());
        keeper.planes()
                .subscribe((snapshot, news) ->
                        EventJson.of(news, snapshot).forEach(event -> events.accept(Json.text(event))));
        daemon = AgentDaemon.start(
                parts(machine, keeper),
                Version.text(),
                new CommandText(),
                config.interfaceName(),
                ListenAddresses.on(paths.socket()));
        running.started();
        reconcile();
    }

    private AgentDaemon.Parts parts(Machine machine, PlaneKeeper keeper) {
        Path state = running.paths().stateFolder();
        String interfaceName = running.config().interfaceName();
        FactsSource facts = new FactsSource(running.config(), node.wireguardPublicKey()).with(() -> {
            Map<String, String> attributes = new TreeMap<>(keeper.attributes());
            attributes.putAll(reconciler.status().attributes());
            attributes.put(FeatureLevel.ATTRIBUTE, Integer.toString(FeatureLevel.CURRENT));
            return attributes;
        });
        facts.mapping(PortMapping.NONE);
        return new AgentDaemon.Parts(
                keeper.planes(),
                first -> {
                    keeper.planes().start(first);
                    computer.listen(VirtualSockets.drive(node)::deliver);
                },
                machine,
                reconciler,
                health,
                facts,
                node::changeWireguardKey,
                keeper,
                new NameService(
                        new HostsKeeper(null, state, Clock.system()),
                        null,
                        new HostKeyPublisher(null, node::governance),
                        DnsSettings.DEFAULT,
                        interfaceName,
                        List::of,
                        health),
                new EndpointSources(new StoredContacts(state), List.of(), reconciler::hints, node::call),
                Optional.empty(),
                new RouteWatch(computer.kernel(), computer.kernel(), "weft-absent"),
                running,
                hook::writeMetrics);
    }

    private void reconcile() {
        process.after(
                Math.min(
                        RECONCILER_LAG_MILLIS,
                        reconciler.turn() - Clock.system().monotonicMillis()),
                this::reconcile);
    }

    /** The settings for the next start, if a command has asked for one. */
    public Optional<RunningSettings> restart() {
        return Optional.of(running).filter(settings -> !process.hasEnded() && settings.isRestarting());
    }

    public void stop() {
        process.run(() -> {
            daemon.giveNotice();
            daemon.close();
            hook.close();
        });
        process.end();
        computer.listen(null);
    }

    /** Closes only what the kernel would: sockets and files. */
    public void kill() {
        if (process.hasEnded()) {
            return;
        }
        process.end();
        computer.listen(null);
        node.close();
        try {
            Field server = AgentDaemon.class.getDeclaredField("server");
            server.setAccessible(true);
            ((AgentServer) server.get(daemon)).close();
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("the daemon has changed", e);
        }
    }
}
