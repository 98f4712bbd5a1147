package dev.weft.agent.path.simulated;

import dev.weft.agent.announcement.FactsSource;
import dev.weft.agent.announcement.OwnAddresses;
import dev.weft.agent.config.AgentConfig;
import dev.weft.agent.endpoint.ManualSource;
import dev.weft.agent.finding.Health;
import dev.weft.agent.kernel.InterfaceConfig;
import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.path.Candidates;
import dev.weft.agent.path.Hints;
import dev.weft.agent.portmap.PortMapping;
import dev.weft.agent.reconcile.LocalSettings;
import dev.weft.agent.reconcile.Reconciler;
import dev.weft.agent.reconcile.SettingsRules;
import dev.weft.agent.tcp.SteppedFallback;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.FeatureLevel;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.nodeplane.NodePlane;
import dev.weft.controlplane.nodeplane.core.NodeCore;
import dev.weft.controlplane.nodeplane.step.CoreConfig;
import dev.weft.controlplane.nodeplane.step.Step;
import dev.weft.controlplane.rules.OwnRules;
import dev.weft.controlplane.time.Moment;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** One run of an agent: the real cores and reconciler, joined as the daemon joins them, with alarms for its threads. */
final class Agent {
    /** The longest that a thread takes to react. */
    private static final int MAX_LAG_MILLIS = 30;

    /** What a newcomer needs for its first interface, since Java has yet to load those classes. */
    private static final int FIRST_PASS_MILLIS = 500;

    final NodeCore core;
    final Reconciler reconciler;

    /** A frozen agent does nothing, and a killed one stays frozen. */
    boolean isFrozen;

    private final Node node;
    private final Host host;
    private final World world;
    private final FactsSource facts;
    private final OwnAddresses addresses;
    private final SteppedFallback tcp;
    private final Timeline.Alarm planeThread;
    private final Timeline.Alarm reconcilerThread;
    private final Timeline.Alarm announcer;
    private final Timeline.Alarm sources;
    private Snapshot snapshot;
    private long busyUntilMillis;
    private Hints hints = Hints.NONE;
    private Map<NodeId, Candidates> located = Map.of();

    Agent(Node node) {
        this.node = node;
        host = node.host;
        world = host.world;
        planeThread = alarm(() -> onCore(plane -> plane.wake(now())));
        reconcilerThread = alarm(this::turn);
        announcer = alarm(this::announce);
        sources = alarm(this::askSources);
        AgentConfig config = node.config;
        core = new NodeCore(
                CoreConfig.DEFAULT, World.CRYPTO, node.keys, node.ledger, node.contacts, world.random.split());
        if (!node.ledger.isFounded()) {
            core.awaitFirstSync();
        }
        Machine machine = host.machine();
        InterfaceConfig mesh = new InterfaceConfig(
                "wg0",
                Host.WIREGUARD_PORT,
                node.keyFile(),
                1_420,
                node.wireguardKey,
                config.keepaliveSeconds(),
                config.relay());
        reconciler = new Reconciler(
                machine,
                new LocalSettings(node.folder, mesh, Host.CONTROL_PORT, 0, new SettingsRules(OwnRules.NONE, null)),
                new Health(),
                host,
                Reconciler.DEFAULT_POLL_MILLIS);
        facts = new FactsSource(config, node.wireguardKey).with(() -> {
            Map<String, String> attributes = new TreeMap<>(reconciler.status().attributes());
            attributes.put(FeatureLevel.ATTRIBUTE, Integer.toString(FeatureLevel.CURRENT));
            return attributes;
        });
        facts.mapping(PortMapping.NONE);
        addresses = new OwnAddresses(machine, facts, () -> {
            reconciler.addressChanged();
            soon(reconcilerThread);
        });
        tcp = new SteppedFallback(member -> new TcpModel(node, world.node(member)), host.monotonicMillis());
        snapshot = read(0);
    }

    void start() {
        reconciler.view(snapshot);
        reconciler.begin();
        reconciler.onStatusChange(() -> soon(announcer));
        reconciler.onUnderlayChange(() -> {
            addresses.mayHaveChanged();
            announcer.within(300);
        });
        reconciler.onPaths(report -> {
            world.time.after(0, () -> onCore(plane -> plane.see(report.path(), now())));
            if (addresses.mayChangeWith(report.path())) {
                addresses.mayHaveChanged();
                announcer.within(300);
            }
        });
        reconciler.onPass(millis -> node.passes++);
        host.agent = datagram -> onCore(plane ->
                plane.receive((byte[]) datagram.payload(), datagram.from().toSocketAddress(), now()));
        onCore(plane -> plane.start(facts.facts(addresses.now(), snapshot.reach(), List.of()), now()));
        thaw();
    }

    void thaw() {
        isFrozen = false;
        List.of(planeThread, reconcilerThread, announcer, sources).forEach(this::soon);
    }

    private Timeline.Alarm alarm(Runnable action) {
        return world.time.new Alarm(() -> {
            if (!isFrozen) {
                world.acting = node.toString();
                action.run();
            }
        });
    }

    private void soon(Timeline.Alarm thread) {
        thread.within(1 + world.random.nextInt(MAX_LAG_MILLIS));
    }

    Moment now() {
        return new Moment(host.monotonicMillis(), host.wallMillis());
    }

    Snapshot snapshot() {
        return snapshot;
    }

    private Snapshot read(long version) {
        return new Snapshot(
                version,
                core.self(),
                core.standing(),
                core.shownView(),
                core.reachability().reach());
    }

    void onCore(Consumer<NodeCore> command) {
        if (isFrozen) {
            return;
        }
        command.accept(core);
        Step step = core.takeStep();
        step.logs().forEach(event -> world.log(node + " " + event));
        step.sends()
                .forEach(send -> host.send(
                        null, Host.CONTROL_PORT, Endpoint.of(send.address()), send.datagram().length, send.datagram()));
        if ((step.viewChanged() || !step.store().isEmpty())
                && !read(snapshot.version()).equals(snapshot)) {
            Snapshot before = snapshot;
            snapshot = read(before.version() + 1);
            if (before.standing() == Snapshot.Standing.JOINING) {
                busyUntilMillis = world.time.millis + FIRST_PASS_MILLIS;
            }
            reconciler.view(snapshot);
            soon(reconcilerThread);
            if (!before.reach().equals(snapshot.reach())) {
                soon(announcer);
            }
        }
        planeThread.setTo(Math.max(world.time.millis + 1, onTimeline(core.nextWakeMillis())));
    }

    private long onTimeline(long monotonicMillis) {
        return monotonicMillis == Long.MAX_VALUE ? monotonicMillis : monotonicMillis + host.sleptMillis;
    }

    private void turn() {
        reconcilerThread.setTo(world.time.millis < busyUntilMillis ? busyUntilMillis : onTimeline(reconciler.turn()));
    }

    private void announce() {
        onCore(plane -> plane.announce(facts.facts(addresses.now(), snapshot.reach(), List.of()), now()));
        announcer.within(10_000);
    }

    void useKey(PublicKey32 key) {
        facts.useKey(key);
        reconciler.settings().useKey(key);
        announce();
    }

    void locate(NodeId member, InetAddress address) {
        located = Map.of(member, new Candidates(List.of(new Endpoint(address, Host.CONTROL_PORT)), List.of(), true));
        world.time.after(1_000L * ManualSource.CALL_SECONDS, () -> located = Map.of());
    }

    private void askSources() {
        Hints next = Hints.of(node.contacts)
                .with(located, snapshot.view())
                .withTcp(tcp.poll(snapshot, node.contacts, reconciler.paths(), host.monotonicMillis()));
        if (!next.equals(hints)) {
            hints = next;
            reconciler.hints(next);
            soon(reconcilerThread);
            onCore(plane ->
                    plane.setContacts(NodePlane.contacts(plane.ledger(), next.contacts(), next.control()), now()));
        }
        located.forEach((member, candidates) -> onCore(plane -> plane.call(member, candidates.control(), now())));
        sources.within(1_000);
    }
}
