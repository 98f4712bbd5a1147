package dev.weft.agent.http.view;

import dev.weft.agent.config.PublicEndpoint;
import dev.weft.agent.decision.Signer;
import dev.weft.agent.dns.ServerTrial;
import dev.weft.agent.endpoint.ManualSource;
import dev.weft.agent.finding.Health;
import dev.weft.agent.hosts.NameDuties;
import dev.weft.agent.http.json.ExplanationJson;
import dev.weft.agent.http.json.PlanJson;
import dev.weft.agent.http.json.RotationJson;
import dev.weft.agent.link.Links;
import dev.weft.agent.routing.RoutingStatus;
import dev.weft.controlplane.LocalFacts;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.metrics.MetricsText;
import dev.weft.controlplane.naming.DnsServers;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** The running agent, as the HTTP interface queries and controls it. All methods may be called from any thread. */
public interface AgentNode extends Signer {
    String version();

    /** The formatter for human-readable responses. */
    AnswerText text();

    String interfaceName();

    /** Why the interface does not match the membership; empty when it does. */
    String interfaceProblem();

    SettingsControl settings();

    /** A file in the state folder; empty for an agent that stores nothing. */
    default Optional<Path> stateFile(String name) {
        return Optional.empty();
    }

    /** Empty for an agent that stores nothing. */
    default Optional<AlertControl> alerts() {
        return Optional.empty();
    }

    /** What guests and exits mean for the names on this machine. */
    default NameDuties nameDuties() {
        RoutingStatus status = routing().status();
        return status == null
                ? NameDuties.NONE
                : status.nameDuties(controlPlane().snapshot());
    }

    /** Asks these DNS servers, and blocks meanwhile. Empty for an agent without a resolver. */
    default List<ServerTrial> tryServers(DnsServers servers) {
        return List.of();
    }

    /** The changes that the agent would apply now. */
    PlanJson plan();

    /** The links to the members of this snapshot. */
    Links links(Snapshot snapshot);

    /** The changes this machine has made to a member's WireGuard peer since the agent started, oldest first. */
    default List<ExplanationJson.PeerChangeJson> peerChanges(NodeId member) {
        return List.of();
    }

    /** Generates and announces a new key for the WireGuard interface; returns once the change is stored. */
    RotationJson rotateKey();

    /** See {@link ManualSource#locate}. */
    ManualSource.Outcome locate(Supplier<Optional<Member>> member, PublicEndpoint where) throws InterruptedException;

    /** How many services this machine can offer besides those that follow from its settings. */
    default int maxServices() {
        return LocalFacts.MAX_SERVICES;
    }

    /**
     * Changes the services that this machine offers, and returns once they are announced. They persist across restarts.
     * On a failure, the previous announcement stays in effect.
     */
    void changeServices(UnaryOperator<List<Service>> change);

    /** The source of all findings. */
    Health health();

    /** Failures that the agent cannot recover from by itself; empty when everything works. */
    List<String> failures();

    /** Adds the agent's own metrics. */
    default void writeMetrics(MetricsText text) {}

    /** Removes everything the agent set up, and blocks until done. */
    void down();

    /** Asks the agent to exit; called after the response to the request has been written. */
    void stop();
}
