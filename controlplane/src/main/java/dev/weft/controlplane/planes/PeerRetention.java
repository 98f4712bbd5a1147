package dev.weft.controlplane.planes;

import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Snapshot;
import java.util.List;

/** Enforces the rule that switching control planes never drops a peer. */
final class PeerRetention {
    private PeerRetention() {}

    /**
     * Compares two snapshots of one machine.
     *
     * @throws ControlPlaneException when a member is missing from the second snapshot, or has an older incarnation
     *     there
     */
    static void requireAll(Snapshot before, Snapshot after) {
        List<String> missing = before.view().members().stream()
                .filter(member -> member.status().isPresent())
                .filter(member -> after.view()
                        .member(member.id())
                        .filter(other -> other.incarnation() >= member.incarnation())
                        .isEmpty())
                .map(Member::name)
                .toList();
        if (!missing.isEmpty()) {
            throw new ControlPlaneException("the new control plane does not hold what this machine knows of "
                    + String.join(", ", missing) + ", so the old one stays: try again");
        }
    }
}
