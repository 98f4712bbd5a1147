package dev.weft.agent.http;

import dev.weft.agent.decision.DomainControl;
import dev.weft.agent.http.connection.Answers;
import dev.weft.agent.http.json.DnsTrialJson;
import dev.weft.agent.http.view.AgentNode;
import dev.weft.controlplane.naming.DnsServers;
import dev.weft.program.http.RequestBody;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.io.IOException;

/** Shows the network's own domain and its DNS servers, and tries those. */
record DomainRoutes(AgentNode agent) {

    void register(RoutesConfig routes) {
        Answers.readJson(routes, "/v1/domain", context -> new DomainControl(agent).showDomain(agent.view()));
        Answers.readJson(routes, "/v1/dns", context -> new DomainControl(agent).showServers(agent.view()));
        routes.post("/v1/dns/trial", this::tryServers);
    }

    private void tryServers(Context context) throws IOException {
        DnsServers servers = new DomainControl(agent)
                .serversOf(RequestBody.read(context, DnsTrialJson.Request.class, AgentServer.MAX_BODY_BYTES)
                        .domain());
        Answers.json(
                context,
                new DnsTrialJson(agent.tryServers(servers).stream()
                        .map(DnsTrialJson.TriedJson::of)
                        .toList()));
    }
}
