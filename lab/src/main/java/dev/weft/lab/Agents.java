package dev.weft.lab;

import dev.weft.agent.decision.json.InviteJson;
import dev.weft.agent.decision.json.InviteRequestJson;
import dev.weft.agent.http.client.AgentClient;
import dev.weft.agent.http.client.RefusedException;
import dev.weft.agent.http.connection.SocketException;
import dev.weft.agent.http.json.MembersJson;
import dev.weft.agent.http.json.PlanJson;
import dev.weft.agent.http.json.StatusJson;
import dev.weft.agent.plane.PlaneJson;
import dev.weft.agent.plane.PlaneRequestJson;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.coordinator.CoordinatorAddress;
import dev.weft.lab.network.LabState;
import dev.weft.lab.network.Namespaces;
import dev.weft.lab.process.Deadline;
import dev.weft.lab.process.LabException;
import dev.weft.lab.process.LabFolder;
import dev.weft.lab.process.LabTool;
import dev.weft.lab.process.Launcher;
import dev.weft.lab.process.LogTail;
import dev.weft.lab.process.ProcessMark;
import dev.weft.lab.process.ProcessTable;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The agents of a lab: real processes, queried through their sockets. */
public final class Agents {
    private static final Duration START_LIMIT = Duration.ofSeconds(30);
    private static final Duration SHARED_START = Duration.ofSeconds(3);
    private static final Duration FAILING_LIMIT = Duration.ofSeconds(2);
    private static final Duration INVITE_LIMIT = Duration.ofHours(1);
    private static final Duration POLL_LIMIT = Duration.ofSeconds(2);
    private static final Duration END_LIMIT = Duration.ofSeconds(15);

    private final LabFolder folder;
    private final Launcher launcher;

    Agents(LabFolder folder, Launcher launcher) {
        this.folder = folder;
        this.launcher = launcher;
    }

    /** Starts a node's agent without waiting for it to be ready. */
    ProcessMark start(LabState.Node node) {
        List<String> command = new java.util.ArrayList<>(List.of("setsid"));
        command.addAll(Namespaces.inNode(
                Lab.usable(node.host(), node.name()),
                List.of(
                        launcher.program().toString(),
                        node.number() == LabState.COORDINATOR ? "coordinator" : "agent")));
        return LabTool.background(
                command, launcher.environment(folder), folder.node(node.name()).agentLog());
    }

    /** Waits until the agent answers on its socket. */
    void awaitReady(LabState.Node node, ProcessMark agent) {
        awaitReady(node, agent, 1);
    }

    /** The same for one of several agents that start at once, and share the processors. */
    void awaitReady(LabState.Node node, ProcessMark agent, int starting) {
        Duration limit = START_LIMIT.plus(SHARED_START.multipliedBy(starting - 1));
        boolean ready = Deadline.of(limit).until(() -> !ProcessTable.runs(agent) || answers(node));
        if (ready && node.number() != LabState.COORDINATOR && mayBeEnding(node)) {
            Deadline.of(FAILING_LIMIT).until(() -> !ProcessTable.runs(agent));
        }
        if (!ready || !ProcessTable.runs(agent)) {
            throw new LabException("the agent of %s %s; the end of its log:\n%s"
                    .formatted(
                            node.name(),
                            ready ? "ended" : "does not answer after " + limit.toSeconds() + " s",
                            LogTail.of(folder.node(node.name()).agentLog())));
        }
    }

    /** An agent that fails at startup, for example on a full disk, keeps responding until it exits. */
    private boolean mayBeEnding(LabState.Node node) {
        return status(node)
                .map(status -> !status.controlPlane().note().isEmpty()
                        && !status.node().standing().equals(Snapshot.Standing.JOINING.word()))
                .orElse(true);
    }

    private boolean answers(LabState.Node node) {
        if (node.number() != LabState.COORDINATOR) {
            return status(node).isPresent();
        }
        List<String> listening = List.of("ss", "-Htln", "sport", "=", ":" + CoordinatorAddress.DEFAULT_PORT);
        return !LabTool.attempt(Namespaces.inNode(Lab.usable(node.host(), node.name()), listening), "")
                .output()
                .isBlank();
    }

    public boolean runs(LabState.Node node) {
        ProcessMark agent = node.agent();
        return agent != null && ProcessTable.runs(agent);
    }

    /** Terminates only the node's agent. */
    void end(LabState.Node node, boolean forcibly) {
        ProcessMark agent = node.agent();
        if (agent == null || !ProcessTable.runs(agent)) {
            throw new LabException("the agent of %s is not running".formatted(node.name()));
        }
        ProcessTable.end(agent, forcibly);
        awaitEnd(node, agent);
    }

    void awaitEnd(LabState.Node node, ProcessMark agent) {
        awaitEnd(node, List.of(agent));
    }

    void awaitEnd(LabState.Node node, List<ProcessMark> processes) {
        if (!Deadline.of(END_LIMIT).until(() -> processes.stream().noneMatch(ProcessTable::runs))) {
            throw new LabException("%s has processes that still run after %d s; the end of its agent's log:\n%s"
                    .formatted(
                            node.name(),
                            END_LIMIT.toSeconds(),
                            LogTail.of(folder.node(node.name()).agentLog())));
        }
    }

    /** The node's status; empty if its agent does not respond. */
    public Optional<StatusJson> status(LabState.Node node) {
        try {
            return Optional.of(client(node).get("/v1/status", StatusJson.class));
        } catch (SocketException | RefusedException e) {
            return Optional.empty();
        }
    }

    /** The node's member list; empty if its agent does not respond. */
    public Optional<MembersJson> members(LabState.Node node) {
        try {
            return Optional.of(client(node).get("/v1/members", MembersJson.class));
        } catch (SocketException | RefusedException e) {
            return Optional.empty();
        }
    }

    /** Like {@link #members}, but with a short timeout, for frequent polling. */
    public Optional<MembersJson> pollMembers(LabState.Node node) {
        try {
            return Optional.of(new AgentClient(folder.node(node.name()).socket(), POLL_LIMIT)
                    .get("/v1/members", MembersJson.class));
        } catch (SocketException | RefusedException e) {
            return Optional.empty();
        }
    }

    PlaneJson plane(LabState.Node node) {
        return client(node).get("/v1/plane", PlaneJson.class);
    }

    /** Has this node switch all nodes to another control plane. */
    void usePlane(LabState.Node node, PlaneRequestJson plane) {
        client(node).post("/v1/plane", plane, PlaneJson.class);
    }

    PlanJson plan(LabState.Node node) {
        return client(node).get("/v1/plan", PlanJson.class);
    }

    boolean mayInvite(LabState.Node node) {
        return pollMembers(node).stream()
                .flatMap(view -> view.members().stream())
                .anyMatch(member -> member.self() && member.admin());
    }

    /** Creates an invite and returns its token, which is secret. */
    public String invite(LabState.Node node, int uses) {
        return client(node)
                .post("/v1/invites", new InviteRequestJson(INVITE_LIMIT.toSeconds(), uses, false), InviteJson.class)
                .token();
    }

    void leave(LabState.Node node) {
        client(node).post("/v1/leave", Map.of(), StatusJson.class);
    }

    private AgentClient client(LabState.Node node) {
        return new AgentClient(folder.node(node.name()).socket());
    }
}
