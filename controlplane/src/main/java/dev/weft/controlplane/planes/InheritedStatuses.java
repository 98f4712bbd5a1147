package dev.weft.controlplane.planes;

import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Observation.Reason;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.NodeId;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Suspicions and verdicts inherited from the previous control plane. A dead member must not appear alive just because
 * the new plane has not checked it yet. They apply until the new plane has its own opinion, the member has a new
 * incarnation, or they time out.
 */
final class InheritedStatuses {
    private final Map<NodeId, Member> doubted = new HashMap<>();

    /** Records the dead, suspect and missed members when another plane takes over. */
    void take(Snapshot before) {
        doubted.clear();
        for (Member member : before.view().members()) {
            if (member.status() == MemberStatus.DEAD
                    || member.status() == MemberStatus.SUSPECT
                    || before.account(member).isMissed()) {
                doubted.put(member.id(), member);
            }
        }
    }

    void forget() {
        doubted.clear();
    }

    /** The members whose inherited status still applies, given the leading plane's snapshot. */
    Set<NodeId> in(Snapshot said) {
        doubted.values()
                .removeIf(member -> said.view()
                        .member(member.id())
                        .filter(now -> now.incarnation() == member.incarnation())
                        .filter(now -> now.status() == MemberStatus.ALIVE || now.status() == MemberStatus.SUSPECT)
                        // Where nobody has checked for a while, a sign of life or a suspicion is the newer evidence.
                        .filter(now -> member.status() != MemberStatus.UNKNOWN
                                || (now.status() == MemberStatus.ALIVE
                                        && said.account(now).now().reason() != Reason.NONE))
                        .isEmpty());
        return Set.copyOf(doubted.keySet());
    }
}
