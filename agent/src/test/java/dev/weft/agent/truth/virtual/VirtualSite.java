package dev.weft.agent.truth.virtual;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.access.virtual.VirtualTime;
import dev.weft.agent.cli.CommandRun;
import dev.weft.agent.config.AgentConfigReader;
import dev.weft.agent.daemon.AgentPaths;
import dev.weft.agent.daemon.RunningSettings;
import dev.weft.agent.daemon.VirtualAgent;
import dev.weft.agent.http.client.AgentClient;
import dev.weft.agent.http.json.StatusJson;
import dev.weft.agent.path.simulated.Computer;
import dev.weft.agent.path.simulated.World;
import dev.weft.agent.testing.Folders;
import dev.weft.agent.truth.Site;
import dev.weft.controlplane.coordinator.service.SimulatedCoordinator;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.time.Loops;
import dev.weft.controlplane.time.SystemTime;
import dev.weft.controlplane.virtual.VirtualProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;

/** Real daemons on modelled kernels with a modelled WireGuard. {@code VirtualSites} makes it. */
public final class VirtualSite implements Site {
    /** What a restart within the process takes. */
    private static final long RESTART_MILLIS = 1_500;

    private final Path folder;
    private final Wires wires;
    private final SimulatedCoordinator coordinator;
    private final Map<Integer, VirtualProcess> processes = new HashMap<>();
    private final Map<Integer, VirtualAgent> agents = new TreeMap<>();
    private final Set<Integer> unplugged = new HashSet<>();
    private final List<Told> told = new ArrayList<>();

    public VirtualSite(Path folder, int size, long seed) {
        this.folder = folder;
        VirtualTime.begin(seed, pauseMillis -> restartIfAsked());
        wires = new Wires(new World(folder, seed), size);
        for (int node = 1; node <= size; node++) {
            write(node, "weft.toml", "name = \"node" + node + "\"\n");
        }
        weft(
                1,
                "init",
                "--network",
                "home",
                "--range",
                "10.86.0.0/16",
                "--no-start",
                "--recovery-file",
                folder.resolve("phrase").toString());
        start(1);
        pass(2_000);
        String network = new AgentClient(socket(1))
                .get("/v1/status", StatusJson.class)
                .network()
                .id();
        String token = CommandRun.print(folderOf(1), "invite", "--uses", Integer.toString(size - 1));
        for (int node = 2; node <= size; node++) {
            CommandRun join = CommandRun.withInput(token, folderOf(node), "join", "-", "--no-start");
            assertThat(join.exitCode()).as(join.err()).isZero();
            start(node);
            pass(2_000);
        }
        coordinator =
                new SimulatedCoordinator(NetworkId.parse(network), new BouncyCastleCrypto(), seed, SystemTime.now());
        start(COORDINATOR);
        pass(15_000);
        told.clear();
    }

    private Path folderOf(int node) {
        return folder.resolve("node" + node);
    }

    private void start(int node) {
        if (node == COORDINATOR) {
            processes.put(node, wires.startCoordinator(coordinator));
        } else {
            AgentPaths paths = new AgentPaths(
                    folderOf(node).resolve("state"),
                    socket(node),
                    folderOf(node).resolve("weft.toml"));
            start(
                    node,
                    new RunningSettings(
                            paths, AgentConfigReader.read(paths.configFile(), "node" + node), () -> "node" + node));
        }
    }

    private void start(int node, RunningSettings settings) {
        VirtualProcess process = wires.process(node);
        processes.put(node, process);
        process.makeCurrent();
        process.run(() -> agents.put(
                node,
                new VirtualAgent(
                        wires.computers.get(node),
                        settings,
                        event -> told.add(new Told(node, millis(), false, event)),
                        input -> told.add(new Told(node, millis(), true, input)))));
    }

    private void restartIfAsked() {
        agents.forEach((node, agent) -> agent.restart().ifPresent(settings -> {
            agent.stop();
            pass(RESTART_MILLIS);
            start(node, settings);
        }));
        pass(100);
    }

    @Override
    public int size() {
        return agents.size();
    }

    @Override
    public long millis() {
        return VirtualTime.currentTimeMillis();
    }

    @Override
    public long slackMillis() {
        return 0;
    }

    @Override
    public void pass(long millis) {
        wires.runUntil(() -> false, millis);
    }

    @Override
    public void set(int node, Fault fault, boolean isOn) {
        if (isOn) {
            begin(node, fault, wires.computers.get(node));
        } else {
            end(node, fault, wires.computers.get(node));
        }
    }

    private void begin(int node, Fault fault, Computer computer) {
        switch (fault) {
            case PAUSED -> processes.get(node).pause();
            case ROUTELESS -> wires.offline.add(node);
            case UNPLUGGED -> {
                wires.offline.add(node);
                unplugged.add(node);
                computer.unplug();
            }
            default -> {
                Optional.ofNullable(agents.get(node))
                        .ifPresent(fault == Fault.STOPPED ? VirtualAgent::stop : VirtualAgent::kill);
                processes.get(node).end();
                if (fault == Fault.POWERLESS) {
                    computer.cutPower();
                }
            }
        }
    }

    private void end(int node, Fault fault, Computer computer) {
        switch (fault) {
            case PAUSED -> processes.get(node).resume();
            case ROUTELESS -> wires.offline.remove(node);
            case UNPLUGGED -> {
                wires.offline.remove(node);
                unplugged.remove(node);
                computer.plug();
            }
            case POWERLESS -> {
                computer.cutPower();
                computer.boot();
                if (unplugged.contains(node)) {
                    computer.unplug();
                }
                start(node);
            }
            default -> start(node);
        }
    }

    @Override
    public void split(Set<Integer> side) {
        wires.side = side;
    }

    @Override
    public void backUp(int node) {
        Folders.replace(folderOf(node).resolve("state"), folderOf(node).resolve("backup"));
    }

    @Override
    public void restore(int node) {
        Folders.replace(folderOf(node).resolve("backup"), folderOf(node).resolve("state"));
    }

    @Override
    public void weft(int node, String... arguments) {
        socket(node);
        CommandRun.print(folderOf(node), arguments);
    }

    @Override
    public Path socket(int node) {
        Optional.ofNullable(processes.get(node)).ifPresent(VirtualProcess::makeCurrent);
        return folderOf(node).resolve("run/weft.sock");
    }

    @Override
    public Map<String, String> coordinator() {
        return Map.of(
                "coordinator",
                wires.computers.get(COORDINATOR).address().getHostAddress(),
                "coordinatorKey",
                SimulatedCoordinator.TLS_KEY);
    }

    @Override
    public String storeMembers(int node, String content) {
        return write(node, "members", content).toString();
    }

    private Path write(int node, String name, String content) {
        try {
            return Files.writeString(Files.createDirectories(folderOf(node)).resolve(name), content);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public boolean hasHook(int node) {
        return true;
    }

    @Override
    public boolean pings(int from, int to) {
        AtomicBoolean isAnswered = new AtomicBoolean();
        wires.computers.get(from).ping(wires.computers.get(to), () -> isAnswered.set(true));
        wires.runUntil(isAnswered::get, 1_000);
        return isAnswered.get();
    }

    @Override
    public List<Told> takeTold() {
        List<Told> taken = List.copyOf(told);
        told.clear();
        return taken;
    }

    @Override
    public void close() {
        agents.values().forEach(VirtualAgent::kill);
        wires.world.close();
        assertThat(Loops.ofProcess().failedTurns())
                .allSatisfy((task, failures) -> assertThat(failures).as(task).isZero());
    }
}
