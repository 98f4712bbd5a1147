package dev.weft.agent.daemon;

import dev.weft.agent.http.json.ExplanationJson;
import dev.weft.agent.http.json.NamedNodeJson;
import dev.weft.agent.http.json.PlanJson;
import dev.weft.agent.http.json.TunnelJson;
import dev.weft.agent.kernel.Plan;
import dev.weft.agent.kernel.Step;
import dev.weft.agent.path.TunnelState;
import dev.weft.agent.reconcile.PeerHistory;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.PublicKey32;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** What the reconciler knows, in the forms of the HTTP interface. */
final class InterfaceJson {
    private InterfaceJson() {}

    static PlanJson plan(Plan plan, List<String> skipped) {
        return new PlanJson(plan.steps().stream().map(InterfaceJson::step).toList(), skipped);
    }

    private static PlanJson.StepJson step(Step step) {
        if (step instanceof Step.OfPeer ofPeer) {
            String name = ofPeer.label().isEmpty() ? null : ofPeer.label();
            return new PlanJson.StepJson(
                    step.kind().word(), step.describe(), ofPeer.key().toString(), name);
        }
        return new PlanJson.StepJson(step.kind().word(), step.describe(), null, null);
    }

    static List<ExplanationJson.PeerChangeJson> peerChanges(List<PeerHistory.Change> changes) {
        return changes.stream()
                .map(change ->
                        new ExplanationJson.PeerChangeJson(change.time().toString(), change.cause(), change.text()))
                .toList();
    }

    static Map<PublicKey32, TunnelJson> tunnels(Map<PublicKey32, TunnelState> states, View view) {
        Map<PublicKey32, TunnelJson> tunnels = new HashMap<>();
        states.forEach((key, state) -> tunnels.put(key, tunnel(state, view)));
        return tunnels;
    }

    private static TunnelJson tunnel(TunnelState state, View view) {
        NamedNodeJson relay = state.relay()
                .flatMap(key -> view.members().stream()
                        .filter(member -> member.wireguardKey().equals(key))
                        .min(Comparator.comparing(member -> !member.status().isPresent())))
                .map(NamedNodeJson::of)
                .orElse(null);
        return new TunnelJson(
                state.status().word(),
                relay,
                relay == null ? null : !state.isNested(),
                state.endpoint().map(Endpoint::toString).orElse(null),
                null,
                state.latestHandshake().map(Instant::toString).orElse(null),
                null,
                state.receivedBytes(),
                state.sentBytes(),
                false,
                state.account());
    }
}
