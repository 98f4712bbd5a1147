package dev.weft.agent.http;

import dev.weft.agent.http.json.PreviewJson;
import dev.weft.agent.http.json.ReadmissionsJson;
import dev.weft.agent.http.view.AgentNode;
import dev.weft.controlplane.Governance;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.ledger.inquiry.Difference;
import java.time.Instant;
import java.util.List;

/**
 * Shows what a decision about routes, guests, names or rules would change. A preview has a path of its own, because an
 * earlier agent would ignore a parameter and sign.
 */
final class DryRun {
    /** Takes the place of {@code /v1} in the path of the decision. */
    static final String PATH = "/v1/previews";

    private DryRun() {}

    static PreviewJson of(AgentNode agent, List<TrustChange> changes) {
        return of(agent, changes, List.of());
    }

    static PreviewJson of(AgentNode agent, List<TrustChange> changes, List<String> notes) {
        Governance.Preview preview =
                Routes.await(agent.controlPlane().governance().preview(changes));
        return new PreviewJson(
                Difference.of(preview, Instant.ofEpochSecond(agent.routing().epochSeconds())).stream()
                        .map(PreviewJson.ChangeJson::of)
                        .toList(),
                ReadmissionsJson.NONE,
                ReadmissionsJson.NONE,
                notes);
    }
}
