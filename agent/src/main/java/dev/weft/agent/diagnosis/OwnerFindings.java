package dev.weft.agent.diagnosis;

import dev.weft.agent.finding.Code;
import dev.weft.agent.finding.Finding;
import dev.weft.controlplane.Owners;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.program.command.Remedy;
import java.util.ArrayList;
import java.util.List;

/** What a user should know about how the network is governed. */
final class OwnerFindings {
    private OwnerFindings() {}

    /** The precautions that the network lacks. */
    static List<Finding> of(Snapshot snapshot) {
        List<Finding> advice = new ArrayList<>();
        Owners owners = snapshot.view().owners();
        NodeId founder = owners.founder();
        if (founder == null || snapshot.standing() != Snapshot.Standing.MEMBER) {
            return advice;
        }
        if (owners.bySeniority().isEmpty()) {
            advice.add(Code.NO_OWNER
                    .found("this network has no owner left, so nobody can change its rules or roles")
                    .mendedBy(
                            owners.isRecoverable()
                                    ? Remedy.here(
                                            "To make this machine the owner, with the recovery phrase", "weft recover")
                                    : Remedy.PERSON));
        } else if (!owners.isRecoverable() && owners.contains(snapshot.self())) {
            advice.add(Code.NO_RECOVERY_PHRASE
                    .found("this network has no recovery phrase, so the "
                            + (owners.bySeniority().size() == 1 ? "loss or theft of this machine" : "theft of an owner")
                            + " would be final")
                    .mendedBy(snapshot.view()
                            .member(founder)
                            .filter(member -> owners.contains(founder))
                            .map(member -> Remedy.on(Names.where(member, snapshot), "", "weft recover --new-phrase"))
                            .orElse(Remedy.PERSON)));
        }
        return advice;
    }
}
