package dev.weft.agent.http;

import dev.weft.agent.hosts.GivenNames;
import dev.weft.agent.hosts.NamePlan;
import dev.weft.agent.hosts.NamedHost;
import dev.weft.agent.http.json.NamedNodeJson;
import dev.weft.agent.http.json.NamesJson;
import dev.weft.agent.http.view.AgentNode;
import dev.weft.controlplane.Fact;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.View;
import dev.weft.controlplane.ledger.plan.OldMembers;
import dev.weft.controlplane.ledger.plan.RequestException;
import dev.weft.controlplane.naming.Alias;
import dev.weft.program.http.Problem;
import dev.weft.program.http.RequestBody;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.io.IOException;
import java.net.InetAddress;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists, gives and removes the names of hosts that run no agent, and the aliases of members. */
final class NameRoutes {
    private final AgentNode agent;

    NameRoutes(AgentNode agent) {
        this.agent = agent;
    }

    void register(RoutesConfig routes) {
        new FactRoutes(agent, routes, NameRoutes::list)
                .get("/names")
                .post("/names", this::add)
                .delete("/names/{name}", this::remove);
    }

    private View view() {
        return agent.controlPlane().snapshot().view();
    }

    private FactRoutes.Decision add(Context context) throws IOException {
        NamesJson.Request request = RequestBody.read(context, NamesJson.Request.class, AgentServer.MAX_BODY_BYTES);
        NamePlan plan = new NamePlan(view());
        String name =
                RequestException.checked("name", () -> plan.label(Objects.requireNonNullElse(request.name(), "")));
        List<String> texts = FactRoutes.texts("addresses", request.addresses());
        String member = request.to();
        if (member != null) {
            if (!texts.isEmpty()) {
                throw new Problem(400, "a name stands either for addresses or for a member");
            }
            return new FactRoutes.Decision(plan.alias(name, member), aliasNotes(plan.view()));
        }
        List<InetAddress> addresses = RequestException.checked("addresses", () -> GivenNames.addresses(texts));
        return new FactRoutes.Decision(plan.give(name, addresses), List.of());
    }

    private TrustChange.State<NamedHost> remove(Context context) {
        String name = RequestException.checked("name", () -> new NamePlan(view()).label(context.pathParam("name")));
        return new NamePlan(view())
                .remove(name)
                .orElseThrow(() -> new Problem(
                        404, "no owner has given the name '" + name + "'; 'weft name' lists those that were given"));
    }

    private static List<String> aliasNotes(View view) {
        return OldMembers.namingNote(view, "aliases").stream().toList();
    }

    private static NamesJson list(View view) {
        Stream<NamesJson.NameJson> hosts = view.facts().of(GivenNames.TOPIC).stream()
                .map(fact -> json(fact, fact.value().addresses().stream(), null, view));
        Stream<NamesJson.NameJson> aliases = view.facts().of(Alias.TOPIC).stream()
                .map(fact -> json(
                        fact,
                        fact.value().memberIn(view).stream()
                                .flatMap(member -> Stream.<InetAddress>concat(
                                        Stream.ofNullable(member.meshIp4()), Stream.of(member.meshIp6()))),
                        fact.value().isWithheld()
                                ? null
                                : NamedNodeJson.of(view.inPlaceOf(fact.value().member()), view),
                        view));
        return new NamesJson(
                Stream.concat(hosts, aliases)
                        .sorted(Comparator.comparing(NamesJson.NameJson::name))
                        .toList(),
                OldMembers.among(view, member -> true).orElse(null),
                Alias.in(view).isEmpty() ? List.of() : aliasNotes(view));
    }

    private static NamesJson.NameJson json(
            Fact<?> fact, Stream<InetAddress> addresses, @Nullable NamedNodeJson member, View view) {
        return new NamesJson.NameJson(
                fact.key(),
                addresses.map(InetAddress::getHostAddress).toList(),
                false,
                NamedNodeJson.of(fact.author(), view),
                member);
    }
}
