package dev.weft.agent.http;

import dev.weft.agent.hosts.AcceptedDomains;
import dev.weft.agent.hosts.DomainConsent;
import dev.weft.agent.http.connection.Answers;
import dev.weft.agent.http.json.DnsJson;
import dev.weft.agent.http.json.DnsTrialJson;
import dev.weft.agent.http.json.DomainJson;
import dev.weft.agent.http.json.NamedNodeJson;
import dev.weft.agent.http.view.AgentNode;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.View;
import dev.weft.controlplane.ledger.plan.DomainPlan;
import dev.weft.controlplane.ledger.plan.OldMembers;
import dev.weft.controlplane.ledger.plan.RequestException;
import dev.weft.controlplane.naming.DnsServers;
import dev.weft.controlplane.naming.DomainName;
import dev.weft.controlplane.naming.OwnDomain;
import dev.weft.controlplane.rules.Rulebook;
import dev.weft.program.http.Problem;
import dev.weft.program.http.RequestBody;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Shows and changes the network's own domain and its DNS servers. */
final class DomainRoutes {
    private final AgentNode agent;

    DomainRoutes(AgentNode agent) {
        this.agent = agent;
    }

    void register(RoutesConfig routes) {
        new FactRoutes(agent, routes, this::showDomain)
                .get("/domain")
                .post("/domain", this::setDomain)
                .delete("/domain", context -> DomainPlan.NO_DOMAIN);
        // The domain is a parameter, because clients drop the segment "." from a path.
        new FactRoutes(agent, routes, this::showServers)
                .get("/dns")
                .post("/dns", this::addServers)
                .delete("/dns", this::removeServers);
        routes.post("/v1/dns/trial", this::tryServers);
    }

    private DomainPlan plan() {
        return new DomainPlan(agent.controlPlane().snapshot().view());
    }

    private static DomainName domain(@Nullable String typed) {
        return RequestException.checked("domain", () -> DomainName.parse(RequestException.required("domain", typed)));
    }

    private FactRoutes.Decision setDomain(Context context) throws IOException {
        DomainName domain = domain(RequestBody.read(context, DomainJson.Request.class, AgentServer.MAX_BODY_BYTES)
                .domain());
        return new FactRoutes.Decision(plan().own(domain), notes(List.of(domain)));
    }

    private FactRoutes.Decision addServers(Context context) throws IOException {
        DnsJson.Request request = RequestBody.read(context, DnsJson.Request.class, AgentServer.MAX_BODY_BYTES);
        DnsServers servers = plan().servers(domain(request.domain()), FactRoutes.texts("servers", request.servers()));
        return new FactRoutes.Decision(
                new TrustChange.State<>(DnsServers.TOPIC, servers.domain().text(), servers),
                serverNotes(List.of(servers)));
    }

    private void tryServers(Context context) throws IOException {
        DomainName domain = domain(RequestBody.read(context, DnsTrialJson.Request.class, AgentServer.MAX_BODY_BYTES)
                .domain());
        DnsServers servers = DnsServers.in(plan().view()).stream()
                .filter(stated -> stated.domain().equals(domain))
                .findFirst()
                .orElseThrow(() -> noServers(domain));
        Answers.json(
                context,
                new DnsTrialJson(agent.tryServers(servers).stream()
                        .map(DnsTrialJson.TriedJson::of)
                        .toList()));
    }

    private static Problem noServers(DomainName domain) {
        return new Problem(404, "'" + domain + "' has no DNS servers; 'weft dns' lists those that have");
    }

    private TrustChange removeServers(Context context) {
        DomainName domain = domain(context.queryParam("domain"));
        return plan().removal(domain).orElseThrow(() -> noServers(domain));
    }

    private DomainJson showDomain(View view) {
        return OwnDomain.in(view)
                .map(domain -> new DomainJson(
                        domain.text(),
                        agent.consent().accepts(domain),
                        acceptedBy(domain, view),
                        notes(List.of(domain)),
                        consentNote(List.of(domain))))
                .orElse(new DomainJson(
                        null,
                        false,
                        null,
                        OwnDomain.withheld(view).stream()
                                .map(domain -> "queries for " + domain + " fail until an owner decides: run 'weft"
                                        + " domain set DOMAIN', or 'weft domain remove'")
                                .toList(),
                        List.of()));
    }

    private DnsJson showServers(View view) {
        List<DnsServers> all = DnsServers.in(view);
        return new DnsJson(
                all.stream()
                        .map(stated -> new DnsJson.ZoneJson(
                                stated.domain().text(),
                                stated.servers().stream()
                                        .filter(server -> !stated.isWithheld())
                                        .map(server -> json(server, view))
                                        .toList(),
                                agent.consent().accepts(stated.domain()),
                                agent.dnsObstacle().isEmpty() ? null : agent.dnsObstacle(),
                                acceptedBy(stated.domain(), view)))
                        .toList(),
                all.isEmpty() ? List.of() : serverNotes(all),
                consentNote(all.stream().map(DnsServers::domain).toList()));
    }

    private static @Nullable List<NamedNodeJson> acceptedBy(DomainName domain, View view) {
        return domain.isPrivate()
                ? null
                : AcceptedDomains.by(domain, view).stream()
                        .map(member -> NamedNodeJson.of(member.id(), view))
                        .sorted(Comparator.comparing(NamedNodeJson::name))
                        .toList();
    }

    private static DnsJson.ServerJson json(DnsServers.Server server, View view) {
        return new DnsJson.ServerJson(
                server instanceof DnsServers.OnMember on ? NamedNodeJson.of(on.member(), view) : null,
                server.addressIn(view).map(InetAddress::getHostAddress).orElse(null));
    }

    private List<String> serverNotes(List<DnsServers> all) {
        Rulebook rulebook = agent.rules().rulebook(agent.controlPlane().snapshot());
        return Stream.concat(
                        all.stream()
                                .flatMap(stated -> plan().obstacles(stated, rulebook))
                                .distinct(),
                        notes(all.stream().map(DnsServers::domain).toList()).stream())
                .toList();
    }

    /** Who does not follow a decision about these domains. */
    private List<String> notes(List<DomainName> domains) {
        List<String> notes = new ArrayList<>(consentNote(domains));
        OldMembers.namingNote(plan().view(), "this").ifPresent(notes::add);
        return notes;
    }

    private List<String> consentNote(List<DomainName> domains) {
        return DomainConsent.howToAgree(domains, plan().view()).stream().toList();
    }
}
