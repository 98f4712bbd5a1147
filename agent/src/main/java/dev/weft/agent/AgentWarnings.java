package dev.weft.agent;

import dev.weft.agent.http.json.StatusJson.WarningJson;
import dev.weft.agent.http.json.TunnelJson;
import dev.weft.controlplane.ControlPlane;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Collects the warnings for the user from every part of the agent. */
final class AgentWarnings {
    private AgentWarnings() {}

    /** The current warnings; {@code unreached} holds the members to which no direct path was found. */
    static List<WarningJson> of(AgentDaemon.Parts parts, Map<PublicKey32, TunnelJson> tunnels, Set<NodeId> unreached) {
        ControlPlane controlPlane = parts.controlPlane();
        Snapshot snapshot = controlPlane.snapshot();
        List<WarningJson> warnings = new ArrayList<>();
        String failure = parts.dataplane().enforcementFailure();
        if (!failure.isEmpty()) {
            warnings.add(new WarningJson(null, null, failure, true));
        }
        boolean isCloned = parts.facts().runsTwice();
        warnings.addAll(CloneWatch.warnings(snapshot, isCloned));
        parts.hints().warnings().forEach(text -> warnings.add(new WarningJson(null, null, text)));
        RouteWatch.Result routes = parts.routes().last();
        if (!routes.warning().isEmpty()) {
            warnings.add(new WarningJson(null, null, routes.warning()));
        }
        // Where the cause is known, no firewall is to be blamed.
        Map<PublicKey32, TunnelJson> judged = new HashMap<>(tunnels);
        snapshot.view().members().stream()
                .filter(member -> isCloned
                        || CloneWatch.runsTwice(member)
                        || routes.cutOff().contains(member.id()))
                .forEach(member -> judged.remove(member.wireguardKey()));
        warnings.addAll(
                TunnelWarnings.of(snapshot, judged, unreached, parts.facts().listenPort()));
        warnings.addAll(PortWarnings.of(snapshot, controlPlane.closedPorts()));
        warnings.addAll(MemberWarnings.of(
                snapshot,
                parts.dataplane().skipped(),
                parts.names().trouble(),
                controlPlane.status().storeTrouble()));
        parts.dataplane().rulesWarnings(controlPlane).forEach(text -> warnings.add(new WarningJson(null, null, text)));
        String trouble = parts.planes().trouble();
        if (!trouble.isEmpty()) {
            warnings.add(new WarningJson(null, null, trouble));
        }
        return warnings;
    }
}
