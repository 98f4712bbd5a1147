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

    /** Whether an agent before version 0.5 signed it. It names nothing, and replaces all with a lower version. */
    boolean isByOlderAgent() {
        return set.version() % RoleSet.VERSION_STEP != 0;
    }

    /** Whether this change replaces that demotion, which it does only if its signer knew of it. */
    boolean replaces(RoleChange demotion) {
        return set.version() > demotion.set.version()
                && (isByOlderAgent() || set.upheld().contains(demotion.entry.shortHash()));
    }
}
