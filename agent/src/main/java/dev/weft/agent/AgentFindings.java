package dev.weft.agent;

import dev.weft.agent.diagnosis.Diagnosis;
import dev.weft.agent.finding.Code;
import dev.weft.agent.http.json.TunnelJson;
import dev.weft.agent.http.view.Views;
import dev.weft.controlplane.ControlPlane;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import java.util.Map;
import java.util.Set;

/** Hands the facts from every part of the running agent to the diagnosis. */
final class AgentFindings {
    private AgentFindings() {}

    /** @param unreached the members to which no direct path was found */
    static void collect(
            Diagnosis diagnosis, AgentDaemon.Parts parts, Map<PublicKey32, TunnelJson> tunnels, Set<NodeId> unreached) {
        ControlPlane controlPlane = parts.controlPlane();
        Dataplane dataplane = parts.dataplane();
        diagnosis.add(Code.ENFORCEMENT_FAILED, dataplane.enforcementFailure());
        diagnosis.add(Code.ENDPOINT_UNRESOLVED, parts.hints().warnings());
        diagnosis.tunnels(
                Views.tunnelFacts(tunnels),
                unreached,
                parts.facts().listenPort(),
                parts.facts().runsTwice(),
                parts.routes().last());
        diagnosis.members(dataplane.skipped(), controlPlane.closedPorts());
        diagnosis.hostsFile(parts.names().trouble());
        diagnosis.add(parts.names().findings());
        diagnosis.add(Code.RULES_INEFFECTIVE, dataplane.rulesWarnings(controlPlane));
        diagnosis.add(Code.PLANE_STALE, parts.planes().state().trouble());
    }
}
