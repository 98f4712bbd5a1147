package dev.weft.agent.http;

import dev.weft.agent.decision.json.RolesJson;
import dev.weft.agent.http.connection.Answers;
import dev.weft.agent.http.view.AgentNode;
import io.javalin.config.RoutesConfig;

/** Shows the roles. */
record OwnerRoutes(AgentNode agent) {

    void register(RoutesConfig routes) {
        Answers.read(
                routes,
                "/v1/roles",
                context -> Answers.json(
                        context, RolesJson.of(agent.controlPlane().snapshot().view())));
    }
}
