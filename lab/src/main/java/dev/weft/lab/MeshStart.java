package dev.weft.lab;

import dev.weft.controlplane.identity.Ipv4Range;
import dev.weft.controlplane.nodeplane.Enrolment;
import dev.weft.lab.network.LabState;
import dev.weft.lab.process.Deadline;
import dev.weft.lab.process.LabException;
import dev.weft.lab.process.LogTail;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Founds a network on a lab's first host, and lets the next ones join. */
public final class MeshStart {
    private static final String NETWORK_NAME = "lab";
    private static final Duration CONVERGE_LIMIT = Duration.ofSeconds(60);
    private static final long PROGRESS_MILLIS = 5_000;

    private final Lab lab;
    private final Supplier<LabState> state;
    private final Consumer<String> progress;
    private final Deadline clock = Deadline.unlimited();
    private long reportedMillis;

    /** For a lab that is up with bare hosts. */
    public MeshStart(Lab lab, Consumer<String> progress) {
        this(lab, lab::state, progress);
    }

    MeshStart(Lab lab, Supplier<LabState> state, Consumer<String> progress) {
        this.lab = lab;
        this.state = state;
        this.progress = progress;
    }

    /** Returns when each of the first {@code count} nodes sees all of them alive. */
    public void run(int count) {
        Enrolment.found(lab.folder().node(LabState.nameOf(1)).state(), NETWORK_NAME, Ipv4Range.DEFAULT);
        awaitReady(launch(1));
        progress.accept("node1 founded the network");
        if (count > 1) {
            join(2, count);
            progress.accept("all agents answer");
        }
        awaitFullView(count);
        progress.accept("every node sees %d alive members".formatted(count));
    }

    /** Starts only a few agents at a time: each is a JVM that occupies a core for a second. */
    public void join(int first, int last) {
        String token = lab.agents().invite(state.get().find(1).orElseThrow(), last - first + 1);
        int atOnce = Math.max(2, Runtime.getRuntime().availableProcessors());
        Queue<LabState.Node> starting = new ArrayDeque<>();
        for (int number = first; number <= last; number++) {
            Enrolment.join(lab.folder().node(LabState.nameOf(number)).state(), token);
            starting.add(launch(number));
            if (starting.size() >= atOnce) {
                awaitReady(starting.remove());
            }
            report("%d of %d agents are started".formatted(number, last));
        }
        starting.forEach(this::awaitReady);
    }

    private LabState.Node launch(int number) {
        LabState before = state.get();
        LabState.Node node = before.find(number).orElseThrow();
        LabState.Node started = node.withAgent(lab.agents().start(node));
        new LabStore(lab.folder()).save(before.with(number, same -> started));
        return started;
    }

    private void awaitReady(LabState.Node node) {
        lab.agents().awaitReady(node, Objects.requireNonNull(node.agent()));
    }

    /** Asks no further than the first node that is behind, so that asking takes little from the agents. */
    private void awaitFullView(int count) {
        List<LabState.Node> nodes = state.get().nodes().subList(0, count);
        Queue<LabState.Node> behind = new ArrayDeque<>(nodes);
        boolean done = Deadline.of(CONVERGE_LIMIT).until(() -> {
            while (!behind.isEmpty() && aliveMembers(behind.element()) >= count) {
                behind.remove();
            }
            report("%d of %d nodes see all members".formatted(count - behind.size(), count));
            return behind.isEmpty();
        });
        if (!done) {
            throw new LabException("after %d s not every node sees %d alive members:\n%s"
                    .formatted(CONVERGE_LIMIT.toSeconds(), count, describeViews(nodes)));
        }
    }

    private void report(String line) {
        if (clock.elapsedMillis() - reportedMillis > PROGRESS_MILLIS) {
            reportedMillis = clock.elapsedMillis();
            progress.accept(line);
        }
    }

    private String describeViews(List<LabState.Node> nodes) {
        StringBuilder text = new StringBuilder();
        for (LabState.Node node : nodes) {
            long alive = aliveMembers(node);
            text.append("%s sees %d\n".formatted(node.name(), alive));
            if (alive < nodes.size()) {
                text.append(
                        LogTail.of(lab.folder().node(node.name()).agentLog()).indent(2));
            }
        }
        return text.toString();
    }

    private long aliveMembers(LabState.Node node) {
        return lab.agents()
                .status(node)
                .map(status -> status.members().getOrDefault("alive", 0L))
                .orElse(0L);
    }
}
