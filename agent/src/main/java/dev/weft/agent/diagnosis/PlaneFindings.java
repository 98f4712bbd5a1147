package dev.weft.agent.diagnosis;

import dev.weft.agent.finding.Code;
import dev.weft.agent.finding.Finding;
import dev.weft.agent.finding.Remedies;
import dev.weft.controlplane.ControlPlaneStatus;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Owners;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.invite.Contact;
import dev.weft.controlplane.nodeplane.Enrolment;
import dev.weft.program.command.Remedy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Judges what the control plane reports of itself, and how the network is governed. */
public final class PlaneFindings {
    private PlaneFindings() {}

    /** @param own where this machine's WireGuard may be reached */
    public static List<Finding> of(
            Snapshot snapshot, ControlPlaneStatus status, Path stateFolder, Supplier<List<Endpoint>> own) {
        List<Finding> found = new ArrayList<>();
        status.forks()
                .forEach(fork -> snapshot.view()
                        .member(fork.member())
                        .ifPresent(member -> found.add(ForkText.found(fork, member, snapshot))));
        Remedy wayIn = Remedy.PERSON;
        boolean isJoining = snapshot.standing() == Snapshot.Standing.JOINING;
        if (snapshot.standing() == Snapshot.Standing.REVOKED
                || (isJoining && Enrolment.isTurnedAway(status.counters()))) {
            wayIn = Remedies.joinAgain(Enrolment.predecessor(stateFolder));
        } else if (isJoining
                && snapshot.view().members().isEmpty()
                && !status.counters().containsKey("received.refused")) {
            wayIn = callFromInviter(snapshot.self(), own.get());
        }
        found.add(Code.NOT_A_MEMBER.found(status.note()).mendedBy(wayIn));
        found.add(Code.DISK_FULL.found(status.storeTrouble()));
        status.conflicts().forEach(text -> found.add(Code.DECISIONS_CONFLICT.found(text)));
        status.limits().forEach(text -> found.add(Code.LIMIT_NEAR.found(text)));
        missingPrecaution(snapshot).ifPresent(found::add);
        return found;
    }

    private static Optional<Finding> missingPrecaution(Snapshot snapshot) {
        Owners owners = snapshot.view().owners();
        NodeId founder = owners.founder();
        if (founder == null || snapshot.standing() != Snapshot.Standing.MEMBER) {
            return Optional.empty();
        } else if (owners.bySeniority().isEmpty()) {
            return Optional.of(Code.NO_OWNER
                    .found("this network has no owner left, so nobody can change its rules or roles")
                    .mendedBy(
                            owners.isRecoverable()
                                    ? Remedy.here(
                                            "To make this machine the owner, with the recovery phrase", "weft recover")
                                    : Remedy.PERSON));
        } else if (owners.isRecoverable() || !owners.contains(snapshot.self())) {
            return Optional.empty();
        }
        return Optional.of(Code.NO_RECOVERY_PHRASE
                .found("this network has no recovery phrase, so the "
                        + (owners.bySeniority().size() == 1 ? "loss or theft of this machine" : "theft of an owner")
                        + " could not be undone")
                .mendedBy(snapshot.view()
                        .member(founder)
                        .filter(member -> owners.contains(founder))
                        .map(member -> Remedy.on(Remedies.where(member, snapshot), "", "weft recover --new-phrase"))
                        .orElse(Remedy.PERSON)));
    }

    /** Names this machine by its id, because a successor does not know its name yet. */
    private static Remedy callFromInviter(NodeId self, List<Endpoint> own) {
        Optional<String> outside = own.stream()
                .filter(endpoint -> !Contact.isPrivate(endpoint))
                .findFirst()
                .map(Endpoint::toString);
        return Remedy.on(
                "the machine that made the token",
                "If only this machine can be reached" + (outside.isPresent() ? "" : ", at its public ADDRESS"),
                Remedy.quoted(List.of("weft", "locate", self.shortText(), outside.orElse("ADDRESS"))));
    }
}
