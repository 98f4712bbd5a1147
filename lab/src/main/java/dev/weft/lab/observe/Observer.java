package dev.weft.lab.observe;

import dev.weft.agent.http.client.RefusedException;
import dev.weft.agent.http.connection.SocketException;
import dev.weft.lab.Lab;
import dev.weft.lab.LabDown;
import dev.weft.lab.LabUp;
import dev.weft.lab.network.LabState;
import dev.weft.lab.observe.Observation.Finding;
import dev.weft.lab.observe.Observation.ScenarioReport;
import dev.weft.lab.process.Deadline;
import dev.weft.lab.process.LabException;
import dev.weft.lab.process.LabFolder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Runs all scenarios in sequence in a lab for each control plane. */
public final class Observer {
    private static final int NODES = Actions.ALL.size();

    private final LabFolder folder;
    private final Consumer<String> progress;
    private Lab lab;
    private NodeLogs logs;
    private boolean hasCoordinator;

    private Observer(LabFolder folder, Consumer<String> progress) {
        this.folder = folder;
        this.progress = progress;
        this.lab = LabUp.bareHosts(folder, NODES, line -> {});
        this.logs = logs(lab);
    }

    private static NodeLogs logs(Lab lab) {
        return new NodeLogs(
                lab.folder(),
                lab.state().hosts().stream().map(LabState.Node::name).toList());
    }

    /**
     * Runs the scenarios and leaves the lab up.
     *
     * @param command the command with which a user can repeat the run
     * @param progress receives a line for each step
     */
    public static Observation observe(LabFolder folder, String command, Consumer<String> progress) {
        Deadline clock = Deadline.unlimited();
        Observer observer = new Observer(folder, progress);
        List<ScenarioReport> reports = new ArrayList<>();
        reports.add(observer.play(Scenario.JOIN));
        Scenario.FAILURES.forEach(scenario -> reports.add(observer.play(scenario)));
        reports.add(observer.play(Scenario.LEAVE));
        observer.hasCoordinator = true;
        observer.startAnew();
        Scenario.UNDER_A_COORDINATOR.forEach(scenario -> reports.add(observer.play(scenario)));
        return new Observation(
                command,
                observer.logged("starting", "version"),
                "%d processors, %s"
                        .formatted(
                                Runtime.getRuntime().availableProcessors(),
                                observer.logged("interface.created", "backend").replaceFirst(",.*", "")),
                clock.elapsedMillis(),
                List.copyOf(reports));
    }

    private ScenarioReport play(Scenario scenario) {
        progress.accept(scenario.title());
        Stage stage = new Stage(lab, logs, step -> progress.accept("  " + step));
        try {
            scenario.play().accept(stage);
            return stage.end(scenario.title(), scenario.text(), Actions.ALL);
        } catch (LabException | SocketException | RefusedException e) {
            progress.accept("  ended early: " + e.getMessage());
            Finding finding = new Finding(Promise.ONE_VIEW.words(), "ended early: " + e.getMessage(), false);
            ScenarioReport report = stage.endEarly(scenario.title(), scenario.text(), finding);
            startAnew();
            return report;
        }
    }

    /** The next scenario needs a healthy mesh. */
    private void startAnew() {
        LabDown.run(folder);
        lab = LabUp.run(folder, NODES, true, hasCoordinator, line -> {});
        logs = logs(lab);
    }

    private String logged(String event, String field) {
        return logs.since(Instant.EPOCH).stream()
                .filter(entry -> entry.event().equals(event))
                .map(entry -> entry.field(field))
                .findFirst()
                .orElse("unknown");
    }
}
