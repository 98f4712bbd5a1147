package dev.weft.controlplane.account;

import dev.weft.controlplane.Account;
import dev.weft.controlplane.Fact;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.MembershipEvent;
import dev.weft.controlplane.Observation;
import dev.weft.controlplane.Observation.Reason;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.StopNotice;
import dev.weft.controlplane.account.JournalLine.Seen;
import dev.weft.controlplane.feed.EntryRef;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.EntryTopic;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Turns the changes of the accounts into lines. A mere suspicion makes none. A plain object for one thread. */
final class StateLines {
    /** At most one for each member. */
    private final Map<NodeId, JournalLine> latest = new HashMap<>();

    StateLines(List<JournalLine> earlier) {
        earlier.stream()
                .filter(line -> line.content() instanceof Seen)
                .forEach(line -> latest.put(line.subject(), line));
    }

    /** The accounts with which these lines end. */
    static Map<NodeId, Account> accounts(List<JournalLine> lines) {
        Map<NodeId, Account> accounts = new HashMap<>();
        for (JournalLine line : lines) {
            if (line.content() instanceof Seen seen) {
                Account before = accounts.get(line.subject());
                List<Observation> history = new ArrayList<>(before == null ? List.of() : before.history());
                AccountKeeper.append(history, seen.state());
                accounts.put(
                        line.subject(), new Account(seen.incarnation(), seen.state(), history, seen.isMissed(), false));
            }
        }
        return accounts;
    }

    /** The lines for accounts that were kept without a journal, the oldest first. */
    List<JournalLine> takeOver(Map<NodeId, Account> accounts, Snapshot snapshot) {
        List<JournalLine> lines = new ArrayList<>();
        for (Member member : snapshot.view().members()) {
            Account account = accounts.get(member.id());
            if (account != null) {
                Instant time = Instant.EPOCH;
                for (Observation state : account.history()) {
                    // The clock may have been set back between two states, whose order has to outlast the sorting.
                    time = state.since().isAfter(time) ? state.since() : time;
                    Seen seen =
                            new Seen(account.incarnation(), state, account.isMissed() && state.equals(account.now()));
                    lines.add(enter(member, seen, null, false, snapshot, time));
                }
            }
        }
        lines.sort(Comparator.comparing(JournalLine::time));
        return lines;
    }

    /** An alert always gets a line. */
    Optional<JournalLine> see(Member member, @Nullable MembershipEvent alert, Snapshot snapshot, Instant clock) {
        Account account = snapshot.account(member);
        JournalLine last = latest.get(member.id());
        Seen was = last == null ? null : (Seen) last.content();
        Observation state = account.now();
        if (was != null
                && state.status() == MemberStatus.SUSPECT
                && (!state.reason().isPlanned() || was.state().status() == MemberStatus.DEAD)) {
            state = was.state();
        }
        Seen now = new Seen(account.incarnation(), state, account.isMissed());
        if (alert == null && (member.id().equals(snapshot.self()) || (was != null && isSame(was, now)))) {
            return Optional.empty();
        }
        boolean keepsRestarting =
                alert != null && account.keepsRestarting() && alert.changes().containsKey(AccountEvents.RESTARTS);
        return Optional.of(enter(member, now, evidence(member, was, now, snapshot), keepsRestarting, snapshot, clock));
    }

    void retain(Set<NodeId> members) {
        latest.keySet().retainAll(members);
    }

    private static boolean isSame(Seen was, Seen now) {
        return (now.state().status().isUndoubted() && !now.isMissed())
                ? was.word().equals(now.word())
                        && was.state().since().equals(now.state().since())
                        && !was.isMissed()
                : was.equals(now);
    }

    private static @Nullable EntryRef evidence(Member member, @Nullable Seen was, Seen now, Snapshot snapshot) {
        Reason reason = now.state().reason();
        if (!now.isGone() && (reason.isPlanned() || reason == Reason.OVERDUE)) {
            return snapshot.view().facts().of(StopNotice.TOPIC).stream()
                    .filter(notice -> notice.author().equals(member.id()))
                    .map(Fact::entry)
                    .findFirst()
                    .orElse(null);
        } else if (now.state().status() == MemberStatus.ALIVE && was != null && now.incarnation() > was.incarnation()) {
            return new EntryRef(member.id(), now.incarnation());
        }
        return now.state().status().isUndoubted() || reason == Reason.COORDINATOR ? null : member.cause();
    }

    private JournalLine enter(
            Member member,
            Seen now,
            @Nullable EntryRef entry,
            boolean keepsRestarting,
            Snapshot snapshot,
            Instant time) {
        JournalLine last = latest.get(member.id());
        Seen was = last == null ? null : (Seen) last.content();
        String text = words(was, now, snapshot);
        // Whoever hides the routine must still see the end of every absence whose beginning was shown.
        boolean endsNothingShown = last == null
                || last.isRoutine()
                || ((Seen) last.content()).word().equals("alive");
        boolean isRoutine = text.isEmpty()
                ? last == null || last.isRoutine()
                : now.isGone()
                        || (endsNothingShown && !Set.of("dead", "stopped").contains(now.word()));
        if (keepsRestarting) {
            text += text.isEmpty() ? "kept restarting" : ", and kept restarting";
        }
        Instant since = now.state().since();
        boolean isHearsay =
                entry != null && (was == null || !since.equals(was.state().since())) && Journal.isLate(since, time);
        JournalLine line = new JournalLine(
                0,
                time,
                member.id(),
                member.name(),
                text,
                List.of(EntryTopic.AVAILABILITY),
                isRoutine && !keepsRestarting,
                List.of(),
                entry,
                isHearsay ? since : null,
                now,
                "");
        latest.put(member.id(), line);
        return line;
    }

    /** Silence does not prove that a machine was off, so only one whose agent is known to have ended goes offline. */
    private static String words(@Nullable Seen was, Seen now, Snapshot snapshot) {
        String before = was == null ? "" : was.word();
        if (was != null && before.equals(now.word())) {
            return now.isMissed() && !was.isMissed() ? "stayed away for more than a minute" : "";
        }
        return switch (now.word()) {
            case "dead" ->
                switch (now.state().reason()) {
                    case OVERDUE -> "did not come back from a restart";
                    case NONE -> "became unreachable";
                    case REFUSED -> "went offline: " + now.state().detail(snapshot);
                    default -> "became unreachable: " + now.state().detail(snapshot);
                };
            case "stopped" ->
                before.equals("dead")
                        ? "had shut its agent down, as this machine learnt only now"
                        : "shut its agent down";
            case "restarting" -> "stopped its agent in order to restart";
            case "alive" -> was == null || before.equals("suspect") ? "" : wordsOfReturn(was);
            case "unknown" -> was == null ? "" : "went unchecked, because this machine followed a members file";
            case "left", "revoked" -> was == null ? "" : "ceased to be a member";
            default -> "";
        };
    }

    private static String wordsOfReturn(Seen was) {
        if (was.isGone()) {
            return "became a member again";
        }
        return switch (was.state().reason()) {
            case STOPPED, RESTARTING, OVERDUE -> "started again";
            case REFUSED -> "came back online";
            default ->
                was.state().status() == MemberStatus.UNKNOWN ? "counted as online again" : "was heard from again";
        };
    }
}
