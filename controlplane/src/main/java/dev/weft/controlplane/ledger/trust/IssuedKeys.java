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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Tells which invites a cut feed has issued, and reads that feed only once for all of its invitees. */
final class IssuedKeys {
    private final FeedSet feeds;
    private final Map<NodeId, Known> known = new HashMap<>();
    private final Map<NodeId, Published> published = new HashMap<>();

    private record Published(Optional<Object> state, Map<PublicKey32, Entry> entries) {}

    /** @param state see {@link FeedSet#state} */
    private record Known(Cut cut, Optional<Object> state, Predicate<PublicKey32> keys) {}

    IssuedKeys(FeedSet feeds) {
        this.feeds = feeds;
    }

    void forget(NodeId author) {
        known.remove(author);
        published.remove(author);
    }

    /** The earliest held entry in which the inviter has published the invite. */
    Optional<Entry> publication(NodeId inviter, PublicKey32 inviteKey) {
        Published last = published.get(inviter);
        if (last == null || !last.state.equals(feeds.state(inviter))) {
            last = new Published(feeds.state(inviter), byKey(feeds.heldOf(inviter)));
            published.put(inviter, last);
        }
        return Optional.ofNullable(last.entries.get(inviteKey));
    }

    private static Map<PublicKey32, Entry> byKey(List<Entry> entries) {
        Map<PublicKey32, Entry> issues = new HashMap<>();
        for (Entry entry : entries) {
            EventCodec.decode(entry, InviteIssued.class)
                    .ifPresent(issue -> issues.putIfAbsent(issue.invite().inviteKey(), entry));
        }
        return issues;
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
        return byKey(feeds.counting(author, cut))::containsKey;
    }
}
