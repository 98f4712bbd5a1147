package dev.weft.controlplane.ledger.trust;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.ledger.event.Event.InviteWithdrawn;
import dev.weft.controlplane.ledger.event.EventCodec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Tracks withdrawn invites, and the members that stay despite the withdrawal. */
final class Withdrawals {
    private final Map<PublicKey32, List<Entry>> byInvite = new HashMap<>();

    void add(Entry entry, InviteWithdrawn withdrawn) {
        byInvite.computeIfAbsent(withdrawn.inviteKey(), key -> new ArrayList<>())
                .add(entry);
    }

    void forget(Predicate<Entry> isGone) {
        byInvite.values().removeIf(entries -> entries.removeIf(isGone) && entries.isEmpty());
    }

    /**
     * Rule 12, line 4. The earliest entry that withdrew the invite, unless the node is listed as staying.
     *
     * @param counts whether its author may do so, and the entry is not beyond a cut
     */
    Optional<Entry> against(NodeId node, Invite invite, Predicate<Entry> counts) {
        Map<Object, List<Entry>> withdrawals = new HashMap<>();
        for (Entry entry : byInvite.getOrDefault(invite.inviteKey(), List.of())) {
            if (counts.test(entry)) {
                // An author that was restored from a backup may withdraw again, and list those who joined meanwhile.
                boolean isWhole = EventCodec.decode(entry) instanceof InviteWithdrawn part && part.parts() == 1;
                withdrawals
                        .computeIfAbsent(isWhole ? entry : entry.author(), same -> new ArrayList<>())
                        .add(entry);
            }
        }
        return withdrawals.values().stream()
                .filter(parts -> excludes(parts, node))
                .flatMap(List::stream)
                .min(Comparator.comparing(Trust::timeOf));
    }

    /** The nodes that any withdrawal of the invite lists as staying. */
    Stream<NodeId> listed(Invite invite) {
        return byInvite.getOrDefault(invite.inviteKey(), List.of()).stream()
                .flatMap(entry -> ((InviteWithdrawn) EventCodec.decode(entry)).admitted().stream());
    }

    /** Whether these parts form a complete withdrawal that does not list the node. */
    static boolean excludes(List<Entry> entries, NodeId node) {
        Set<Integer> parts = new HashSet<>();
        int total = 1;
        for (Entry entry : entries) {
            InviteWithdrawn withdrawn = (InviteWithdrawn) EventCodec.decode(entry);
            if (withdrawn.admitted().contains(node)) {
                return false;
            }
            parts.add(withdrawn.part());
            total = Math.max(total, withdrawn.parts());
        }
        return parts.size() >= total;
    }
}
