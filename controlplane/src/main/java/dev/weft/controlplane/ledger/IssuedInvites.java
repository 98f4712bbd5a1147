package dev.weft.controlplane.ledger;

import dev.weft.controlplane.IssuedInvite;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.ledger.event.Event.InviteTerms;
import dev.weft.controlplane.ledger.event.EventCodec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads the invites off a ledger, so that whoever gets a copy of it needs no replay. */
final class IssuedInvites {
    private record Key(NodeId issuer, PublicKey32 inviteKey) {}

    private IssuedInvites() {}

    /**
     * The invites that count, oldest first.
     *
     * @param visible all of {@link dev.weft.controlplane.feed.FeedSet#entries}
     */
    static List<IssuedInvite> of(Ledger ledger, List<Entry> visible) {
        Map<PublicKey32, List<NodeId>> joined = ledger.records().stream()
                .filter(record -> record.invite() != null)
                .collect(Collectors.groupingBy(
                        record -> Objects.requireNonNull(record.invite()).inviteKey(),
                        Collectors.mapping(NodeRecord::id, Collectors.toUnmodifiableList())));
        Map<Key, InviteTerms> terms = new HashMap<>();
        List<Entry> issues = new ArrayList<>();
        for (Entry entry : visible) {
            if (entry.kind() == EventCodec.INVITE_ISSUED) {
                issues.add(entry);
            } else if (entry.kind() == EventCodec.INVITE_TERMS
                    && EventCodec.decode(entry) instanceof InviteTerms stated
                    && ledger.rights().wasOwner(entry.author())) {
                terms.put(new Key(entry.author(), stated.inviteKey()), stated);
            }
        }
        issues.sort(ledger.times().order());
        Set<Invite> seen = new HashSet<>();
        List<IssuedInvite> all = new ArrayList<>();
        for (Entry entry : issues) {
            EventCodec.ownInvite(entry).filter(seen::add).ifPresent(invite -> {
                InviteTerms stated = terms.getOrDefault(
                        new Key(entry.author(), invite.inviteKey()), new InviteTerms(invite.inviteKey(), false, null));
                all.add(new IssuedInvite(
                        entry,
                        ledger.times().at(entry),
                        joined.getOrDefault(invite.inviteKey(), List.of()),
                        ledger.isIssuedWithRight(invite),
                        ledger.withdrawal(invite).isPresent(),
                        ledger.usesOf(invite) >= invite.uses(),
                        stated.owner(),
                        invite.terms().predecessor().orElse(stated.replaces())));
            });
        }
        return List.copyOf(all);
    }
}
