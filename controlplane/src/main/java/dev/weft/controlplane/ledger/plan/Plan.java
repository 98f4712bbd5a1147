package dev.weft.controlplane.ledger.plan;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.Event.InviteWithdrawn;
import java.util.List;

/**
 * What a change of trust adds to the ledger.
 *
 * @param events for the node to sign, in this order
 * @param signed entries that the recovery key has signed
 */
public record Plan(List<Event> events, List<Entry> signed) {
    public Plan {
        events = List.copyOf(events);
        signed = List.copyOf(signed);
    }

    public static Plan of(List<? extends Event> events) {
        return new Plan(List.copyOf(events), List.of());
    }

    /** How many members have joined with the invites that this withdraws. */
    public int staying() {
        return events.stream()
                .mapToInt(event ->
                        event instanceof InviteWithdrawn part ? part.admitted().size() : 0)
                .sum();
    }
}
