package dev.weft.agent.daemon;

import dev.weft.agent.announcement.FactsSource;
import dev.weft.agent.diagnosis.Diagnosis;
import dev.weft.agent.diagnosis.RoutingFindings;
import dev.weft.agent.finding.Code;
import dev.weft.agent.http.json.TunnelJson;
import dev.weft.agent.http.view.Views;
import dev.weft.agent.portmap.NatKind;
import dev.weft.agent.reconcile.InterfaceStatus;
import dev.weft.controlplane.ControlPlane;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Hands the facts from every part of the running agent to the check that it registers with its health. */
final class AgentFindings {
    private AgentFindings() {}

    /** @param unreached the members to which no direct path was found */
    static void collect(
            Diagnosis diagnosis,
            AgentDaemon.Parts parts,
            List<InetAddress> addresses,
            Map<PublicKey32, TunnelJson> tunnels,
            Set<NodeId> unreached) {
        ControlPlane controlPlane = parts.controlPlane();
        InterfaceStatus status = parts.reconciler().status();
        diagnosis.tunnels(
                Views.tunnelFacts(tunnels),
                unreached,
                parts.facts().listenPort(),
                parts.facts().runsTwice(),
                parts.routes().last());
        diagnosis.members(status.skipped(), controlPlane.closedPorts());
        FactsSource facts = parts.facts();
        // Members see a cloned machine at the address of its copy, which looks like a NAT.
        if (facts.config().publicEndpoint() == null && !facts.runsTwice()) {
            // A server with several addresses may be seen at one that it does not announce.
            List<Endpoint> sightings = controlPlane.snapshot().reach().sightings().stream()
                    .filter(seen -> !addresses.contains(seen.address()))
                    .toList();
            diagnosis.add(Code.BEHIND_NAT, NatKind.of(sightings, facts.listenPort(), facts.mapping()));
        }
        if (facts.isRelay() && !facts.config().relay()) {
            diagnosis.add(
                    Code.RELAYS_BY_DEFAULT,
                    "this machine relays for members without a direct path, and cannot read their traffic;"
                            + " 'relay = false' declines");
        }
        diagnosis.hostsFile(parts.names().problem());

        diagnosis.add(RoutingFindings.ofOffers(controlPlane.snapshot()));
        diagnosis.add(RoutingFindings.ofExit(
                controlPlane.snapshot().view(),
                parts.reconciler().settings().exit().in(controlPlane.snapshot().view()),
                status.routing(),
                Views.tunnelFacts(tunnels)));
        diagnosis.add(Code.PLANE_STALE, parts.planes().state().trouble());
    }
}
