package dev.weft.agent.http;

import dev.weft.agent.decision.Origins;
import dev.weft.agent.http.connection.Answers;
import dev.weft.agent.http.json.InvitesJson;
import dev.weft.agent.http.view.AgentNode;
import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.ledger.inquiry.Invites;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;

/** Lists invites. */
record InviteRoutes(AgentNode agent) {

    void register(RoutesConfig routes) {
        Answers.readJson(routes, "/v1/invites", this::list);
    }

    private InvitesJson list(Context context) {
        LedgerCopy ledger = agent.ledger();
        Origins origins = new Origins(ledger);
        return new InvitesJson(Invites.of(ledger, agent.now()).stream()
                .map(item -> InvitesJson.ItemJson.of(
                        item, ledger, origins.deviceOf(item.entry()).orElse(null)))
                .toList());
    }
}
