package dev.weft.agent.cli.inventory;

import dev.weft.agent.decision.json.RevocationRequestJson;
import dev.weft.agent.decision.json.RoleRequestJson;
import dev.weft.agent.http.client.Api;
import dev.weft.agent.http.json.MemberJson;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Role;
import dev.weft.program.command.CliException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Compares the members and their roles with the hosts of an inventory. */
record NetworkMembers(MatchCommand<?> command, Network wanted, Members members) {
    void match() {
        for (Host host : wanted.hosts()) {
            if (host.absent()) {
                report().attempt(host.name(), () -> matchAbsent(host));
            } else if (!host.unasked()) {
                report().attempt(host.name(), () -> matchPresent(host));
            }
        }
        for (MemberJson stranger : strangers()) {
            report().attempt(stranger.name(), () -> matchStranger(stranger));
        }
    }

    /** An inventory that has lost its hosts, or is of another network, would prune everybody. */
    void requireAnyListed() {
        if (!strangers().isEmpty() && members.current().noneMatch(this::isListed)) {
            throw new CliException("none of its hosts is a member, so pruning would revoke all members but this"
                    + " machine. If you mean that, list this machine among the hosts");
        }
    }

    private boolean isListed(MemberJson member) {
        return isClaimed(member)
                || wanted.hosts().stream().anyMatch(host -> host.name().equals(member.name()));
    }

    private Report report() {
        return command.report;
    }

    private boolean isClaimed(MemberJson member) {
        return wanted.hosts().stream().anyMatch(host -> member.id().equals(host.id()));
    }

    /** No inventory lists ephemeral members. */
    private List<MemberJson> strangers() {
        return members.others()
                .filter(member -> !isListed(member) && member.ephemeralSeconds() == null)
                .toList();
    }

    private void matchStranger(MemberJson stranger) {
        List<String> unasked = wanted.hosts().stream()
                .filter(host -> host.unasked() && !host.absent())
                .map(Host::name)
                .toList();
        if (!wanted.prune()) {
            report().unlisted.add("the member " + Members.text(stranger));
        } else if (unasked.isEmpty()) {
            revoke(stranger);
        } else {
            throw new CliException("it was not revoked, because it could be one of the hosts that were not asked: "
                    + String.join(", ", unasked));
        }
    }

    /** A host that is in the network leaves by itself. This is for one that cannot. */
    private void matchAbsent(Host host) {
        if (host.unasked()
                && members.everCalled(host.name()).findAny().isEmpty()
                && !strangers().isEmpty()
                && !wanted.prune()) {
            throw new CliException("it does not answer, and no member has its name. If it is one of these, give"
                    + " it that name in weft_host_settings: "
                    + strangers().stream().map(MemberJson::name).sorted().collect(Collectors.joining(", ")));
        }
        members.called(host.name())
                .filter(member -> !isClaimed(member) && !member.self())
                .forEach(this::revokeOnceDead);
    }

    private void matchPresent(Host host) {
        Optional<MemberJson> found = members.withId(host.id());
        if (found.isEmpty()) {
            if (!command.isDryRun()) {
                report().pending.add(host.name() + " is no member of this network");
            }
            return;
        }
        MemberJson member = found.get();
        if (!command.isDryRun() && !member.has(MemberStatus.ALIVE)) {
            report().pending
                    .add(host.name() + " is " + member.statusText() + " for this machine: weft explain " + member.name()
                            + " says why");
        } else if (!command.isDryRun() && host.statesName() && !member.name().equals(host.name())) {
            report().pending.add(host.name() + " is called " + member.name());
        }
        matchRole(host, member);
        for (MemberJson namesake : members.called(host.name()).toList()) {
            if (namesake.equals(member)) {
                continue;
            }
            if (isClaimed(namesake) || !host.replace()) {
                throw new CliException("the member " + Members.text(namesake) + " has its name too. If that is what it"
                        + " was before, run with weft_replace=true; otherwise give one of them another name");
            }
            revokeOnceDead(namesake);
        }
    }

    /** This machine keeps its role, or it could not finish. */
    private void matchRole(Host host, MemberJson member) {
        Role listed = Boolean.TRUE.equals(host.owner())
                ? Role.OWNER
                : Boolean.TRUE.equals(host.admin()) ? Role.ADMIN : Role.MEMBER;
        Role now = Role.of(member.role()).orElseThrow();
        boolean isHigher = now.compareTo(listed) > 0;
        boolean isDenied = (now == Role.OWNER ? host.owner() : host.admin()) != null;
        if (now == listed || (isHigher && member.self() && !isDenied)) {
            return;
        } else if (isHigher && member.self()) {
            throw new CliException(
                    "it decides for the others, and so stays " + now.word() + ". Name another owner as weft_founder");
        } else if (isHigher && !isDenied && !wanted.prune()) {
            report().unlisted.add("the role " + now.word() + " of " + member.name());
        } else {
            command.decide(
                    "give " + member.name() + " the role " + listed.word(),
                    Api.setRole(new RoleRequestJson(member.id(), listed.word(), false)));
        }
    }

    /** A name alone does not say which machine it is, so one that answers is never revoked by it. */
    private void revokeOnceDead(MemberJson member) {
        if (member.has(MemberStatus.DEAD)) {
            revoke(member);
        } else {
            report().pending.add("the member " + Members.text(member) + " is alive, so it was not revoked");
        }
    }

    private void revoke(MemberJson member) {
        command.decide(
                "revoke " + Members.text(member), Api.revoke(new RevocationRequestJson(member.id(), null, null, null)));
    }
}
