package dev.weft.agent.http.view;

import dev.weft.agent.decision.GuestControl;
import dev.weft.agent.finding.Code;
import dev.weft.agent.finding.Severity;
import dev.weft.agent.hosts.HostNames;
import dev.weft.agent.http.json.FindingJson;
import dev.weft.agent.http.json.MemberJson;
import dev.weft.agent.http.json.MembersJson;
import dev.weft.agent.http.json.StatusJson;
import dev.weft.agent.http.json.TunnelJson;
import dev.weft.agent.link.Link;
import dev.weft.agent.link.Links;
import dev.weft.controlplane.ControlPlaneStatus;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.rules.KnownNames;
import dev.weft.controlplane.rules.Rulebook;
import dev.weft.controlplane.rules.RulesInForce;
import java.net.InetAddress;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Converts the agent's state to JSON responses. */
public final class Views {
    private Views() {}

    /** The members of a view of any time. Their tags are those that outlast a trial of rules. */
    public static MembersJson members(Snapshot snapshot) {
        return members(snapshot, member -> TunnelJson.NONE, RulesInForce.lasting(snapshot.view()));
    }

    private static MembersJson members(Snapshot snapshot, Function<Member, TunnelJson> tunnels, Rulebook rulebook) {
        Map<NodeId, List<String>> tags = rulebook.tags();
        return new MembersJson(
                snapshot.version(),
                snapshot.view().members().stream()
                        .map(member -> MemberJson.of(member, snapshot, tags, tunnels.apply(member)))
                        .toList(),
                HostNames.byId(snapshot.view()),
                null);
    }

    /** The present members and guests. */
    public static MembersJson members(AgentNode agent) {
        Snapshot snapshot = agent.snapshot();
        Links links = agent.links(snapshot);
        return members(
                        snapshot,
                        member -> TunnelJson.of(links.to(member)),
                        agent.rules().rulebook(snapshot))
                .withGuests(new GuestControl(agent.controlPlane(), agent.routing(), agent.rules()).guests());
    }

    public static MemberJson member(Member member, Links links) {
        Snapshot snapshot = links.snapshot();
        return MemberJson.of(
                member, snapshot, RulesInForce.lasting(snapshot.view()).tags(), TunnelJson.of(links.to(member)));
    }

    /** Finds a member, also a former one or one that has taken a name which an owner has given. */
    public static Member find(Snapshot snapshot, String idOrName) {
        return ((KnownNames.Node) KnownNames.in(snapshot.view()).find(idOrName, KnownNames.Node.class::isInstance))
                .member();
    }

    public static StatusJson status(AgentNode agent, Snapshot snapshot) {
        ControlPlaneStatus status = agent.controlPlane().status();
        View view = snapshot.view();
        Member self = view.member(snapshot.self()).orElse(null);
        Map<String, Long> counts = new LinkedHashMap<>();
        for (MemberStatus each : MemberStatus.values()) {
            counts.put(each.word(), view.count(each));
        }
        List<FindingJson> findings = findings(agent, snapshot, status);
        // The address at which members see a cloned machine may be its copy's, and is no sign of a NAT.
        List<Endpoint> observed = findings.stream().anyMatch(finding -> finding.has(Code.CLONED))
                ? List.of()
                : snapshot.reach().observed();
        return new StatusJson(
                new StatusJson.NodeJson(
                        snapshot.self().toString(),
                        self == null ? null : self.name(),
                        snapshot.standing().word(),
                        self == null ? null : text(self.meshIp4()),
                        self == null ? null : text(self.meshIp6()),
                        observed.stream().map(Endpoint::toString).toList()),
                new StatusJson.NetworkJson(
                        view.network().toString(),
                        view.networkName(),
                        view.ipv4Range().toString(),
                        view.ipv6Range().toString()),
                agent.version(),
                agent.interfaceName(),
                agent.interfaceProblem(),
                new StatusJson.ControlPlaneJson(status.kind(), status.note(), status.counters()),
                counts,
                tunnels(agent.links(snapshot).all()),
                warnings(findings),
                findings.stream()
                        .filter(finding -> finding.has(Severity.ADVICE))
                        .map(FindingJson::evidence)
                        .toList(),
                forks(status, snapshot),
                snapshot.version(),
                new StatusJson.LedgerJson(status.ledgerEntries(), status.ledgerDigest()),
                findings);
    }

    /** The one diagnosis that status, doctor, the page and the metrics show. */
    public static List<FindingJson> findings(AgentNode agent, Snapshot snapshot, ControlPlaneStatus status) {
        return agent.health().report(snapshot, status).stream()
                .map(finding -> finding.mendedBy(
                        finding.remedy().selecting(agent.settings().selection())))
                .map(FindingJson::of)
                .toList();
    }

    /** The errors and warnings that have no field of their own in the status. */
    public static List<StatusJson.WarningJson> warnings(List<FindingJson> findings) {
        return findings.stream()
                .filter(FindingJson::needsAction)
                .filter(finding -> !finding.has(Code.INTERFACE_BROKEN) && !finding.has(Code.NOT_A_MEMBER))
                .map(finding -> new StatusJson.WarningJson(
                        finding.id(), finding.name(), finding.evidence(), finding.has(Severity.ERROR)))
                .toList();
    }

    /** Counts the tunnels to present members, by state. */
    public static Map<String, Long> tunnels(List<Link> links) {
        Map<String, Long> counts = new LinkedHashMap<>();
        for (Link.State state : Link.State.values()) {
            counts.put(state.word(), 0L);
        }
        links.stream()
                .filter(link -> link.member().status().isPresent())
                .forEach(link -> counts.merge(link.state().word(), 1L, Long::sum));
        return counts;
    }

    private static List<StatusJson.ForkJson> forks(ControlPlaneStatus status, Snapshot snapshot) {
        return status.forks().stream()
                .flatMap(fork -> snapshot.view().member(fork.member()).stream()
                        .map(member -> new StatusJson.ForkJson(
                                member.id().toString(),
                                member.name(),
                                member.status().word(),
                                member.id().equals(snapshot.self()),
                                fork.sequence(),
                                fork.times().stream().map(Instant::toString).toList())))
                .toList();
    }

    private static @Nullable String text(@Nullable InetAddress address) {
        return address == null ? null : address.getHostAddress();
    }
}
