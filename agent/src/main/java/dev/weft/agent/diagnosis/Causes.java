package dev.weft.agent.diagnosis;

import dev.weft.agent.finding.Code;
import dev.weft.agent.finding.Finding;
import dev.weft.agent.finding.Health;
import dev.weft.agent.link.Cause;
import dev.weft.agent.link.Link;
import dev.weft.agent.link.Links;
import dev.weft.agent.os.network.Route;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.invite.Contact;
import dev.weft.controlplane.invite.TcpUrl;
import dev.weft.controlplane.ledger.event.Phrases;
import dev.weft.program.command.Remedy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Traces findings to what they have in common: this machine's connection, or a member that others need. Programs rely
 * on the codes, so a consequence stays in the list, and is marked.
 */
public final class Causes {
    private static final Set<Code> OF_TUNNELS = Set.of(Code.TUNNEL_UNANSWERED, Code.TUNNEL_SILENT, Code.RELAY_SILENT);

    /** What fails whenever nobody is reached. */
    private static final Set<Code> OF_ISOLATION =
            Set.of(Code.MEMBERS_DEAD, Code.TCP_FAILED, Code.DNS_SERVER_FAILING, Code.EXIT_UNUSABLE);

    /** What fails besides without a connection. */
    private static final Set<Code> OF_CONNECTION = Set.of(
            Code.MEMBERS_UNREACHABLE,
            Code.NO_TUNNEL_WORKS,
            Code.CONTROL_PORT_BLOCKED,
            Code.PLANE_STALE,
            Code.DHT_UNREACHABLE,
            Code.ENDPOINT_UNRESOLVED,
            Code.IPV4_UNREACHABLE,
            Code.NETWORK_UNREACHABLE);

    private final Snapshot snapshot;
    private final List<Link> links;
    private final Absences absences;
    private final List<NodeId> exits;
    private final List<Finding> found;

    /** @param exits those that this machine has chosen */
    public Causes(Links evidence, List<NodeId> exits, List<Finding> findings, long epochSeconds) {
        this.exits = exits;
        snapshot = evidence.snapshot();
        links = evidence.all().stream()
                .filter(link -> link.cause() != Cause.GONE)
                .toList();
        absences = new Absences(evidence, links, epochSeconds);
        found = new ArrayList<>(findings);
    }

    /** @param routes this machine's routes outside the mesh, which are read only if a member is missed */
    public List<Finding> trace(Supplier<List<Route>> routes) {
        if (snapshot.standing() != Snapshot.Standing.MEMBER) {
            return found;
        }

        if (first(Code.RESTORED_ELSEWHERE).isPresent()) {
            // That one guesses at a firewall, and has this machine call members that cannot be called.
            found.removeIf(finding -> finding.code() == Code.MEMBERS_UNREACHABLE);
        }
        if (isUnrouted(routes)) {
            Finding cause = Code.MACHINE_OFFLINE.found(
                    "this machine is offline: it has no working route to the internet. Connect this machine by its cable or Wi-Fi");
            explain(
                    cause,
                    finding -> followsIsolation(finding)
                            || OF_CONNECTION.contains(finding.code())
                            || OF_TUNNELS.contains(finding.code()));
            found.add(0, cause);
        } else {
            traceToMembers(links.stream().noneMatch(link -> link.state().works()));
            first(Code.NO_TUNNEL_WORKS)
                    .ifPresent(cause -> explain(cause, finding -> OF_TUNNELS.contains(finding.code())));
            found.addAll(absences.ofFailingRouters(snapshot.self()));
        }
        first(Code.RESTORED_ELSEWHERE).ifPresent(this::deferRenewals);
        return found;
    }

    /** A guest may have been renewed since the backup, and two renewals that know nothing of each other remove it. */
    private void deferRenewals(Finding restored) {
        if (links.stream().noneMatch(link -> link.state().works())) {
            found.replaceAll(finding -> finding.code() == Code.GUEST_CUT_OFF
                    ? Code.GUEST_CUT_OFF
                            .found(finding.observed() + "; renew it once a member has answered")
                            .following(restored)
                    : finding);
        }
    }

    /** Without a way out, a machine still reaches its LAN, so only the members that it misses count. */
    private boolean isUnrouted(Supplier<List<Route>> routes) {
        // If a neighbour relays for it, only the attempt over TCP fails.
        boolean lacksTcp = first(Code.TCP_FAILED).isPresent();
        List<Member> missed = links.stream()
                .filter(link -> link.cause().level() == Cause.Level.BAD || (lacksTcp && link.relay() != null))
                .map(Link::member)
                .filter(member -> !member.endpoints().isEmpty())
                .toList();
        if (missed.isEmpty()) {
            return false;
        }
        List<Route> working = routes.get().stream().filter(Route::hasCarrier).toList();
        Predicate<Member> hasNoRoute = member -> member.endpoints().stream()
                .noneMatch(endpoint ->
                        working.stream().anyMatch(route -> route.destination().contains(endpoint.address())));
        return working.stream().noneMatch(Route::isDefault)
                && (links.stream().map(Link::member).allMatch(hasNoRoute)
                        || missed.stream()
                                .filter(hasNoRoute)
                                .anyMatch(member -> !member.endpoints().stream().allMatch(Contact::isPrivate)));
    }

    private void traceToMembers(boolean isAlone) {
        List<Member> rest = new ArrayList<>(absences.unexplained());
        found.stream()
                .filter(finding -> finding.code() == Code.RESTORED_ELSEWHERE)
                .forEach(finding -> rest.removeIf(member -> member.id().equals(finding.member())));
        // Several servers rarely fail at once.
        Optional<Finding> isolation = first(Code.MEMBERS_UNREACHABLE).filter(any -> absences.publicOnes() > 1);
        List<Finding> causes = new ArrayList<>();
        if (isolation.isEmpty()) {
            for (Member member : List.copyOf(rest)) {
                needed(member, isAlone)
                        .filter(cause -> causes.size() < Health.MAX_PER_CODE)
                        .ifPresent(cause -> {
                            causes.add(cause);
                            rest.remove(member);
                            explain(cause, finding -> follows(finding, member));
                        });
            }
        }
        if (!rest.isEmpty()) {
            first(Code.MEMBERS_DEAD)
                    .ifPresent(note -> found.set(
                            found.indexOf(note),
                            note.guessing(". If you need " + (rest.size() == 1 ? "" : "one of ") + Names.of(rest)
                                            + ", switch it on, or check its connection")
                                    .mendedBy(WaysBack.of(rest, snapshot))));
        } else if (!causes.isEmpty()) {
            explain(causes.get(0), finding -> finding.code() == Code.MEMBERS_DEAD);
        }
        found.addAll(0, causes);
        isolation.ifPresent(cause -> explain(cause, this::followsIsolation));
        links.forEach(link -> traceToSilent(link.member(), rest));
    }

    /**
     * For a member that is not known to be needed: its tunnel is still being asked, only its agent is missing, or
     * another relay does its work. It is the agent that listens for TCP.
     */
    private void traceToSilent(Member member, List<Member> unexplained) {
        boolean isMissedRelay = !absences.behind(member).isEmpty();
        found.stream()
                .filter(finding ->
                        finding.code() == Code.AGENT_DOWN && member.id().equals(finding.member()))
                .findFirst()
                .or(() -> first(Code.MEMBERS_DEAD).filter(note -> unexplained.contains(member)))
                .ifPresent(cause -> explain(
                        cause,
                        finding -> (isMissedRelay || finding.code() == Code.TCP_FAILED) && follows(finding, member)));
    }

    private Optional<Finding> needed(Member member, boolean isAlone) {
        if (!absences.isOffline(member.id())) {
            return Optional.empty();
        }
        List<String> losses = absences.losses(member);
        if (exits.contains(member.id()) && exits.stream().allMatch(absences::isOffline)) {
            losses.add("this machine has no exit");
        }
        if (losses.isEmpty()) {
            return Optional.empty();
        }
        // By itself that stops no packet, and the only owner is often a laptop.
        if (snapshot.view().owners().bySeniority().equals(List.of(member.id()))) {
            losses.add("no owner can change the network");
        }
        String name = member.name();
        return Optional.of(Code.MEMBER_NEEDED
                .found(
                        member,
                        name + " is offline; so " + Phrases.list(losses) + ". Switch " + name
                                + " on, or check its connection"
                                + (isAlone ? " and that of this machine, which reaches nobody" : ""))
                .mendedBy(WaysBack.of(List.of(member), snapshot)));
    }

    private boolean follows(Finding finding, Member absent) {
        Stream<Member> unreached = Stream.concat(
                Stream.of(absent).filter(member -> absences.isOffline(member.id())), absences.behind(absent).stream());
        return switch (finding.code()) {
            case MEMBERS_UNREACHABLE -> true;
            case TUNNEL_UNANSWERED, GUEST_CUT_OFF ->
                absent.id().equals(finding.member())
                        || unreached.map(Member::id).anyMatch(id -> id.equals(finding.member()));
            case EXIT_UNUSABLE -> unreached.map(Member::id).anyMatch(exits::contains);
            case DNS_SERVER_FAILING -> unreached.anyMatch(absences::leadsToDnsServer);
            case TCP_FAILED -> TcpUrl.in(absent.services()).isPresent();
            default -> false;
        };
    }

    private boolean followsIsolation(Finding finding) {
        return OF_ISOLATION.contains(finding.code())
                || (finding.code() == Code.GUEST_CUT_OFF && finding.member() != null);
    }

    /** A consequence keeps only those commands that still help. */
    private void explain(Finding cause, Predicate<Finding> follows) {
        found.replaceAll(finding -> finding.follows() != null || !follows.test(finding)
                ? finding
                : cause.code() == Code.MACHINE_OFFLINE || finding.code() == Code.DNS_SERVER_FAILING
                        ? finding.following(cause).mendedBy(Remedy.PERSON)
                        : finding.following(cause));
    }

    private Optional<Finding> first(Code code) {
        return found.stream()
                .filter(finding -> finding.code() == code && finding.follows() == null)
                .findFirst();
    }
}
