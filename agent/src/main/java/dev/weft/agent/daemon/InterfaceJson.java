package dev.weft.agent.daemon;

import dev.weft.agent.http.json.ExplanationJson;
import dev.weft.agent.http.json.PlanJson;
import dev.weft.agent.kernel.Plan;
import dev.weft.agent.kernel.Step;
import dev.weft.agent.reconcile.PeerHistory;
import java.util.List;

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
                    step.word(), step.describe(), ofPeer.key().toString(), name);
        }
        return new PlanJson.StepJson(step.word(), step.describe(), null, null);
    }

    static List<ExplanationJson.PeerChangeJson> peerChanges(List<PeerHistory.Change> changes) {
        return changes.stream()
                .map(change ->
                        new ExplanationJson.PeerChangeJson(change.time().toString(), change.cause(), change.text()))
                .toList();
    }
}
