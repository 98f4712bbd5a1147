package dev.weft.bench.fleet;

import dev.weft.agent.http.client.AgentClient;
import dev.weft.controlplane.identity.Ipv4Range;
import dev.weft.controlplane.nodeplane.Enrolment;
import dev.weft.lab.MeshStart;
import dev.weft.lab.network.LabState;
import dev.weft.lab.process.Deadline;
import dev.weft.lab.process.LabException;
import dev.weft.lab.process.Launcher;
import dev.weft.lab.process.ProcessMark;
import dev.weft.lab.process.ProcessTable;
import dev.weft.program.log.LogfmtPairs;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Whole agents with their default settings, each with its WireGuard. */
class WeftFleet extends Fleet {
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final Duration SWEEP_PAUSE = Duration.ofMillis(500);

    private final Map<String, Long> counts = new HashMap<>();
    private final Map<String, Long> lastMillis = new HashMap<>();

    WeftFleet(int hosts) {
        this(LAB_NAME, hosts, Launcher.find());
    }

    WeftFleet(String labName, int hosts, Launcher launcher) {
        super(labName, hosts, launcher);
    }

    @Override
    String name() {
        return "Weft";
    }

    @Override
    void found(int count) {
        new MeshStart(lab, line -> System.err.println("  " + line)).run(count);
    }

    @Override
    void enrol(int number) {
        Enrolment.join(
                lab.folder().node(LabState.nameOf(number)).state(), lab.agents().invite(lab.node(1), 1));
    }

    @Override
    final void join(int number) {
        restart(List.of(number));
    }

    @Override
    void kill(List<Integer> nodes) {
        LabState state = lab.state();
        List<ProcessMark> agents = nodes.stream()
                .map(number ->
                        Objects.requireNonNull(state.find(number).orElseThrow().agent()))
                .toList();
        agents.forEach(agent -> ProcessTable.end(agent, true));
        Deadline.of(LIMIT).until(() -> agents.stream().noneMatch(ProcessTable::runs));
    }

    @Override
    void restart(List<Integer> nodes) {
        lab.start(nodes);
    }

    @Override
    void leave(int number) {
        lab.leave(number);
    }

    /** Each agent and its wireguard-go. */
    @Override
    List<Long> pids(List<Integer> nodes) {
        LabState state = lab.state();
        Set<Optional<String>> networks = nodes.stream()
                .map(number ->
                        Objects.requireNonNull(state.find(number).orElseThrow().host()))
                .map(host -> ProcessTable.networkNamespace(host.pid()))
                .collect(Collectors.toSet());
        return ProcessTable.all().stream()
                .map(ProcessMark::pid)
                .filter(pid -> Set.of("java", "wireguard-go").contains(ProcessTable.programName(pid)))
                .filter(pid -> networks.contains(ProcessTable.networkNamespace(pid)))
                .toList();
    }

    @Override
    protected void read(String node, String line) {
        Map<String, String> fields = LogfmtPairs.of(line).orElse(Map.of());
        String event = fields.get("event");
        String time = fields.get("ts");
        if (event == null || time == null) {
            return;
        }
        long at = Instant.parse(time).toEpochMilli();
        counts.merge(event, 1L, Long::sum);
        lastMillis.merge(event, at, Math::max);
        String member = fields.getOrDefault("name", "");
        switch (event) {
            case "member-joined", "member-updated", "member-recovered" ->
                beliefs.add(node, member, Beliefs.State.ALIVE, at, line);
            case "member-suspected" -> beliefs.add(node, member, Beliefs.State.SUSPECT, at, line);
            case "member-dead" -> beliefs.add(node, member, Beliefs.State.DEAD, at, line);
            case "member-left" -> beliefs.add(node, member, Beliefs.State.LEFT, at, line);
            default -> {}
        }
    }

    /** The ledgers must be equal too, which only the agents can say. */
    @Override
    protected long confirm(List<Integer> nodes, long agreedAtMillis) {
        LabState state = lab.state();
        Deadline deadline = Deadline.of(LIMIT);
        while (!deadline.isOver()) {
            Set<String> digests = new HashSet<>();
            if (nodes.stream()
                    .allMatch(number -> lab.agents()
                            .status(state.find(number).orElseThrow())
                            .filter(status -> status.members().getOrDefault("alive", 0L) == nodes.size())
                            .map(status -> digests.add(status.ledger().digest()))
                            .filter(added -> digests.size() == 1)
                            .isPresent())) {
                return nowMillis();
            }
            pause(SWEEP_PAUSE);
        }
        throw new LabException("after %d s the ledgers still differ".formatted(LIMIT.toSeconds()));
    }

    /** How often all agents together have logged these events. */
    long count(String... events) {
        readLogs();
        return Stream.of(events)
                .mapToLong(event -> counts.getOrDefault(event, 0L))
                .sum();
    }

    @Override
    List<String> metrics(List<Integer> nodes) {
        return nodes.stream()
                .map(number -> lab.folder().node(LabState.nameOf(number)).socket())
                .flatMap(socket -> new AgentClient(socket).text("/metrics").lines())
                .toList();
    }

    Map<String, Long> countersOf(int number) {
        return lab.agents()
                .status(lab.node(number))
                .orElseThrow()
                .controlPlane()
                .counters();
    }

    long entriesHeldBy(int number) {
        return lab.agents().status(lab.node(number)).orElseThrow().ledger().entries();
    }

    /** When one of these events was last logged; 0 if none was. */
    long lastMillis(String... events) {
        readLogs();
        return Stream.of(events)
                .mapToLong(event -> lastMillis.getOrDefault(event, 0L))
                .max()
                .orElse(0);
    }

    Pings ping(int from, int to, Duration interval, Duration limit) {
        return new Pings(lab, from, address(to), interval, limit);
    }

    /** Pings until a reply comes, even from a node that has no interface yet, and returns when it came. */
    long awaitFirstPing(int from, int to) {
        List<String> ping = List.of("ping", "-n", "-c1", "-W0.1", address(to));
        if (!Deadline.of(LIMIT).until(() -> lab.attempt(from, ping).exitCode() == 0)) {
            throw new LabException("no ping was answered in %d s".formatted(LIMIT.toSeconds()));
        }
        return nowMillis();
    }

    private String address(int number) {
        return Objects.requireNonNull(
                lab.agents().status(lab.node(number)).orElseThrow().node().meshIp4());
    }

    /** The CPU time of an agent that starts alone on this host, until it answers. It founds a network of its own. */
    double loneStartCpuSeconds(int number) {
        Enrolment.found(lab.folder().node(LabState.nameOf(number)).state(), "alone", Ipv4Range.DEFAULT);
        lab.start(List.of(number));
        double seconds = cpuSeconds(pids(List.of(number)));
        lab.cutPower(number);
        return seconds;
    }
}
