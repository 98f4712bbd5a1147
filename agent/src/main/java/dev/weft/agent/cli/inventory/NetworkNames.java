package dev.weft.agent.cli.inventory;

import dev.weft.agent.decision.json.DnsJson;
import dev.weft.agent.decision.json.DomainJson;
import dev.weft.agent.decision.json.NamedNodeJson;
import dev.weft.agent.decision.json.NamesJson;
import dev.weft.agent.http.client.Api;
import dev.weft.agent.http.client.Call;
import dev.weft.agent.http.client.RefusedException;
import dev.weft.controlplane.naming.DomainName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/** Compares the domain, the aliases and the DNS servers with an inventory. */
final class NetworkNames {
    private final NetworkCommand command;
    private final Network wanted;
    private final Map<String, Call<?>> decisions = new LinkedHashMap<>();

    NetworkNames(NetworkCommand command, Network wanted) {
        this.command = command;
        this.wanted = wanted;
    }

    /** Previews all first, so that a mistake in one stops them before any is signed. */
    void match() {
        planDomain();
        planAliases();
        planDns();
        if (!command.isDryRun()) {
            decisions.values().forEach(call -> command.ask(call.preview()));
        }
        decisions.forEach((text, call) -> command.foresee(text, () -> command.decide(text, call)));
    }

    private void planDomain() {
        String domain = wanted.domain();
        String now = command.ask(Api.domain()).domain();
        if (domain != null && !domain.equals(Host.NONE)) {
            if (!DomainName.parse(domain).text().equals(now)) {
                decisions.put("set the domain " + domain, Api.setDomain(new DomainJson.Request(domain)));
            }
        } else if (now != null) {
            planRemoval("the domain " + now, domain != null, Api.removeDomain());
        }
    }

    /** An inventory cannot give a name to an address, so such names are none of its business. */
    private void planAliases() {
        Map<String, NamedNodeJson> now = new HashMap<>();
        for (NamesJson.NameJson name : command.ask(Api.names()).names()) {
            if (name.member() != null) {
                now.put(name.name(), name.member());
            }
        }
        wanted.aliases().forEach((alias, member) -> {
            NamedNodeJson present = now.remove(alias.toLowerCase(Locale.ROOT).split("\\.", -1)[0]);
            if (member == null || member.isEmpty()) {
                if (present != null) {
                    planRemoval("the alias " + alias, true, Api.removeName(alias));
                }
            } else if (present == null || !is(member, present)) {
                decisions.put(
                        "give " + member + " the alias " + alias,
                        Api.addName(new NamesJson.Request(alias, new ArrayList<>(), member)));
            }
        });
        now.keySet().forEach(alias -> planRemoval("the alias " + alias, false, Api.removeName(alias)));
    }

    /** What holds is not proposed again, since only an owner gets a preview of it. */
    private boolean is(String typed, NamedNodeJson member) {
        try {
            return command.ask(Api.member(typed)).id().equals(member.id());
        } catch (RefusedException unknown) {
            return false;
        }
    }

    private void planDns() {
        Map<String, List<DnsJson.ServerJson>> now = new HashMap<>();
        command.ask(Api.dns()).domains().forEach(zone -> now.put(zone.domain(), zone.servers()));
        wanted.dns().forEach((domain, listed) -> {
            List<DnsJson.ServerJson> present =
                    now.remove(DomainName.parse(domain).text());
            List<String> servers = Objects.requireNonNullElse(listed, List.of());
            if (!servers.isEmpty()) {
                if (present == null || !are(servers, present)) {
                    decisions.put(
                            "send the queries for " + DomainName.inWords(domain) + " to " + String.join(", ", servers),
                            Api.addDns(new DnsJson.Request(domain, new ArrayList<>(servers))));
                }
            } else if (present != null) {
                planRemoval("the DNS servers for " + DomainName.inWords(domain), true, Api.removeDns(domain));
            }
        });
        now.keySet()
                .forEach(domain ->
                        planRemoval("the DNS servers for " + DomainName.inWords(domain), false, Api.removeDns(domain)));
    }

    private boolean are(List<String> typed, List<DnsJson.ServerJson> servers) {
        boolean same = typed.size() == servers.size();
        for (int at = 0; same && at < typed.size(); at++) {
            NamedNodeJson member = servers.get(at).member();
            same = member == null ? typed.get(at).equals(servers.get(at).address()) : is(typed.get(at), member);
        }
        return same;
    }

    private void planRemoval(String text, boolean isAsked, Call<?> removal) {
        if (isAsked || wanted.prune()) {
            decisions.put("remove " + text, removal);
        } else {
            command.report.unlisted.add(text);
        }
    }
}
