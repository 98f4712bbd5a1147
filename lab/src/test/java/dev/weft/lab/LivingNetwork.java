package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.decision.json.InviteJson;
import dev.weft.agent.decision.json.InviteRequestJson;
import dev.weft.agent.http.client.AgentClient;
import dev.weft.agent.http.json.PlanJson;
import dev.weft.agent.http.json.StatusJson;
import dev.weft.agent.testing.OpenRules;
import dev.weft.controlplane.identity.Ipv4Range;
import dev.weft.controlplane.identity.RecoveryPhrase;
import dev.weft.controlplane.nodeplane.Enrolment;
import dev.weft.lab.network.Faults;
import dev.weft.lab.network.LabState;
import dev.weft.lab.process.LabTool;
import dev.weft.lab.process.Launcher;
import dev.weft.lab.process.NodeFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A lab network to which things happen, as they do over the years: machines join, are reinstalled, renamed and
 * restored. node1 is the founder. Each machine answers on {@link #PORTS} by TCP and UDP.
 */
final class LivingNetwork extends TestLab {
    static final List<Integer> PORTS = List.of(7_001, 7_002);

    private final Path scratch;
    private int backups;
    private final Map<Integer, Process> servers = new HashMap<>();
    private final Map<Integer, StatusJson.NodeJson> identities = new HashMap<>();

    /** A port of a machine, as another one addresses it. */
    record PortProbe(int from, int to, String protocol, int port) {}

    LivingNetwork(String name, int hosts, Path scratch) {
        this(name, hosts, scratch, Launcher.find());
    }

    LivingNetwork(String name, int hosts, Path scratch, Launcher version) {
        this(name, hosts, scratch, version, null);
    }

    LivingNetwork(String name, int hosts, Path scratch, Launcher version, @Nullable RecoveryPhrase recovery) {
        super(name, hosts, Start.HOSTS);
        this.scratch = scratch;
        runFromNowOn(version);
        try {
            Enrolment.found(folder(1).state(), "lab", Ipv4Range.DEFAULT, recovery);
            start(1);
        } catch (RuntimeException | AssertionError e) {
            close();
            throw e;
        }
    }

    /** Chooses the version of the agents and commands that start later. */
    void runFromNowOn(Launcher version) {
        lab = new Lab(lab.folder(), version);
    }

    NodeFolder folder(int node) {
        return lab.folder().node("node" + node);
    }

    AgentClient agent(int node) {
        return new AgentClient(folder(node).socket());
    }

    StatusJson status(int node) {
        return agent(node).get("/v1/status", StatusJson.class);
    }

    boolean runs(int node) {
        return lab.agents().runs(lab.node(node));
    }

    /** The machine's identity when its agent last started. */
    StatusJson.NodeJson identity(int node) {
        return Objects.requireNonNull(identities.get(node));
    }

    /** Runs a command that must succeed, and returns all that it prints. */
    String weft(int node, String... arguments) {
        LabTool.Outcome outcome = lab.attempt(
                node, Stream.concat(Stream.of("weft"), Stream.of(arguments)).toList());
        assertThat(outcome.exitCode()).as(outcome.toString()).isZero();
        return outcome.errors() + outcome.output();
    }

    /** Writes the lines to a file, and returns its path. */
    String file(String... lines) {
        return write(scratch.resolve("office.rules"), OpenRules.of(lines));
    }

    private static String write(Path file, String... lines) {
        try {
            return Files.writeString(file, String.join("\n", lines)).toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Installs a machine from nothing, and lets it join with these settings. */
    void install(int node, int inviter, boolean admin, String... settings) {
        enrol(node, inviter, admin, settings);
        start(node);
    }

    /** Like {@link #install}, but does not start the agent. */
    void enrol(int node, int inviter, boolean admin, String... settings) {
        enrol(
                node,
                agent(inviter)
                        .post("/v1/invites", new InviteRequestJson(600L, 1, admin), InviteJson.class)
                        .token(),
                settings);
    }

    void enrol(int node, String token, String... settings) {
        powerOff(node);
        if (identities.containsKey(node)) {
            state(node).clear();
        }
        write(folder(node).config().resolve("weft.toml"), settings);
        Enrolment.join(folder(node).state(), token);
    }

    void powerOff(int node) {
        lab.cutPower(node);
        servers.remove(node);
    }

    /** Copies the state of a stopped agent, and returns the copy. */
    StateCopy backUp(int node) {
        StateCopy backup = state(node);
        backup.make();
        return backup;
    }

    private StateCopy state(int node) {
        return new StateCopy(folder(node).state(), scratch.resolve("backup" + ++backups));
    }

    /** Restarts the agent with other settings. */
    void configure(int node, String... settings) {
        stop(node);
        write(folder(node).config().resolve("weft.toml"), settings);
        start(node);
    }

    void stop(int node) {
        lab.end(List.of(node), false);
    }

    /** Starts the agent, and waits until it has joined and announced itself. */
    void start(int node) {
        try {
            if (!servers.containsKey(node)) {
                servers.put(node, LabPorts.open(lab, node, List.of(), PORTS.get(0), PORTS.get(1)));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        long starts = starts(node);
        lab.start(List.of(node));
        await(
                node,
                "node" + node + " has joined",
                () -> starts(node) > starts && !status(node).node().standing().equals("joining"));
        identities.put(node, status(node).node());
    }

    private long starts(int node) {
        return log(node).lines().filter(line -> line.contains("node.started")).count();
    }

    String log(int node) {
        try {
            return Files.exists(folder(node).agentLog())
                    ? Files.readString(folder(node).agentLog())
                    : "";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Cuts one machine off from all others. */
    void isolate(int node) {
        List<Integer> others = lab.state().nodes().stream()
                .map(LabState.Node::number)
                .filter(other -> other != node)
                .toList();
        lab.changeFaults(faults -> faults.withGroups(List.of(others, List.of(node))));
    }

    void heal() {
        lab.changeFaults(faults -> Faults.NONE);
    }

    void await(int node, String what, BooleanSupplier condition) {
        LabWait.await(lab, node, what, condition);
    }

    /** Waits until these agents hold the same ledger, and have nothing left to do to their interfaces. */
    void settle(List<Integer> nodes) {
        await(
                nodes.get(0),
                nodes + " settle",
                () -> nodes.stream()
                                        .map(node -> status(node).ledger().digest())
                                        .distinct()
                                        .count()
                                == 1
                        && nodes.stream()
                                .allMatch(node -> agent(node).get("/v1/plan", PlanJson.class).steps().stream()
                                        .allMatch(step -> step.step().equals("change-peer"))));
    }

    static List<PortProbe> portProbes(int from, int to) {
        return PORTS.stream()
                .flatMap(port -> Stream.of("tcp", "udp").map(protocol -> new PortProbe(from, to, protocol, port)))
                .toList();
    }

    /** The ports of these machines that one machine can reach, over IPv4 or IPv6. */
    Set<PortProbe> reachable(int from, Collection<Integer> receivers) {
        Map<String, PortProbe> targets = new HashMap<>();
        for (int to : receivers) {
            for (PortProbe probe : from == to ? List.<PortProbe>of() : portProbes(from, to)) {
                Stream.of(identity(to).meshIp4(), identity(to).meshIp6())
                        .forEach(address -> targets.put(probe.protocol() + " " + address + " " + probe.port(), probe));
            }
        }
        return LabPorts.reachable(lab, from, List.copyOf(targets.keySet())).stream()
                .map(targets::get)
                .collect(Collectors.toSet());
    }

    /** Waits until exactly these ports, such as {@code 7001/tcp}, of one machine are open to another. */
    void awaitOpen(int from, int to, String... ports) {
        await(
                to,
                "node" + from + " reaches " + List.of(ports) + " of node" + to,
                () -> reachable(from, List.of(to)).stream()
                        .map(probe -> probe.port() + "/" + probe.protocol())
                        .collect(Collectors.toSet())
                        .equals(Set.of(ports)));
    }

    @Override
    public void close() {
        servers.values().forEach(Process::destroyForcibly);
        super.close();
    }
}
