package dev.weft.controlplane.ledger.inquiry;

import dev.weft.controlplane.Account;
import dev.weft.controlplane.StopNotice;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.EntryText;
import dev.weft.controlplane.ledger.event.EntryTimes;
import dev.weft.controlplane.ledger.event.EntryTopic;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.Event.Evidence;
import dev.weft.controlplane.ledger.event.Event.Incarnation;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.event.FactKind;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Follows notices and accusations in time order, to tell what the next announcement of a member means. Silence does not
 * prove that a machine was off, since the accuser may have been cut off itself. So only one whose agent is known to
 * have ended is said to come back.
 */
final class Absences {
    private final Map<NodeId, Account> accounts;
    private final EntryTimes times;
    private final Map<Incarnation, Entry> notices = new HashMap<>();
    private final Set<Incarnation> suspected = new HashSet<>();
    private final Set<Incarnation> refused = new HashSet<>();
    private final Map<Incarnation, Entry> verdicts = new HashMap<>();
    private final Set<Entry> briefStops = new HashSet<>();

    /** @param accounts what this machine has seen itself */
    Absences(Map<NodeId, Account> accounts, EntryTimes times) {
        this.accounts = accounts;
        this.times = times;
    }

    static boolean isNotice(Event event) {
        return event instanceof Event.Stated fact && FactKind.of(fact) == FactKind.STOP && !fact.isRemoval();
    }

    void stopped(Entry notice, Incarnation life) {
        notices.put(life, notice);
    }

    /** Whether the entry is a notice whose author was back within the grace. */
    boolean wasBrief(Entry entry) {
        return briefStops.contains(entry);
    }

    Happening suspected(Event.Suspected suspicion, boolean counts) {
        if (counts) {
            suspected.add(suspicion.target());
            if (suspicion.evidence() == Evidence.REFUSED) {
                refused.add(suspicion.target());
            }
        }
        return routine(names -> new EntryText(names).of(suspicion));
    }

    /** Several members may reach the same verdict; the first one is the news. */
    Happening dead(Entry entry, Event.Dead verdict, boolean counts) {
        Entry earlier = verdicts.get(verdict.target());
        boolean isRepeated = earlier != null && !isFromAfar(earlier);
        if (counts && !isRepeated) {
            verdicts.put(verdict.target(), entry);
        }
        return noFailure(entry, verdict)
                .map(Absences::routine)
                .orElse(new Happening(
                        Set.of(EntryTopic.AVAILABILITY),
                        isRepeated,
                        names -> "marked " + names.apply(verdict.target().node()) + " as offline"
                                + (isRepeated ? " too" : "")));
    }

    /** What a verdict means if it tells of no failure of its target. */
    Optional<Happening.Sentence> noFailure(Entry entry, Event.Dead verdict) {
        NodeId target = verdict.target().node();
        if (notices.containsKey(verdict.target())) {
            return Optional.of(names -> "noticed that " + names.apply(target) + " had stopped");
        }
        return isFromAfar(entry) && !refused.contains(verdict.target())
                ? Optional.of(
                        names -> "could not reach " + names.apply(target) + ", while out of contact with this machine")
                : Optional.empty();
    }

    Happening outage(OutageHistory.Change change) {
        change.reached()
                .forEach(life -> verdicts.computeIfPresent(
                        life,
                        (same, by) -> by.kind() == EventCodec.OUTAGE
                                        && by.author().equals(change.entry().author())
                                ? null
                                : by));
        change.listed().forEach(life -> verdicts.putIfAbsent(life, change.entry()));
        return Happening.notable(EntryTopic.AVAILABILITY, change::sentence);
    }

    /** What the announcement that ends this incarnation means; empty if nothing was amiss. */
    Optional<Happening> answered(Entry announcement, Incarnation ended) {
        Entry notice = notices.get(ended);
        Entry verdict = verdicts.get(ended);
        if (notice != null) {
            if (times.at(announcement).isBefore(times.at(notice).plus(StopNotice.GRACE))) {
                briefStops.add(notice);
            }
            return Optional.of(
                    new Happening(Set.of(EntryTopic.AVAILABILITY), wasBrief(notice), names -> "started again"));
        } else if (verdict == null) {
            return suspected.contains(ended)
                    ? Optional.of(routine(names -> "answered, which cleared the suspicion"))
                    : Optional.empty();
        } else if (refused.contains(ended)) {
            return Optional.of(Happening.notable(EntryTopic.AVAILABILITY, names -> "came back online"));
        }
        return Optional.of(new Happening(
                Set.of(EntryTopic.AVAILABILITY),
                isFromAfar(verdict),
                names -> "answered, after " + names.apply(verdict.author()) + " had lost contact with it"));
    }

    private boolean isFromAfar(Entry accusation) {
        Account author = accounts.get(accusation.author());
        return author != null && author.wasCutOffAt(times.at(accusation));
    }

    private static Happening routine(Happening.Sentence sentence) {
        return Happening.routine(EntryTopic.AVAILABILITY, sentence);
    }
}
