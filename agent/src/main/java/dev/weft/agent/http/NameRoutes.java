package dev.weft.agent.http;

import dev.weft.agent.decision.NameControl;
import dev.weft.agent.http.connection.Answers;
import dev.weft.agent.http.view.AgentNode;
import io.javalin.config.RoutesConfig;

/** Lists the names of hosts that run no agent, and the aliases of members. */
record NameRoutes(AgentNode agent) {

    void register(RoutesConfig routes) {
        Answers.read(
                routes,
                "/v1/names",
                context -> Answers.json(
                        context,
                        NameControl.list(agent.controlPlane().snapshot().view())));
    }
}
