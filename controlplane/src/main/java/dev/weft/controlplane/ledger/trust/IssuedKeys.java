package dev.weft.controlplane.ledger.trust;

import dev.weft.controlplane.feed.Cut;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.FeedSet;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.ledger.event.Event.InviteIssued;
import dev.weft.controlplane.ledger.event.EventCodec;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Tells which invites a cut feed has issued, and reads that feed only once for all of its invitees. */
final class IssuedKeys {
    private final FeedSet feeds;
    private final Map<NodeId, Known> known = new HashMap<>();

    /** @param state see {@link FeedSet#state} */
    private record Known(Cut cut, Optional<Object> state, Predicate<PublicKey32> keys) {}

    IssuedKeys(FeedSet feeds) {
        this.feeds = feeds;
    }

    void forget(NodeId author) {
        known.remove(author);
    }

    /** Whether the inviter has published the invite within the cut, or its feed is not complete enough to tell. */
    boolean mayBeWithin(Invite invite, Cut cut) {
        NodeId inviter = invite.inviterId();
        Optional<Object> state = feeds.state(inviter);
        Known last = known.get(inviter);
        if (last == null || !last.state.equals(state) || !last.cut.equals(cut)) {
            last = new Known(cut, state, read(inviter, cut));
            known.put(inviter, last);
        }
        return last.keys.test(invite.inviteKey());
    }

    /** The same for a cut that is not in force. Anybody can send one, so it is not remembered. */
    boolean wouldBeWithin(Invite invite, Cut cut) {
        return read(invite.inviterId(), cut).test(invite.inviteKey());
    }

    private Predicate<PublicKey32> read(NodeId author, Cut cut) {
        if (!feeds.isWhole(author, cut)) {
            return key -> true;
        }
        Set<PublicKey32> keys = new HashSet<>();
        for (Entry entry : feeds.counting(author, cut)) {
            if (entry.kind() == EventCodec.INVITE_ISSUED && EventCodec.decode(entry) instanceof InviteIssued issue) {
                keys.add(issue.invite().inviteKey());
            }
        }
        return keys::contains;
    }
}
