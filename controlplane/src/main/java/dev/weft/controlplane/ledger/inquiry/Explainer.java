package dev.weft.controlplane.ledger.inquiry;

import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Accusations.Charge;
import dev.weft.controlplane.ledger.Gaps;
import dev.weft.controlplane.ledger.IncarnationHistory;
import dev.weft.controlplane.ledger.IncarnationRecord;
import dev.weft.controlplane.ledger.event.EntryKinds;
import dev.weft.controlplane.ledger.event.EntryText;
import dev.weft.controlplane.ledger.event.EntryTimes;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.Event.Admission;
import dev.weft.controlplane.ledger.event.Event.Announced;
import dev.weft.controlplane.ledger.event.Event.Dead;
import dev.weft.controlplane.ledger.event.Event.Evidence;
import dev.weft.controlplane.ledger.event.Event.Incarnation;
import dev.weft.controlplane.ledger.event.Event.Suspected;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.inquiry.Explanation.Line;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Writes the explanation of one node. */
final class Explainer {
    /** How many recent incarnations are always reported. The last accused one before them is reported too. */
    static final int REPORTED_LIVES = 3;

    private static final int MAX_REPORTED_OUTAGES = 10;

    private final LedgerCopy ledger;
    private final Member member;
    private final EntryText text;
    private final EntryTimes times;
    private final IncarnationHistory history;
    private final OutageHistory outages;
    private final Deque<Entry> asides;

    private final List<Entry> notices;
    private final List<Line> lines = new ArrayList<>();

    Explainer(LedgerCopy ledger, Member member) {
        this.ledger = ledger;
        this.member = member;
        this.text = new EntryText(this::subject);
        this.times = EntryTimes.of(ledger.entries());
        this.outages = new OutageHistory(ledger.entries(), times);
        this.history = IncarnationHistory.of(ledger, member.id(), times);
        this.notices = ledger.feedOf(member.id()).stream()
                .filter(entry -> entry.kind() == EventCodec.STATED && Announcements.isNotice(EventCodec.decode(entry)))
                .toList();
        this.asides = new ArrayDeque<>(history.otherContradictions());
    }

    Explanation explain() {
        List<IncarnationRecord> all = history.lives();
        inviteOf(all.get(0)).ifPresent(this::add);
        int admitted = lines.size() + 1;
        int leftOut = history.voidEntries();
        int firstReported = history.firstReported(REPORTED_LIVES);
        for (int i = 0; i < all.size(); i++) {
            IncarnationRecord life = all.get(i);
            reportAsides(life.beginning().sequence());
            // The incarnation after the accused one shows how the node responded.
            boolean isReported = i == 0
                    || i == firstReported
                    || i == firstReported + 1
                    || i >= all.size() - REPORTED_LIVES
                    || !history.contradiction(life.beginning()).isEmpty();
            if (isReported) {
                reportBeginning(life, history.before(i));
            }
            if (i >= firstReported && isReported) {
                noticeOf(life).ifPresent(this::add);
                reportFirstProbe(life);
                life.reported().forEach(charge -> report(life, charge));
                leftOut += life.unreported();
                leftOut += reportOutages(life.incarnation());
            } else {
                leftOut += life.reported().size() + life.unreported() + (isReported ? 0 : 1);
            }
        }
        reportAsides(Long.MAX_VALUE);
        int timed = lines.size();
        addCause();
        lines.subList(admitted, member.status() == MemberStatus.REVOKED ? timed : lines.size())
                .sort(Comparator.comparing(Line::time));
        return new Explanation(member, List.copyOf(lines), leftOut, history.wholeSince(Gaps.of(ledger)));
    }

    private Optional<Entry> noticeOf(IncarnationRecord life) {
        long begin = life.beginning().sequence();
        long end = history.lives().stream()
                .mapToLong(other -> other.beginning().sequence())
                .filter(sequence -> sequence > begin)
                .min()
                .orElse(Long.MAX_VALUE);
        return notices.stream()
                .filter(notice -> notice.sequence() > begin && notice.sequence() < end)
                .findFirst();
    }

    /** Reports both sides of a contradiction, even if they do not begin an incarnation. */
    private void reportAsides(long before) {
        while (!asides.isEmpty() && asides.getFirst().sequence() < before) {
            Entry entry = asides.removeFirst();
            add(entry, text.of(EventCodec.decode(entry)) + history.contradiction(entry));
        }
    }

    private Optional<Entry> inviteOf(IncarnationRecord first) {
        return first.event() instanceof Admission admission
                ? ledger.entries().stream()
                        .filter(entry -> EventCodec.ownInvite(entry).equals(Optional.of(admission.invite())))
                        .findFirst()
                : Optional.empty();
    }

    private void reportBeginning(IncarnationRecord life, @Nullable IncarnationRecord before) {
        String deed = before != null && life.event() instanceof Announced announced
                ? "announced itself" + changes(before, announced)
                : text.of(life.event());
        add(life.beginning(), deed + history.contradiction(life.beginning()));
    }

    private static String changes(IncarnationRecord before, Announced announced) {
        if (!(before.event() instanceof Announced last)) {
            return " (called " + announced.name() + ")";
        }
        List<AnnouncedChange> changed = AnnouncedChange.between(last, announced);
        return changed.isEmpty() ? "" : " (" + AnnouncedChange.sentence(changed) + ")";
    }

    /** Reports the earliest unanswered ping that the accusers mention. */
    private void reportFirstProbe(IncarnationRecord life) {
        life.reported().stream()
                .flatMap(charge -> probe(charge).stream())
                .min(Comparator.comparing(Line::time))
                .ifPresent(lines::add);
    }

    private Optional<Line> probe(Charge charge) {
        Instant at = probedAt(charge.entry(), charge.accusation());
        if (at == null || !(charge.accusation() instanceof Suspected suspected)) {
            return Optional.empty();
        }
        String outcome = suspected.evidence() == Evidence.REFUSED ? "its host refused" : "got no answer";
        return Optional.of(new Line(
                charge.ref(),
                at,
                ledger.nameOf(charge.accuser()),
                Explanation.MISSED_PROBE,
                subject(charge.accuser()) + " pinged it, and " + outcome,
                suspected.evidence(),
                at,
                List.of()));
    }

    private @Nullable Instant probedAt(Entry entry, @Nullable Event event) {
        return event instanceof Suspected suspected && suspected.hasPingTime()
                ? times.at(entry).minusMillis(suspected.unansweredMillis())
                : null;
    }

    private void report(IncarnationRecord life, Charge charge) {
        boolean isHearsay = charge.accusation() instanceof Dead && !life.counts(charge);
        String objection = isHearsay ? "; does not count, as its author had no suspicion of its own" : "";
        add(charge.entry(), text.of(charge.accusation()) + objection);
    }

    /** Returns how many older entries it has left out: a member can outlive any number of outages. */
    private int reportOutages(Incarnation life) {
        List<OutageHistory.Change> changes = outages.all().stream()
                .filter(change -> change.sentenceAbout(life).isPresent())
                .toList();
        int leftOut = Math.max(0, changes.size() - MAX_REPORTED_OUTAGES);
        for (OutageHistory.Change change : changes.subList(leftOut, changes.size())) {
            add(change.entry(), change.sentenceAbout(life).orElseThrow());
        }
        return leftOut;
    }

    /** Ensures that the chain includes the entry that caused the state, whatever its kind; a revocation comes last. */
    private void addCause() {
        boolean isReported = lines.stream().anyMatch(line -> line.entry().equals(member.cause()));
        if (isReported && member.status() != MemberStatus.REVOKED) {
            return;
        }
        ledger.entries().stream()
                .filter(entry -> entry.ref().equals(member.cause()))
                .findFirst()
                .ifPresent(isReported ? this::addTooManyForks : this::add);
    }

    private void addTooManyForks(Entry first) {
        add(first, "signed so many contradicting entries that only this first one counts");
    }

    private void add(Entry entry) {
        add(entry, text.of(EventCodec.decode(entry)));
    }

    /** @param deed a sentence without its subject, the entry's author */
    private void add(Entry entry, String deed) {
        // Its own accusations are about other nodes, and so are their details.
        Event event = entry.author().equals(member.id()) ? null : EventCodec.decode(entry);
        lines.add(new Line(
                entry.ref(),
                times.at(entry),
                ledger.nameOf(entry.author()),
                EntryKinds.word(entry.kind()),
                subject(entry.author()) + " " + deed,
                event instanceof Suspected suspected ? suspected.evidence() : null,
                probedAt(entry, event),
                event instanceof Dead dead ? dead.suspicions() : List.of()));
    }

    private String subject(NodeId author) {
        return author.equals(member.id()) ? "it" : ledger.nameOf(author);
    }
}
