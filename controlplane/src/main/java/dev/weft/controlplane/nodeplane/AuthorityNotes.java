package dev.weft.controlplane.nodeplane;

import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.inquiry.Conflicts;
import dev.weft.controlplane.ledger.plan.Limit;
import java.util.List;

/** The conflicts and limits that the status reports. It is refreshed far more often than these change. */
final class AuthorityNotes {
    /** Conflicts grow old and invites expire without any entry. */
    private static final long MAX_AGE_MILLIS = 600_000;

    private long decisions = -1;
    private long refreshedAt;
    private List<String> conflicts = List.of();
    private List<String> limits = List.of();

    void refresh(Ledger ledger, long wallMillis) {
        if (decisions != ledger.decisions() || Math.abs(wallMillis - refreshedAt) > MAX_AGE_MILLIS) {
            decisions = ledger.decisions();
            refreshedAt = wallMillis;
            conflicts = Conflicts.of(ledger, wallMillis);
            limits = Limit.warnings(ledger);
        }
    }

    List<String> conflicts() {
        return conflicts;
    }

    List<String> limits() {
        return limits;
    }
}
