package dev.weft.controlplane.account;

import dev.weft.controlplane.Account;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Observation;
import dev.weft.controlplane.Observation.Reason;
import dev.weft.controlplane.Reach;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.StopNotice;
import dev.weft.controlplane.account.JournalLine.Seen;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.inquiry.PastView;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The members as this machine saw them at a past time. A {@link PastView} merges what all sides of a partition wrote,
 * so that everyone appears dead. This takes the members from there, and their states from the journal.
 *
 * @param unseen the other members of which the journal says nothing for that time; they have the ledger's state
 */
public record JournalView(Snapshot snapshot, List<Dispute> disputes, List<NodeId> unseen) {
    /**
     * A member that was alive for this machine, and suspect or dead for others.
     *
     * @param by its accusers, with none of which this machine was in contact
     */
    public record Dispute(NodeId member, MemberStatus status, List<NodeId> by) {}

    /** @param past the ledger's view for the same time */
    public static JournalView of(List<JournalLine> journal, NodeId self, PastView past, Instant time) {
        States states = new States(journal, self, time);
        boolean wasRunning = wasRunning(states, past);
        List<Member> members = new ArrayList<>();
        Map<NodeId, Account> accounts = new HashMap<>();
        List<Dispute> disputes = new ArrayList<>();
        List<NodeId> unseen = new ArrayList<>();
        for (Member signed : past.view().members()) {
            NodeId id = signed.id();
            Observation state = wasRunning ? states.of(signed, past).orElse(null) : null;
            if (state == null) {
                members.add(signed);
                if (!id.equals(self)) {
                    unseen.add(id);
                }
                continue;
            }
            PastView.Doubt doubt = past.doubts().get(id);
            if (doubt != null && state.status() == MemberStatus.ALIVE) {
                if (doubt.accusers().stream().noneMatch(states::wasInContact)) {
                    disputes.add(new Dispute(id, signed.status(), doubt.accusers()));
                } else if (!id.equals(self)) {
                    // A suspicion makes no line.
                    state = new Observation(MemberStatus.SUSPECT, signed.since(), Reason.NONE, null);
                }
            }
            members.add(signed.withStatus(state.status()));
            accounts.put(id, Account.of(signed, state));
        }
        return new JournalView(
                new Snapshot(0, self, Snapshot.Standing.MEMBER, past.view().withMembers(members), Reach.NONE, accounts),
                disputes,
                unseen);
    }

    /**
     * The journal does not say when its agent was down. But an agent that runs either refutes a verdict or misses its
     * author.
     */
    private static boolean wasRunning(States states, PastView past) {
        PastView.Doubt doubt = past.doubts().get(states.self);
        boolean wasMissed = doubt != null
                && past.view().member(states.self).orElseThrow().status() == MemberStatus.DEAD
                && doubt.accusers().stream().anyMatch(states::wasInContact);
        return !wasMissed
                && !StopNotice.in(past.view()).containsKey(states.self)
                && (doubt == null || states.hasBegun());
    }

    /** The journal's states around one time. */
    private static final class States {
        private final Map<NodeId, List<JournalLine>> lines;
        private final NodeId self;
        private final Instant time;

        States(List<JournalLine> journal, NodeId self, Instant time) {
            this.lines = journal.stream()
                    .filter(line -> line.content() instanceof Seen)
                    .collect(Collectors.groupingBy(JournalLine::subject));
            this.self = self;
            this.time = time;
        }

        boolean hasBegun() {
            return lines.keySet().stream().anyMatch(member -> at(member, time).isPresent());
        }

        Optional<Observation> of(Member signed, PastView past) {
            if (signed.id().equals(self)) {
                PastView.Doubt doubt = past.doubts().get(self);
                return Optional.of(
                        doubt == null
                                ? Observation.of(signed)
                                : new Observation(MemberStatus.ALIVE, doubt.announcedAt(), Reason.NONE, null));
            }
            Predicate<Observation> agrees = state -> state.status() == signed.status();
            Optional<Observation> seen = at(signed.id(), time);
            // Times are copied from entries, and the line about an entry comes a moment after it.
            Instant arrival = signed.since().plusMillis(AccountKeeper.LAG_MILLIS);
            boolean isArriving = seen.filter(agrees).isEmpty()
                    && states(signed.id(), when -> when.isAfter(time) && when.isBefore(arrival))
                            .anyMatch(agrees);
            return isArriving ? Optional.of(Observation.of(signed)) : seen;
        }

        /** The two sides of a partition do not notice it at the same moment. */
        boolean wasInContact(NodeId member) {
            return member.equals(self)
                    || Stream.of(time, time.plusMillis(AccountKeeper.LAG_MILLIS))
                            .allMatch(when -> at(member, when)
                                    .filter(state -> state.status().isPresent())
                                    .isPresent());
        }

        private Optional<Observation> at(NodeId member, Instant end) {
            return states(member, when -> !when.isAfter(end)).reduce((earlier, later) -> later);
        }

        private Stream<Observation> states(NodeId member, Predicate<Instant> isInTime) {
            return lines.getOrDefault(member, List.of()).stream()
                    .filter(line -> isInTime.test(line.time()))
                    .map(line -> ((Seen) line.content()).state());
        }
    }
}
