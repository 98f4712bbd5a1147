package dev.weft.controlplane.ledger.inquiry;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.EventCodec;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** A member's leave. A backup of that machine still has its key, and does not know that it has left. */
public record Departure(Entry leave) {
    /** The earliest, if there is any. */
    public static Optional<Departure> of(Ledger ledger, NodeId member) {
        return ledger.feeds().counting(member).stream()
                .filter(entry -> entry.kind() == EventCodec.LEFT)
                .min(Comparator.comparingLong(Entry::time))
                .map(Departure::new);
    }

    /** What the key has decided afterwards by its own clock, with or without effect. */
    public List<Entry> laterDecisions(Ledger ledger) {
        return ledger.feeds().counting(leave.author()).stream()
                .filter(entry -> entry.time() > leave.time())
                .filter(entry -> {
                    Event event = EventCodec.decode(entry);
                    return event instanceof Event.Decision
                            || event instanceof Event.InviteIssued
                            || event instanceof Event.AccessRules
                            || (event instanceof Event.Stated fact && fact.byOwners());
                })
                .toList();
    }
}
