package dev.weft.controlplane.ledger;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.MeshAddresses.Claim;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.ledger.event.Event.InviteIssued;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Determines a member's effective join time, which decides who holds which address. The time of an admission is only
 * the newcomer's claim, so it counts as no earlier than the entry that issued the invite. If no such entry counts, the
 * lower bound is the inviter's join time, determined the same way.
 */
final class Seniority {
    /** How many levels up the admission tree to search for a published invite. */
    private static final int MAX_INVITERS = 64;

    private final Map<Key, Long> issuedAt = new HashMap<>();

    /** Includes the inviter, because any member can publish another's invite, or one with the same key. */
    private record Key(NodeId inviter, PublicKey32 inviteKey) {
        static Key of(Invite invite) {
            return new Key(invite.inviterId(), invite.inviteKey());
        }
    }

    void clear() {
        issuedAt.clear();
    }

    void forget(Set<NodeId> inviters) {
        issuedAt.keySet().removeIf(key -> inviters.contains(key.inviter()));
    }

    /** If several entries issue the same invite, the earliest counts. */
    void issued(Entry entry, InviteIssued issued) {
        if (entry.authorKey().equals(issued.invite().inviter())) {
            issuedAt.merge(Key.of(issued.invite()), entry.time(), Math::min);
        }
    }

    Claim claimOf(NodeRecord member, Map<NodeId, NodeRecord> members) {
        long since = member.admittedAt();
        NodeRecord at = member;
        for (int i = 0; i < MAX_INVITERS && at != null && at.invite() != null; i++) {
            Invite invite = at.invite();
            Long issued = issuedAt.get(Key.of(invite));
            if (issued != null) {
                return new Claim(member.id(), Math.max(since, issued));
            }
            at = members.get(invite.inviterId());
            since = at == null ? since : Math.max(since, at.admittedAt());
        }
        return new Claim(member.id(), since);
    }
}
