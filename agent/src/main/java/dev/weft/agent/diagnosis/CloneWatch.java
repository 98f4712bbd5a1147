package dev.weft.agent.diagnosis;

import dev.weft.agent.finding.Code;
import dev.weft.agent.finding.Finding;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.nodeplane.replication.CloneWarning;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Tells whether another machine runs with this one's keys. A machine that was restored from a backup also gets entries
 * of its own from outside, but only at its start; those of a running copy keep coming.
 */
public final class CloneWatch {
    /** The attribute of {@link Service#MESH} by which both machines tell the other members. */
    public static final String ATTRIBUTE = "runsTwice";

    /** How many recent checks are remembered, and how many of them must have found new entries. */
    private static final int WINDOW_CHECKS = 6;

    private static final int EVIDENCE = 3;
    private static final String REMEDY =
            "On the copy, run 'weft join --new-identity' with a new invite; 'weft leave' would remove both";

    private long entries;

    /** One bit per check; the newest is the lowest. */
    private int found;

    private boolean runsTwice;

    /** Takes the control plane's counters, at regular intervals, and returns the verdict. */
    public boolean check(Map<String, Long> counters) {
        long now = counters.getOrDefault(CloneWarning.NAME, 0L);
        found = ((found << 1) | (now > entries ? 1 : 0)) & ((1 << WINDOW_CHECKS) - 1);
        entries = now;
        runsTwice = Integer.bitCount(found) >= (runsTwice ? 1 : EVIDENCE);
        return runsTwice;
    }

    /** Whether the member reports that a clone of it is running. */
    static boolean runsTwice(Member member) {
        return member.status().isPresent()
                && Service.meshAttribute(member.services(), ATTRIBUTE).isPresent();
    }

    /** @param isCloned whether this machine runs twice */
    static List<Finding> findings(Snapshot snapshot, boolean isCloned) {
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
