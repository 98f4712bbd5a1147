package dev.weft.agent.decision;

import dev.weft.agent.decision.json.NamedNodeJson;
import dev.weft.agent.decision.json.NamesJson;
import dev.weft.agent.hosts.GivenNames;
import dev.weft.agent.hosts.NamePlan;
import dev.weft.controlplane.Fact;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.ledger.plan.RequestException;
import dev.weft.controlplane.ledger.plan.TagPlan;
import dev.weft.controlplane.naming.Alias;
import dev.weft.controlplane.rules.HostLines;
import dev.weft.program.http.Problem;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists, gives and removes the names of hosts that run no agent, and the aliases of members. */
public record NameControl(Signer agent) {
    public Decision add(NamesJson.Request request) {
        NamePlan plan = new NamePlan(agent.view());
        String name =
                RequestException.checked("name", () -> plan.label(Objects.requireNonNullElse(request.name(), "")));
        List<String> texts = RequestLists.texts("addresses", request.addresses());
        String member = request.to();
        if (member != null) {
            if (!texts.isEmpty()) {
                throw new Problem(400, "a name stands either for addresses or for a member");
            }
            return Decision.of(plan.alias(name, member), NameControl::list);
        }
        List<InetAddress> addresses = RequestException.checked("addresses", () -> GivenNames.addresses(texts));
        List<TrustChange> changes = new ArrayList<>(List.of(plan.give(name, addresses)));
        // Otherwise a line that denies the name would leave its host open.
        Snapshot snapshot = agent.snapshot();
        List<IpPrefix> hosts = addresses.stream().map(IpPrefix::host).toList();
        changes.addAll(new TagPlan(snapshot.view(), agent.rules().rulebook(snapshot))
                .rules(file -> HostLines.following(file, name, hosts)));
        return new Decision(changes, signed -> list(signed.after()));
    }

    public Decision remove(String typed) {
        String name = RequestException.checked("name", () -> new NamePlan(agent.view()).label(typed));
        return new NamePlan(agent.view())
                .remove(name)
                .map(change -> Decision.of(change, NameControl::list))
                .orElseThrow(() -> new Problem(
                        404, "no owner has given the name '" + name + "'; 'weft name' lists those that were given"));
    }

    public static NamesJson list(View view) {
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
                null,
                List.of());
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
