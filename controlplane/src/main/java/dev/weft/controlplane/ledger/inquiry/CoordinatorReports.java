package dev.weft.controlplane.ledger.inquiry;

import dev.weft.controlplane.Account;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Observation;
import dev.weft.controlplane.identity.NodeId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The failures that the coordinator has reported. It signs no entries, so only this machine's accounts have them. */
public final class CoordinatorReports {
    private CoordinatorReports() {}

    /** The beginning or the end of one member's absence. */
    public record Report(Instant time, NodeId member, MemberStatus status) {
        /** A sentence whose subject, the member, is omitted. */
        public String text() {
            return status == MemberStatus.DEAD ? "was marked as offline by the coordinator" : "was heard from again";
        }
    }

    /** The oldest first. */
    static Stream<Report> in(Map<NodeId, Account> accounts) {
        List<Report> reports = new ArrayList<>();
        accounts.forEach((member, account) -> {
            boolean wasReported = false;
            for (Observation state : account.history()) {
                boolean isReported = state.reason() == Observation.Reason.COORDINATOR;
                if ((isReported && !wasReported) || (wasReported && state.status() == MemberStatus.ALIVE)) {
                    reports.add(new Report(state.since(), member, state.status()));
                }
                wasReported = isReported || (wasReported && state.status() == MemberStatus.DEAD);
            }
        });
        return reports.stream().sorted(Comparator.comparing(Report::time).thenComparing(Report::member));
    }
}
