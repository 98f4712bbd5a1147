package dev.weft.agent.http;

import dev.weft.agent.hosts.GivenNames;
import dev.weft.agent.hosts.NamePlan;
import dev.weft.agent.hosts.NamedHost;
import dev.weft.agent.http.connection.Answers;
import dev.weft.agent.http.json.NamedNodeJson;
import dev.weft.agent.http.json.NamesJson;
import dev.weft.agent.http.view.AgentNode;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.View;
import dev.weft.controlplane.ledger.plan.OldMembers;
import dev.weft.controlplane.ledger.plan.RequestException;
import dev.weft.program.http.Problem;
import dev.weft.program.http.RequestBody;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Lists, gives and removes the names of hosts that run no agent. */
final class NameRoutes {
    private final AgentNode agent;

    NameRoutes(AgentNode agent) {
        this.agent = agent;
    }

    void register(RoutesConfig routes) {
        Answers.read(routes, "/v1/names", context -> Answers.json(context, list(view())));
        routes.post("/v1/names", context -> state(context, add(context)));
        routes.delete("/v1/names/{name}", context -> state(context, remove(context)));
        routes.post(DryRun.PATH + "/names", context -> Answers.json(context, DryRun.of(agent, List.of(add(context)))));
        routes.delete(
                DryRun.PATH + "/names/{name}",
                context -> Answers.json(context, DryRun.of(agent, List.of(remove(context)))));
    }

    private View view() {
        return agent.controlPlane().snapshot().view();
    }

    private TrustChange.State<NamedHost> add(Context context) throws IOException {
        NamesJson.Request request = RequestBody.read(context, NamesJson.Request.class, AgentServer.MAX_BODY_BYTES);
        String name = RequestException.checked(
                "name", () -> GivenNames.label(Objects.requireNonNullElse(request.name(), "")));
        List<@Nullable String> given = request.addresses();
        List<String> texts =
                given == null ? List.of() : given.stream().map(String::valueOf).toList();
        List<InetAddress> addresses = RequestException.checked("addresses", () -> GivenNames.addresses(texts));
        return new NamePlan(view()).give(name, addresses);
    }

    private TrustChange.State<NamedHost> remove(Context context) {
        String name = RequestException.checked("name", () -> GivenNames.label(context.pathParam("name")));
        return new NamePlan(view())
                .remove(name)
                .orElseThrow(() -> new Problem(
                        404, "no owner has given the name '" + name + "'; 'weft name' lists those that were given"));
    }

    private void state(Context context, TrustChange.State<NamedHost> fact) throws IOException {
        Answers.json(
                context, list(Routes.await(agent.controlPlane().governance().sign(fact))));
    }

    private NamesJson list(View view) {
        return new NamesJson(
                view.facts().of(GivenNames.TOPIC).stream()
                        .map(fact -> new NamesJson.NameJson(
                                fact.key(),
                                fact.value().addresses().stream()
                                        .map(InetAddress::getHostAddress)
                                        .toList(),
                                false,
                                NamedNodeJson.of(fact.author(), view)))
                        .toList(),
                OldMembers.among(view, member -> true).orElse(null));
    }
}
