package dev.weft.agent.http;

import dev.weft.agent.http.connection.Answers;
import dev.weft.agent.http.json.AlertsJson;
import dev.weft.agent.http.json.EmptyBodyJson;
import dev.weft.agent.http.view.AgentNode;
import dev.weft.agent.http.view.AlertControl;
import dev.weft.controlplane.ledger.plan.RequestException;
import dev.weft.program.http.Problem;
import dev.weft.program.http.RequestBody;
import io.javalin.config.RoutesConfig;

/** Lists, changes and tries the addresses for alerts. */
record AlertRoutes(AgentNode agent) {
    void register(RoutesConfig routes) {
        Answers.readJson(routes, "/v1/alerts", context -> alerts().list());
        routes.post("/v1/alerts", context -> {
            AlertsJson.Request request =
                    RequestBody.read(context, AlertsJson.Request.class, AgentServer.MAX_BODY_BYTES);
            String url = RequestException.required("url", request.url());
            Answers.json(context, RequestException.checked("url", () -> alerts().add(url, request.format())));
        });
        routes.post("/v1/alerts/test", context -> {
            RequestBody.read(context, EmptyBodyJson.class, AgentServer.MAX_BODY_BYTES);
            Answers.json(context, alerts().test());
        });
        routes.delete(
                "/v1/alerts/{number}",
                context -> Answers.json(
                        context,
                        RequestException.checked("number", () -> alerts().remove(context.pathParam("number")))));
    }

    private AlertControl alerts() {
        return agent.alerts().orElseThrow(() -> new Problem(409, "this agent keeps no journal, so it sends no alerts"));
    }
}
