package dev.weft.agent.diagnosis;

import dev.weft.agent.finding.Code;
import dev.weft.agent.finding.Finding;
import dev.weft.agent.finding.Remedies;
import dev.weft.agent.link.Links;
import dev.weft.controlplane.ControlPlaneStatus;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.feed.EntryRef;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.invite.Contact;
import dev.weft.controlplane.nodeplane.Enrolment;
import dev.weft.program.command.Remedy;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Collects facts about one moment, and returns the findings that follow from them. */
public final class Diagnosis {

    private final Snapshot snapshot;
    private final List<Finding> found = new ArrayList<>();

    public Diagnosis(Snapshot snapshot) {
        this.snapshot = snapshot;
    }

    /** Adds a problem that a part of the agent has described itself; an empty text means no problem. */
    public Diagnosis add(Code code, String evidence) {
        return evidence.isEmpty() ? this : add(List.of(code.found(evidence)));
    }

    /** Takes one finding for each text. */
    public Diagnosis add(Code code, List<String> evidence) {
        return add(evidence.stream().map(code::found).toList());
    }

    public Diagnosis add(List<Finding> findings) {
        found.addAll(findings);
        return this;
    }

    /** Judges what the control plane reports of itself, and how the network is governed. */
    public Diagnosis controlPlane(ControlPlaneStatus status) {
        status.forks()
                .forEach(fork -> snapshot.view()
                        .member(fork.member())
                        .ifPresent(member -> found.add(Code.FORK
                                .found(
                                        member,
                                        ForkText.of(
                                                member.name(),
                                                member.id().equals(snapshot.self()),
                                                member.status() == MemberStatus.REVOKED,
                                                member.cause().equals(new EntryRef(member.id(), 1)),
                                                fork.sequence(),
                                                fork.times().stream()
                                                        .map(Instant::toString)
                                                        .toList()))
                                .mendedBy(ForkText.remedy(member, snapshot)))));
        return add(ofMembership(status.note()))
                .add(Code.DISK_FULL, status.storeTrouble())
                .add(Code.DECISIONS_CONFLICT, status.conflicts())
                .add(Code.LIMIT_NEAR, status.limits())
                .add(OwnerFindings.of(snapshot));
    }

    /**
     * Adds the command for the other side to the finding of a join that nobody has answered. It names this machine by
     * its id, because a successor does not know its name yet.
     *
     * @param own where this machine's WireGuard may be reached
     */
    public Diagnosis unanswered(ControlPlaneStatus status, Supplier<List<Endpoint>> own) {
        if (snapshot.standing() == Snapshot.Standing.JOINING
                && snapshot.view().members().isEmpty()
                && !status.counters().containsKey("received.refused")) {
            Optional<Endpoint> outside = own.get().stream()
                    .filter(endpoint -> !Contact.isPrivate(endpoint))
                    .findFirst();
            Remedy call = Remedy.on(
                    "the machine that made the token",
                    "If only this machine can be reached" + (outside.isPresent() ? "" : ", at its public ADDRESS"),
                    Remedy.quoted(List.of(
                            "weft",
                            "locate",
                            snapshot.self().shortText(),
                            outside.map(Endpoint::toString).orElse("ADDRESS"))));
            found.replaceAll(finding -> finding.code() == Code.NOT_A_MEMBER ? finding.mendedBy(call) : finding);
        }
        return this;
    }

    private List<Finding> ofMembership(String note) {
        Finding finding = Code.NOT_A_MEMBER.found(note);
        return note.isEmpty()
                ? List.of()
                : List.of(
                        snapshot.standing() == Snapshot.Standing.REVOKED || Enrolment.isTurnedAway(note)
                                ? finding.mendedBy(Remedies.JOIN_AGAIN)
                                : finding);
    }

    /**
     * Judges the members' records, and the paths to their agents.
     *
     * @param skipped members that get no peer, and why
     * @param closedPorts members whose agent answers only through the tunnel
     * @param namesakes members that share a name, in the order in which they took it
     */
    public Diagnosis members(List<String> skipped, Set<NodeId> closedPorts, List<NodeId> namesakes) {
        return add(PortFindings.of(snapshot, closedPorts)).add(MemberFindings.of(snapshot, skipped, namesakes));
    }

    /** Reports the links that need attention, and a route in their way. */
    public Diagnosis tunnels(Links links, int listenPort, RouteWatch.Result routes) {
        return add(Code.ROUTE_CONFLICT, routes.warning()).add(TunnelFindings.of(links, listenPort));
    }

    /** @param problem why the names could not be written, and the remedy; empty on success */
    public Diagnosis hostsFile(String problem) {
        return problem.isEmpty()
                ? this
                : add(Code.HOSTS_FILE_FAILED, "the members' names are not in the hosts file: " + problem);
    }

    /** Judges whether the members have found this machine after a restore. */
    public Diagnosis restored(Path stateFolder, long epochSeconds) {
        List<Finding> moved = RestoreMark.findings(stateFolder, snapshot, epochSeconds);
        // That one guesses at a firewall, and has this machine call members that cannot be called.
        found.removeIf(finding -> !moved.isEmpty() && finding.code() == Code.MEMBERS_UNREACHABLE);
        return add(moved);
    }

    public List<Finding> findings() {
        return List.copyOf(found);
    }
}
