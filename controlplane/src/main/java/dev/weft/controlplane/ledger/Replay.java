package dev.weft.controlplane.ledger;

import dev.weft.controlplane.View;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.trust.Limits;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Set;

/** Computes a view from a set of entries in any order. The live view must always equal the result. */
public final class Replay {
    private Replay() {}

    /**
     * Offers all entries to an empty ledger until no more are accepted. Entries that never become valid are left out,
     * as on a live node.
     *
     * @param self whose ledger it is, see {@link Ledger#Ledger}
     */
    public static View view(NetworkId network, Crypto crypto, NodeId self, Collection<Entry> entries) {
        Ledger ledger = new Ledger(network, crypto, self);
        Set<Entry> open = new LinkedHashSet<>(entries);
        boolean hasTaken = true;
        while (hasTaken) {
            hasTaken = open.removeIf(entry -> {
                Verdict verdict = ledger.offer(entry);
                return verdict.isTaken() || verdict == Verdict.DUPLICATE;
            });
        }
        return ledger.view();
    }

    /** The ledger of a node that holds these entries, some possibly without their predecessors. */
    public static Ledger ofHeld(NetworkId network, Crypto crypto, NodeId self, Collection<Entry> entries) {
        return ofHeld(network, crypto, self, Limits.DEFAULT, entries);
    }

    /** The same with other limits than the real ones. */
    public static Ledger ofHeld(
            NetworkId network, Crypto crypto, NodeId self, Limits limits, Collection<Entry> entries) {
        Ledger ledger = new Ledger(network, crypto, self, limits, Long.MAX_VALUE);
        ledger.load(entries);
        return ledger;
    }
}
