package dev.weft.agent.diagnosis;

import dev.weft.agent.finding.Code;
import dev.weft.agent.finding.Finding;
import dev.weft.agent.finding.Remedies;
import dev.weft.agent.hosts.HostNames;
import dev.weft.controlplane.FeatureLevel;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.rules.MemberNames;
import dev.weft.controlplane.rules.ReservedNames;
import dev.weft.program.command.Remedy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Findings about members other than broken tunnels: shared names, invalid records, and tunnels without IPv6. */
public final class MemberFindings {
    /** Leaves room for a number within the 63 characters of a name. */
    private static final int MAX_STEM = 56;

    private MemberFindings() {}

    /** @param skipped members that get no peer, and why */
    public static List<Finding> of(Snapshot snapshot, List<String> skipped, List<NodeId> namesakes) {
        List<Finding> findings = new ArrayList<>();
        HostNames.of(snapshot.view())
                .ambiguous()
                .forEach((name, instead) -> findings.add(Code.NAME_SHARED
                        .found(instead.size() + " members are called '" + name + "', so they are reached as "
                                + String.join(" and ", domains(instead)))
                        .mendedBy(revokingNamesake(name, snapshot).and(renamingLatest(name, snapshot, namesakes)))));
        findings.addAll(ofReservedNames(snapshot));
        snapshot.view().members().stream()
                .filter(member -> snapshot.account(member).keepsRestarting())
                .forEach(member -> findings.add(
                        Code.MEMBER_RESTARTING.found(member, "the agent of " + member.name() + " keeps restarting")));
        skipped.forEach(reason ->
                findings.add(Code.PEER_SKIPPED.found("no tunnel to " + reason + "; everybody else is served")));
        outdated(snapshot).ifPresent(findings::add);
        withoutIpv6(snapshot).ifPresent(findings::add);
        return findings;
    }

    /** @param problem why the names could not be written, and the remedy; empty on success */
    public static Finding ofHostsFile(String problem) {
        return Code.HOSTS_FILE_FAILED.found(
                problem.isEmpty() ? "" : "the members' names are not in the hosts file: " + problem);
    }

    /** A machine that joins again with a plain invite leaves its former self behind. */
    private static Remedy revokingNamesake(String name, Snapshot snapshot) {
        return snapshot.view().members().stream()
                .filter(member -> member.name().equals(name) && member.status() == MemberStatus.DEAD)
                .min(Comparator.comparing(Member::since))
                .map(member -> Remedy.on(
                        Remedies.anOwner(snapshot),
                        "If the one that is offline no longer exists",
                        "weft revoke " + member.id().shortText()))
                .orElse(Remedy.PERSON);
    }

    /** Renaming any other would hand the name, and all who connect to it, to the one that came last. */
    private static Remedy renamingLatest(String name, Snapshot snapshot, List<NodeId> namesakes) {
        return snapshot.view().members().stream()
                .filter(member -> member.name().equals(name) && MemberNames.isCurrent(member))
                .max(Comparator.comparingInt(member -> namesakes.indexOf(member.id())))
                .map(member -> renaming(member, snapshot))
                .orElse(Remedy.PERSON);
    }

    /** The name alone does not tell which machine is meant, so its id goes with it. */
    private static Remedy renaming(Member member, Snapshot snapshot) {
        if (!snapshot.view().predecessorsOf(member.id()).isEmpty()) {
            return Remedy.PERSON;
        }
        Set<String> taken = new HashSet<>(ReservedNames.in(snapshot.view()).hosts());
        Guest.withMembers(snapshot.view()).forEach(other -> taken.add(other.name()));
        String stem = member.name().substring(0, Math.min(member.name().length(), MAX_STEM));
        String free = Stream.iterate(2, number -> number + 1)
                .map(number -> stem + "-" + number)
                .filter(name -> !taken.contains(name))
                .findFirst()
                .orElseThrow();
        return Remedy.on(
                member.id().equals(snapshot.self()) ? "" : MemberNames.withId(member),
                "For another name",
                Remedies.set("name", List.of(free)));
    }

    private static List<String> domains(List<String> labels) {
        return labels.stream().map(label -> label + "." + HostNames.DOMAIN).toList();
    }

    /** A single finding, because a firewall on this machine would affect all members. */
    private static Optional<Finding> withoutIpv6(Snapshot snapshot) {
        List<Member> members = snapshot.reach().ipv4Only().stream()
                .flatMap(id -> snapshot.view().member(id).stream())
                .toList();
        return members.isEmpty()
                ? Optional.empty()
                : Optional.of(Code.IPV6_BLOCKED.found("IPv6 does not get through the tunnel to " + Names.of(members)
                        + ", and IPv4 does. A firewall on the mesh interface,"
                        + " here or there, may drop IPv6"));
    }

    /** The ledger has this machine's former version until its agent has announced itself. */
    private static Optional<Finding> outdated(Snapshot snapshot) {
        MemberNames names = new MemberNames(snapshot.view());
        List<String> members = snapshot.view().members().stream()
                .filter(member -> MemberNames.isCurrent(member) && !member.id().equals(snapshot.self()))
                .filter(FeatureLevel::isOutdated)
                .map(member -> names.label(member.id()) + " ("
                        + Service.meshAttribute(member.services(), Service.MESH_VERSION)
                                .filter(Service::isVersion)
                                .map(version -> "version " + version)
                                .orElse("no version announced")
                        + ")")
                .sorted()
                .toList();
        return members.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        Code.MEMBERS_TOO_OLD.found(
                                "upgrade Weft on " + Names.some(members)
                                        + ": a version before 0.8 ignores some decisions, so its machine may be more open than the rules say"));
    }

    private static Finding ofVacatedName(Member member, ReservedNames reserved, Snapshot snapshot) {
        String name = member.name();
        Remedy freeing = Remedy.on(
                Remedies.anOwner(snapshot),
                "If it is to have the name",
                reserved.vacated().called(name).size() == 1
                        ? "weft name remove " + name
                        : "weft name add " + name + " --to " + member.id().shortText());
        return Code.NAME_RESERVED
                .found(
                        member,
                        "the member " + member.id().shortText() + " calls itself '" + name
                                + "', the name of a former member, so it is reached as "
                                + HostNames.byId(snapshot.view())
                                        .get(member.id().toString())
                                + ". Revoke it if it took the name on purpose")
                .mendedBy(freeing.and(renaming(member, snapshot)));
    }

    private static List<Finding> ofReservedNames(Snapshot snapshot) {
        View view = snapshot.view();
        ReservedNames reserved = ReservedNames.in(view);
        Stream<Finding> members = reserved.claimants(view).stream()
                .map(member -> !reserved.contains(member.name())
                        ? ofVacatedName(member, reserved, snapshot)
                        : Code.NAME_RESERVED
                                .found(
                                        member,
                                        "the member " + member.id().shortText() + " calls itself '" + member.name()
                                                + "', a name that an owner has given to a "
                                                + (reserved.hosts().contains(member.name())
                                                        ? "host or as an alias"
                                                        : "guest")
                                                + ", so it is reached as "
                                                + HostNames.byId(view)
                                                        .get(member.id().toString())
                                                + ". Revoke it if it took the name on purpose")
                                .mendedBy(renaming(member, snapshot)));
        Stream<Finding> guests = reserved.guests().stream()
                .filter(reserved.hosts()::contains)
                .sorted()
                .map(name -> Code.NAME_RESERVED.found("a host and a guest are both called '" + name
                        + "', and the name stands for the host: remove one of them"));
        return Stream.concat(members, guests).toList();
    }
}
