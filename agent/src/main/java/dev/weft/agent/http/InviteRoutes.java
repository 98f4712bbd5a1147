package dev.weft.agent.http;

import dev.weft.agent.decision.Origins;
import dev.weft.agent.http.connection.Answers;
import dev.weft.agent.http.json.InvitesJson;
import dev.weft.agent.http.view.AgentNode;
import dev.weft.agent.routing.Statements;
import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.ledger.inquiry.Invites;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.io.IOException;

/** Lists invites. */
record InviteRoutes(AgentNode agent) {

    void register(RoutesConfig routes) {
        Answers.read(routes, "/v1/invites", this::list);
    }

    private void list(Context context) throws IOException {
        LedgerCopy ledger = Statements.await(agent.controlPlane().ledger());
        Origins origins = new Origins(ledger);
        Answers.json(
                context,
                new InvitesJson(Invites.of(ledger, agent.now()).stream()
                        .map(item -> InvitesJson.ItemJson.of(
                                item, ledger, origins.deviceOf(item.entry()).orElse(null)))
                        .toList()));
    }
}
