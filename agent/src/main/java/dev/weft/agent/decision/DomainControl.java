package dev.weft.agent.decision;

import dev.weft.agent.decision.json.DnsJson;
import dev.weft.agent.decision.json.DomainJson;
import dev.weft.agent.decision.json.NamedNodeJson;
import dev.weft.agent.hosts.AcceptedDomains;
import dev.weft.agent.hosts.DomainConsent;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.plan.DomainPlan;
import dev.weft.controlplane.ledger.plan.RequestException;
import dev.weft.controlplane.naming.DnsServers;
import dev.weft.controlplane.naming.DomainName;
import dev.weft.controlplane.naming.OwnDomain;
import dev.weft.controlplane.rules.Rulebook;
import dev.weft.program.http.Problem;
import java.net.InetAddress;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Shows and changes the network's own domain and its DNS servers. */
public record DomainControl(Signer agent) {
    private DomainPlan plan() {
        return new DomainPlan(agent.view());
    }

    private static DomainName domain(@Nullable String typed) {
        return RequestException.checked("domain", () -> DomainName.parse(RequestException.required("domain", typed)));
    }

    public Decision setDomain(@Nullable String typed) {
        DomainName domain = domain(typed);
        return Decision.of(plan().own(domain), this::showDomain).noting(preview -> consentNote(List.of(domain)));
    }

    public Decision removeDomain() {
        return Decision.of(DomainPlan.NO_DOMAIN, this::showDomain);
    }

    public Decision addServers(DnsJson.Request request) {
        DnsServers servers = plan().servers(domain(request.domain()), RequestLists.texts("servers", request.servers()));
        return Decision.of(
                        new TrustChange.State<>(
                                DnsServers.TOPIC, servers.domain().text(), servers),
                        this::showServers)
                .noting(preview -> serverNotes(List.of(servers)));
    }

    /** The servers that the owners have named for this domain. */
    public DnsServers serversOf(@Nullable String typed) {
        DomainName domain = domain(typed);
        return DnsServers.in(plan().view()).stream()
                .filter(stated -> stated.domain().equals(domain))
                .findFirst()
                .orElseThrow(() -> noServers(domain));
    }

    private static Problem noServers(DomainName domain) {
        return new Problem(404, "'" + domain + "' has no DNS servers; 'weft dns' lists those that have");
    }

    public Decision removeServers(@Nullable String typed) {
        DomainName domain = domain(typed);
        return Decision.of(plan().removal(domain).orElseThrow(() -> noServers(domain)), this::showServers);
    }

    public DomainJson showDomain(View view) {
        return OwnDomain.in(view)
                .map(domain -> new DomainJson(
                        domain.text(),
                        agent.consent().accepts(domain),
                        acceptedBy(domain, view),
                        consentNote(List.of(domain)),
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

    public DnsJson showServers(View view) {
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

    /** This machine goes by its settings, since it tells the others a moment later. */
    private @Nullable List<NamedNodeJson> acceptedBy(DomainName domain, View view) {
        NodeId self = agent.snapshot().self();
        Stream<NodeId> others =
                AcceptedDomains.by(domain, view).stream().map(Member::id).filter(id -> !id.equals(self));
        return domain.isPrivate()
                ? null
                : Stream.concat(
                                others,
                                Stream.of(self).filter(id -> agent.consent().accepts(domain)))
                        .map(id -> NamedNodeJson.of(id, view))
                        .sorted(Comparator.comparing(NamedNodeJson::name))
                        .toList();
    }

    private static DnsJson.ServerJson json(DnsServers.Server server, View view) {
        return new DnsJson.ServerJson(
                server instanceof DnsServers.OnMember on ? NamedNodeJson.of(on.member(), view) : null,
                server.addressIn(view).map(InetAddress::getHostAddress).orElse(null));
    }

    private List<String> serverNotes(List<DnsServers> all) {
        Rulebook rulebook = agent.rules().rulebook(agent.snapshot());
        return Stream.concat(
                        all.stream()
                                .flatMap(stated -> plan().obstacles(stated, rulebook))
                                .distinct(),
                        consentNote(all.stream().map(DnsServers::domain).toList()).stream())
                .toList();
    }

    private List<String> consentNote(List<DomainName> domains) {
        return DomainConsent.howToAgree(domains).stream().toList();
    }
}
