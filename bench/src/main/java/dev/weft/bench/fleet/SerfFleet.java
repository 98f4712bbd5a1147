package dev.weft.bench.fleet;

import dev.weft.agent.os.ProcessRunner;
import dev.weft.lab.network.LabState;
import dev.weft.lab.network.Namespaces;
import dev.weft.lab.process.Deadline;
import dev.weft.lab.process.LabException;
import dev.weft.lab.process.LabTool;
import dev.weft.lab.process.Launcher;
import dev.weft.lab.process.ProcessMark;
import dev.weft.lab.process.ProcessTable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Serf's agents. Their log has only whole seconds, so a line counts from when it is read. */
final class SerfFleet extends Fleet {
    static final String LAN = "lan";

    private static final Pattern EVENT = Pattern.compile("serf: EventMember(Join|Failed|Leave): (\\S+) ");
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final Map<Integer, ProcessMark> processes = new TreeMap<>();

    private final String profile;

    /** @param profile Serf's timers */
    SerfFleet(String labName, int hosts, String profile) {
        super(labName, hosts, Launcher.find());
        this.profile = profile;
    }

    static boolean isInstalled() {
        return ProcessRunner.local().has("serf");
    }

    @Override
    String name() {
        return profile.equals(LAN) ? "Serf" : "Serf " + profile;
    }

    @Override
    void found(int count) {
        restart(numbers(1, count));
    }

    @Override
    void join(int number) {
        restart(List.of(number));
    }

    @Override
    void kill(List<Integer> nodes) {
        nodes.forEach(number -> ProcessTable.end(process(number), true));
        Deadline.of(LIMIT).until(() -> nodes.stream().map(this::process).noneMatch(ProcessTable::runs));
        readLogs();
        nodes.forEach(number -> beliefs.forget(LabState.nameOf(number)));
    }

    @Override
    void restart(List<Integer> nodes) {
        LabState state = lab.state();
        String first = state.find(1).orElseThrow().address();
        for (int number : nodes) {
            LabState.Node node = state.find(number).orElseThrow();
            List<String> command = new ArrayList<>(
                    List.of("serf", "agent", "-profile=" + profile, "-node=" + node.name(), "-bind=" + node.address()));
            if (number != 1) {
                command.addAll(List.of("-retry-join=" + first, "-retry-interval=1s"));
            }
            processes.put(
                    number,
                    LabTool.background(
                            Namespaces.inNode(Objects.requireNonNull(node.host()), command),
                            lab.environment(),
                            lab.folder().node(node.name()).agentLog()));
        }
    }

    @Override
    void leave(int number) {
        LabTool.Outcome outcome = lab.attempt(number, List.of("serf", "leave"));
        if (outcome.exitCode() != 0) {
            throw new LabException("serf leave failed: " + outcome.errors());
        }
    }

    private ProcessMark process(int number) {
        return Objects.requireNonNull(processes.get(number));
    }

    @Override
    List<Long> pids(List<Integer> nodes) {
        return nodes.stream().map(number -> process(number).pid()).toList();
    }

    @Override
    protected void read(String node, String line) {
        Matcher event = EVENT.matcher(line);
        if (event.find()) {
            Beliefs.State state = switch (event.group(1)) {
                case "Join" -> Beliefs.State.ALIVE;
                case "Leave" -> Beliefs.State.LEFT;
                default -> Beliefs.State.DEAD;
            };
            beliefs.add(node, event.group(2), state, nowMillis(), line);
        }
    }
}
