package dev.weft.agent.http;

import dev.weft.agent.decision.RendezvousSwitch;
import dev.weft.agent.http.connection.Answers;
import dev.weft.agent.http.view.AgentNode;
import io.javalin.config.RoutesConfig;

/** Shows the rendezvous. */
record RendezvousRoutes(AgentNode agent) {

    void register(RoutesConfig routes) {
        Answers.read(
                routes,
                "/v1/rendezvous",
                context -> Answers.json(
                        context,
                        new RendezvousSwitch(agent)
                                .show(agent.controlPlane().snapshot().view())));
    }
}
