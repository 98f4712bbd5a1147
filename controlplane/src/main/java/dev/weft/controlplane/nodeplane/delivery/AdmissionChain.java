package dev.weft.controlplane.nodeplane.delivery;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.EventCodec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The admissions between a node's own and the genesis. A peer that lacks them cannot verify that the node's inviter may
 * invite, and their authors may no longer be around to supply them.
 */
public final class AdmissionChain {
    /** Maximum length of the chain that is sent; the receiver must already know the top of a longer one. */
    static final int MAX_VOUCHERS = 16;

    private AdmissionChain() {}

    /** The chain, starting nearest the founder, so that each admission builds on the previous one. */
    public static List<Entry> of(Entry admission, Ledger ledger) {
        List<Entry> chain = new ArrayList<>();
        Set<NodeId> seen = new HashSet<>(Set.of(admission.author()));
        Optional<Entry> next = inviterOf(admission, ledger);
        while (next.isPresent()
                && chain.size() < MAX_VOUCHERS
                && seen.add(next.get().author())) {
            chain.add(next.get());
            next = inviterOf(next.get(), ledger);
        }
        Collections.reverse(chain);
        return chain;
    }

    /** The admission of the inviter; empty when that is the founder, or not known here either. */
    private static Optional<Entry> inviterOf(Entry admission, Ledger ledger) {
        return EventCodec.decode(admission) instanceof Event.Admission joining
                ? ledger.feeds()
                        .first(joining.invite().inviterId())
                        .filter(first -> EventCodec.decode(first) instanceof Event.Admission)
                : Optional.empty();
    }
}
