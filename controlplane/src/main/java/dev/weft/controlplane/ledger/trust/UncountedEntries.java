package dev.weft.controlplane.ledger.trust;

import dev.weft.controlplane.Uncounted;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.FeedSet;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.EventCodec;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds the entries that do not count. This runs on the ledger's thread, so it decodes only what admins decide. */
public final class UncountedEntries {
    private final Rights rights;
    private final List<Entry> visible;
    private @Nullable Map<PublicKey32, NodeId> issuers;

    private UncountedEntries(Trust trust, List<Entry> visible) {
        this.rights = trust.rights();
        this.visible = visible;
    }

    /** @param visible all of {@link FeedSet#entries} */
    public static Uncounted of(Trust trust, FeedSet feeds, List<Entry> visible) {
        List<Entry> cutOff = new ArrayList<>();
        for (NodeId node : trust.overruled()) {
            if (feeds.heldCount(node) > feeds.size(node)) {
                Set<Entry> shown = new HashSet<>(feeds.range(node, 1, Long.MAX_VALUE));
                feeds.heldOf(node).stream()
                        .filter(entry -> !shown.contains(entry))
                        .forEach(cutOff::add);
            }
        }
        UncountedEntries finder = new UncountedEntries(trust, visible);
        return new Uncounted(
                cutOff, Set.copyOf(visible.stream().filter(finder::lacksRight).toList()));
    }

    private boolean lacksRight(Entry entry) {
        return switch (entry.kind()) {
            case EventCodec.ROLE_SET,
                    EventCodec.TERMS_MET,
                    EventCodec.FORGOTTEN,
                    EventCodec.ADDRESSES_KEPT,
                    EventCodec.STATED,
                    EventCodec.ACCESS_RULES -> !rights.isByOwner(entry);
            case EventCodec.REVOKED ->
                EventCodec.decode(entry) instanceof Event.Revoked revoked
                        && !rights.permits(entry, Act.revoke(revoked.target()));
            case EventCodec.INVITE_WITHDRAWN ->
                !rights.isByOwner(entry)
                        && EventCodec.decode(entry) instanceof Event.InviteWithdrawn withdrawn
                        && !rights.permits(
                                entry,
                                Act.withdrawInviteOf(issuers().getOrDefault(withdrawn.inviteKey(), entry.author())));
            case EventCodec.INVITE_ISSUED ->
                !rights.isByOwner(entry)
                        && EventCodec.decode(entry) instanceof Event.InviteIssued issued
                        && !rights.permits(issued.invite());
            default -> false;
        };
    }

    private Map<PublicKey32, NodeId> issuers() {
        if (issuers == null) {
            issuers = EventCodec.all(visible, Event.InviteIssued.class)
                    .map(Event.InviteIssued::invite)
                    .collect(Collectors.toMap(Invite::inviteKey, Invite::inviterId, (_, later) -> later));
        }
        return issuers;
    }
}
