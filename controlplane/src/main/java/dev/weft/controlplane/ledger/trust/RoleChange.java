package dev.weft.controlplane.ledger.trust;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.ledger.event.Event.RoleSet;
import java.util.Comparator;

/** An entry that sets a role, with its event. */
record RoleChange(Entry entry, RoleSet set) {
    /** The greater one holds: the later version, and of two at the same time the lesser role. */
    static final Comparator<RoleChange> PRECEDENCE = Comparator.<RoleChange>comparingInt(
                    change -> change.set().version())
            .thenComparing(change -> change.set().role(), Comparator.reverseOrder())
            .thenComparingLong(change -> change.entry().shortHash());
}
