package dev.weft.controlplane;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A point-in-time copy of a node's ledger that can be inspected later, on another thread.
 *
 * @param self the node that holds it
 * @param view the view derived from the entries alone; the view that the node shows may differ, see {@link Snapshot}
 * @param entries all verified entries that count, grouped by author and in order
 * @param outcasts nodes that appear in no view because their invite no longer counts, each with the entry that voided
 *     it
 * @param uncounted what the ledger holds without following it
 * @param invites the published invites, oldest first; null if they have to be worked out from the entries
 */
public record LedgerCopy(
        NodeId self,
        View view,
        List<Entry> entries,
        Map<NodeId, Entry> outcasts,
        Uncounted uncounted,
        @Nullable List<IssuedInvite> invites) {
    public LedgerCopy {
        entries = List.copyOf(entries);
        outcasts = Map.copyOf(outcasts);
    }

    /** The author's part of {@link #entries}. */
    public List<Entry> feedOf(NodeId author) {
        return entries.stream().filter(entry -> entry.author().equals(author)).toList();
    }

    /** Returns the node's name, or its short id if it is not a member. */
    public String nameOf(NodeId node) {
        return view.member(node)
                .map(Member::name)
                .orElse(node.equals(view.owners().recoveryKey()) ? "the recovery key" : node.shortText());
    }
}
