package dev.weft.agent.diagnosis;

import dev.weft.agent.finding.Code;
import dev.weft.agent.finding.Finding;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.Snapshot;
import java.util.ArrayList;
import java.util.List;

/** Reports the machines that run twice, as each has concluded from its own evidence. */
public final class CloneWatch {
    /** The attribute of {@link Service#MESH} by which both machines tell the other members. */
    public static final String ATTRIBUTE = "runsTwice";

    private static final String REMEDY =
            "On the copy, run 'weft join --new-identity' with a new invite; 'weft leave' would remove both";

    private CloneWatch() {}

    /** Whether the member reports that a clone of it is running. */
    public static boolean runsTwice(Member member) {
        return member.status().isPresent()
                && Service.meshAttribute(member.services(), ATTRIBUTE).isPresent();
    }

    /** @param isCloned whether this machine runs twice */
    public static List<Finding> findings(Snapshot snapshot, boolean isCloned) {
        List<Finding> findings = new ArrayList<>();
        if (isCloned) {
            findings.add(Code.CLONED.found(
                    "another machine runs with the keys of this one, as after copying a disk, so both lose packets. "
                            + REMEDY));
        }
        snapshot.view().members().stream()
                .filter(member -> runsTwice(member) && !member.id().equals(snapshot.self()))
                .forEach(member -> findings.add(Code.MEMBER_CLONED.found(
                        member,
                        "two machines run with the keys of " + member.name()
                                + ", as after copying a disk, so both lose packets. " + REMEDY
                                + ". If nobody made a copy, the keys were stolen: weft revoke "
                                + member.id().shortText())));
        return findings;
    }
}
