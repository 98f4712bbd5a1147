package dev.weft.controlplane;

import dev.weft.controlplane.feed.EntryRef;
import dev.weft.controlplane.identity.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Who governs a network.
 *
 * @param founder null until the genesis is known
 * @param bySeniority the owners that have neither left nor been revoked, the most senior first
 * @param recoveryKey the id under which the recovery key signs, once it has; it is no member
 * @param isRecoverable whether the network has a recovery phrase
 * @param isFoundedWithPhrase whether the network's id commits to its recovery phrase, as it does only if version 0.3 or
 *     later founded it
 * @param roleChanges the entries that have set a role, and count
 */
public record Owners(
        @Nullable NodeId founder,
        List<NodeId> bySeniority,
        @Nullable NodeId recoveryKey,
        boolean isRecoverable,
        boolean isFoundedWithPhrase,
        List<EntryRef> roleChanges) {
    public static final Owners UNKNOWN = new Owners(null, List.of(), null, false, false, List.of());

    public Owners {
        bySeniority = List.copyOf(bySeniority);
        roleChanges = List.copyOf(roleChanges);
    }

    public boolean contains(NodeId node) {
        return bySeniority.contains(node);
    }

    public Role roleOf(Member member) {
        return contains(member.id()) ? Role.OWNER : member.admin() ? Role.ADMIN : Role.MEMBER;
    }
}
