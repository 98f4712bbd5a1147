package dev.weft.lab;

import dev.weft.agent.plane.PlaneJson;
import dev.weft.agent.plane.PlaneRequestJson;
import dev.weft.controlplane.coordinator.CoordinatorAddress;
import dev.weft.lab.network.LabState;
import dev.weft.lab.process.Deadline;
import dev.weft.lab.process.LabException;
import dev.weft.lab.process.LabTool;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Runs a lab's coordinator and switches the nodes to and from it. */
public final class LabCoordinator {
    private static final Duration LEAD_LIMIT = Duration.ofSeconds(60);
    private static final Pattern KEY = Pattern.compile("sha256//[A-Za-z0-9+/]{43}=");

    private final Lab lab;

    public LabCoordinator(Lab lab) {
        this.lab = lab;
    }

    /** Starts the coordinator for the lab's network and switches all nodes to it. */
    void lead(Consumer<String> progress) {
        String network = lab.agents()
                .status(lab.node(1))
                .orElseThrow(() -> new LabException("node1 does not answer"))
                .network()
                .id();
        LabTool.Outcome prepared =
                lab.attempt(LabState.COORDINATOR, List.of("weft", "coordinator", "--network", network, "--show"));
        if (prepared.exitCode() != 0) {
            throw new LabException(
                    "the coordinator cannot be set up: " + prepared.errors().strip());
        }
        lab.start(List.of(LabState.COORDINATOR));
        // The coordinator starts listening shortly before it logs its key.
        Deadline.of(LEAD_LIMIT).until(() -> KEY.matcher(log()).find());
        progress.accept("the coordinator answers at " + place());
        useAgain();
        progress.accept("the coordinator leads all nodes");
    }

    String place() {
        return lab.node(LabState.COORDINATOR).address() + ":" + CoordinatorAddress.DEFAULT_PORT;
    }

    /** The coordinator logs its key on every start. */
    String key() {
        Matcher matcher = KEY.matcher(log());
        if (!matcher.find()) {
            throw new LabException("the coordinator's log does not contain its key");
        }
        return matcher.group();
    }

    private String log() {
        try {
            return Files.readString(
                    lab.folder().node(LabState.nameOf(LabState.COORDINATOR)).agentLog());
        } catch (IOException e) {
            throw new LabException("cannot read the coordinator's log: " + e.getMessage(), e);
        }
    }

    /** Switches all nodes to this coordinator. */
    public void useAgain() {
        use("coordinator", place(), key());
    }

    /** Has node1 switch all nodes to another plane; returns once they have switched. */
    public void use(String plane) {
        use(plane, null, null);
    }

    private void use(String plane, @Nullable String place, @Nullable String key) {
        lab.agents().usePlane(lab.node(1), new PlaneRequestJson(plane, place, key, null, true));
        awaitLead(plane);
    }

    /** Waits until this plane leads on every node with a running agent. */
    void awaitLead(String plane) {
        if (!Deadline.of(LEAD_LIMIT)
                .until(() -> lab.state().nodes().stream()
                        .filter(lab.agents()::runs)
                        .allMatch(node -> plane(node.number()).plane().equals(plane)))) {
            throw new LabException("after %d s not every node is led by '%s'; 'weft plane' there says why"
                    .formatted(LEAD_LIMIT.toSeconds(), plane));
        }
    }

    public PlaneJson plane(int node) {
        return lab.agents().plane(lab.node(node));
    }
}
