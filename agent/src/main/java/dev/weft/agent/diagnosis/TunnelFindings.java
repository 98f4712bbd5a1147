package dev.weft.agent.diagnosis;

import dev.weft.agent.finding.Code;
import dev.weft.agent.finding.Finding;
import dev.weft.agent.link.Cause;
import dev.weft.agent.link.Link;
import dev.weft.agent.link.Links;
import dev.weft.agent.link.Relays;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.View;
import dev.weft.program.command.Remedy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Turns the verdicts on the links into findings. A clone and a missing peer have their own. */
public final class TunnelFindings {
    private static final Map<Cause, Code> BROKEN = Map.of(
            Cause.NO_HANDSHAKE,
            Code.TUNNEL_UNANSWERED,
            Cause.NO_RELAY,
            Code.TUNNEL_UNANSWERED,
            Cause.SILENT,
            Code.TUNNEL_SILENT,
            Cause.RELAY_SILENT,
            Code.RELAY_SILENT);

    private final View view;
    private final Relays relays;
    private final List<Link> links;
    private final List<Finding> findings = new ArrayList<>();

    private TunnelFindings(Links evidence) {
        view = evidence.snapshot().view();
        links = evidence.all();
        relays = new Relays(evidence);
    }

    public static List<Finding> of(Links links, int listenPort, RouteWatch.Result routes) {
        TunnelFindings check = new TunnelFindings(links);
        check.findings.add(Code.ROUTE_CONFLICT.found(routes.warning()));
        check.addOwnPort(listenPort);
        check.links.forEach(check::add);
        check.addAbsent(Cause.OFFLINE, "neither the agent nor the tunnel answers on ", "explain", "says since when");
        check.addAbsent(Cause.NO_ANSWER, "nothing answers on ", "ping", "tries its tunnel");
        check.addAbsent(Cause.UNTESTED, "the agent does not answer on ", "ping", "tries its tunnel");
        check.addAbsent(Cause.UNREPORTED, "the coordinator gets no report from ", "ping", "tries its tunnel");
        check.addAbsent(Cause.STAYS_STOPPED, "the agent was shut down on ", "explain", "says when");
        return check.findings;
    }

    private void addOwnPort(int listenPort) {
        List<Link> alive = links.stream()
                .filter(link -> link.member().status() == MemberStatus.ALIVE && link.state() != Link.State.NONE)
                .toList();
        if (alive.size() > 1
                && alive.stream()
                        .map(Link::cause)
                        .allMatch(cause -> cause != Cause.NO_RELAY && BROKEN.containsKey(cause))) {
            findings.add(Code.NO_TUNNEL_WORKS.found(
                    "no tunnel works although " + alive.size() + " members are alive: a firewall on this machine or on"
                            + " its way out may block UDP port " + listenPort + " (WireGuard)"));
        }
    }

    private void add(Link link) {
        Member member = link.member();
        Code broken = BROKEN.get(link.cause());
        if (broken == Code.TUNNEL_UNANSWERED) {
            findings.add(Code.TUNNEL_UNANSWERED
                    .found(member, member.name() + " is alive, but " + link.detail())
                    .mendedBy(relays.spareFor(member)
                            .map(spare -> Remedy.on(spare.name(), "For a relay", "weft config set relay true"))
                            .orElse(Remedy.PERSON)));
        } else if (broken != null) {
            findings.add(broken.found(member, member.name() + " is alive, but " + link.detail()));
        } else if (link.cause() == Cause.COORDINATOR_LOST) {
            findings.add(Code.MEMBER_UNREPORTED.found(member, member.name() + ": " + link.detail()));
        } else if (link.lacksAgent()) {
            String evidence = member.name() + ": " + link.cause().summary()
                    + (link.state().works()
                            ? ", tunnel up: programs reach it as before, but"
                            : ": its WireGuard answers, but programs may not reach it, and")
                    + " it learns of no change of the network until its agent runs again"
                    + (link.cause() == Cause.AGENT_DOWN ? ", or can be reached" : "");
            findings.add(Code.AGENT_DOWN.found(member, evidence).mendedBy(link.remedy()));
        }
    }

    private void addAbsent(Cause cause, String evidence, String command, String purpose) {
        List<Member> members = links.stream()
                .filter(link -> link.cause() == cause && link.isAway())
                .map(Link::member)
                .toList();
        if (!members.isEmpty()) {
            findings.add(Code.MEMBERS_DEAD.found(evidence + Names.of(members) + ": 'weft " + command + " "
                    + Names.argument(members.get(0), view) + "' " + purpose));
        }
    }
}
