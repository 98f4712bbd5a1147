package dev.weft.agent.http;

import dev.weft.agent.http.connection.Answers;
import dev.weft.agent.http.view.AgentNode;
import dev.weft.agent.plane.PlaneRequestJson;
import dev.weft.program.http.Problem;
import dev.weft.program.http.RequestBody;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.io.IOException;

/** Shows, compares and changes the control plane of this machine. */
record PlaneRoutes(AgentNode agent) {

    void register(RoutesConfig routes) {
        Answers.readJson(routes, "/v1/plane", context -> agent.planes().state());
        Answers.read(
                routes,
                "/v1/export",
                context -> Answers.text(context, agent.planes().export()));
        routes.post(
                "/v1/plane/check",
                context -> Answers.json(context, agent.planes().check(request(context))));
        routes.post("/v1/plane", context -> Answers.json(context, agent.planes().use(request(context))));
    }

    private static PlaneRequestJson request(Context context) throws IOException {
        PlaneRequestJson request = RequestBody.read(context, PlaneRequestJson.class, AgentServer.MAX_BODY_BYTES);
        if (request.plane() == null) {
            throw Problem.ofField("plane", "say which control plane: gossip, coordinator or static");
        }
        return request;
    }
}
