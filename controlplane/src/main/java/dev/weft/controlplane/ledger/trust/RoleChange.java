package dev.weft.controlplane.ledger.trust;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.ledger.event.Event.RoleSet;
import java.util.Comparator;

/** An entry that sets a role, with its event. */
public record RoleChange(Entry entry, RoleSet set) {
    /** The order by which agents before version 0.5 judge: the later version, and then the lesser role. */
    static final Comparator<RoleChange> PRECEDENCE = Comparator.<RoleChange>comparingInt(
                    change -> change.set().version())
            .thenComparing(change -> change.set().role(), Comparator.reverseOrder())
            .thenComparingLong(change -> change.entry().shortHash());

    /** Whether this change replaces that one. A promotion replaces only what its signer knew. */
    boolean replaces(RoleChange other) {
        return set.version() > other.set.version()
                && (set.role().compareTo(other.set.role()) <= 0
                        || set.version() % RoleSet.VERSION_STEP != 0
                        || set.upheld().contains(other.entry.shortHash()));
    }
}
