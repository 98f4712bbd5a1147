package dev.weft.agent.http;

import dev.weft.agent.http.connection.Answers;
import dev.weft.agent.http.json.RecoveryJson;
import dev.weft.agent.http.json.RecoveryKeyRequestJson;
import dev.weft.agent.http.json.RecoveryRequestJson;
import dev.weft.agent.http.json.RoleRequestJson;
import dev.weft.agent.http.json.RolesJson;
import dev.weft.agent.http.view.AgentNode;
import dev.weft.controlplane.Governance;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.ledger.plan.RequestException;
import dev.weft.program.http.RequestBody;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.io.IOException;

/** Shows and sets roles, and recovers the network. */
final class OwnerRoutes {

    private final AgentNode agent;

    OwnerRoutes(AgentNode agent) {
        this.agent = agent;
    }

    void register(RoutesConfig routes) {
        Answers.read(
                routes,
                "/v1/roles",
                context -> Answers.json(context, RolesJson.of(snapshot().view())));
        routes.post("/v1/roles", this::setRole);
        routes.post("/v1/recovery/key", this::setRecoveryKey);
        routes.post("/v1/recovery", this::recover);
    }

    private Snapshot snapshot() {
        return agent.controlPlane().snapshot();
    }

    private Governance governance() {
        return agent.controlPlane().governance();
    }

    private void setRole(Context context) throws IOException {
        RoleRequestJson request = RequestBody.read(context, RoleRequestJson.class, AgentServer.MAX_BODY_BYTES);
        TrustChange.SetRole change = new TrustRequests(agent.controlPlane()).role(request);
        Answers.json(context, RolesJson.of(Routes.await(governance().setRole(change.member(), change.role()))));
    }

    private void setRecoveryKey(Context context) throws IOException {
        String text = RequestException.required(
                "key",
                RequestBody.read(context, RecoveryKeyRequestJson.class, AgentServer.MAX_BODY_BYTES)
                        .key());
        PublicKey32 key = RequestException.checked("key", () -> PublicKey32.parse(text));
        Answers.json(context, RolesJson.of(Routes.await(governance().setRecoveryKey(key))));
    }

    private void recover(Context context) throws IOException {
        RecoveryRequestJson request = RequestBody.read(context, RecoveryRequestJson.class, AgentServer.MAX_BODY_BYTES);
        TrustRequests requests = new TrustRequests(agent.controlPlane());
        TrustChange.Recover change = requests.recovery(request);
        View before = snapshot().view();
        View after = Routes.await(governance().recover(change.phrase(), change.losses(), true));
        requests.requireUpgraded(after, request);
        if (!Boolean.TRUE.equals(request.dryRun())) {
            after = Routes.await(governance().recover(change.phrase(), change.losses(), false));
        }
        Answers.json(context, RecoveryJson.of(before, after));
    }
}
