package dev.weft.controlplane.ledger.inquiry;

import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.EntryRef;
import dev.weft.controlplane.identity.Invite;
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
import dev.weft.controlplane.ledger.event.Event.InviteIssued;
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
    private final IncarnationHistory incarnationHistory;
    private final OutageHistory outages;
    private final Deque<Entry> asides;

    private final List<Entry> notices;
    private final List<Line> lines = new ArrayList<>();

    Explainer(LedgerCopy ledger, Member member) {
        this.ledger = ledger;
        this.member = member;
        this.text = new EntryText(node -> node.equals(member.id()) ? "it" : ledger.nameOf(node));
        this.times = EntryTimes.of(ledger.entries());
        this.outages = new OutageHistory(ledger.entries(), times);
        this.incarnationHistory = IncarnationHistory.of(ledger, member.id(), times);
        this.notices = ledger.entries().stream()
                .filter(entry -> entry.kind() == EventCodec.STATED
                        && entry.author().equals(member.id())
                        && Announcements.isNotice(EventCodec.decode(entry)))
                .toList();
        this.asides = new ArrayDeque<>(incarnationHistory.otherContradictions());
    }

    Explanation explain() {
        List<IncarnationRecord> all = incarnationHistory.lives();
        inviteOf(all.get(0)).ifPresent(issued -> add(issued, EventCodec.decode(issued)));
        int admitted = lines.size() + 1;
        int leftOut = incarnationHistory.voidEntries();
        int firstReported = incarnationHistory.firstReported(REPORTED_LIVES);
        for (int i = 0; i < all.size(); i++) {
            IncarnationRecord incarnationRecord = all.get(i);
            reportAsides(incarnationRecord.beginning().sequence());
            // The incarnation after the accused one shows how the node responded.
            boolean isReported = i == 0
                    || i == firstReported
                    || i == firstReported + 1
                    || i >= all.size() - REPORTED_LIVES
                    || !incarnationHistory
                            .contradiction(incarnationRecord.beginning())
                            .isEmpty();
            if (isReported) {
                reportBeginning(incarnationRecord, incarnationHistory.before(i));
            }
            if (i >= firstReported && isReported) {
                noticeOf(incarnationRecord).ifPresent(notice -> add(notice, EventCodec.decode(notice)));
                reportFirstProbe(incarnationRecord);
                incarnationRecord.reported().forEach(charge -> report(incarnationRecord, charge));
                leftOut += incarnationRecord.unreported();
                leftOut += reportOutages(incarnationRecord);
            } else {
                leftOut += incarnationRecord.reported().size() + incarnationRecord.unreported() + (isReported ? 0 : 1);
            }
        }
        reportAsides(Long.MAX_VALUE);
        int timed = lines.size();
        addCause();
        lines.subList(admitted, member.status() == MemberStatus.REVOKED ? timed : lines.size())
                .sort(Comparator.comparing(Line::time));
        return new Explanation(member, List.copyOf(lines), leftOut, incarnationHistory.wholeSince(Gaps.of(ledger)));
    }

    private Optional<Entry> noticeOf(IncarnationRecord life) {
        long begin = life.beginning().sequence();
        long end = incarnationHistory.lives().stream()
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
            String sentence = "it " + text.of(EventCodec.decode(entry)) + incarnationHistory.contradiction(entry);
            add(entry, sentence, List.of());
        }
    }

    private Optional<Entry> inviteOf(IncarnationRecord first) {
        if (!(first.event() instanceof Admission admission)) {
            return Optional.empty();
        }
        Invite invite = admission.invite();
        NodeId inviter = invite.inviterId();
        return ledger.entries().stream()
                .filter(entry -> entry.author().equals(inviter))
                .filter(entry -> EventCodec.decode(entry) instanceof InviteIssued issued
                        && issued.invite().equals(invite))
                .findFirst();
    }

    private void reportBeginning(IncarnationRecord incarnationRecord, @Nullable IncarnationRecord before) {
        Entry entry = incarnationRecord.beginning();
        if (before == null || !(incarnationRecord.event() instanceof Announced announced)) {
            add(entry, "it " + text.of(incarnationRecord.event()) + incarnationHistory.contradiction(entry), List.of());
        } else {
            add(
                    entry,
                    "it announced itself" + changes(before, announced) + incarnationHistory.contradiction(entry),
                    List.of());
        }
    }

    private static String changes(IncarnationRecord before, Announced announced) {
        if (!(before.event() instanceof Announced last)) {
            return " (called " + announced.name() + ")";
        }
        List<AnnouncedChange> changed = AnnouncedChange.between(last, announced);
        return changed.isEmpty() ? "" : " (" + AnnouncedChange.sentence(changed) + ")";
    }

    /** Reports the earliest unanswered ping that the accusers mention. */
    private void reportFirstProbe(IncarnationRecord incarnationRecord) {
        incarnationRecord.reported().stream()
                .filter(charge -> probedAt(charge) != null)
                .min(Comparator.comparing(
                        charge -> Optional.ofNullable(probedAt(charge)).orElse(Instant.MAX)))
                .ifPresent(first -> {
                    Suspected suspected = (Suspected) first.accusation();
                    Instant at = probedAt(first);
                    String what = suspected.evidence() == Evidence.REFUSED
                            ? " pinged it, and its host refused"
                            : " pinged it, and got no answer";
                    lines.add(new Line(
                            first.ref(),
                            at == null ? times.at(first.entry()) : at,
                            ledger.nameOf(first.accuser()),
                            Explanation.MISSED_PROBE,
                            subject(first.accuser()) + what,
                            suspected.evidence(),
                            at,
                            List.of()));
                });
    }

    private @Nullable Instant probedAt(Charge charge) {
        return charge.accusation() instanceof Suspected suspected && suspected.hasPingTime()
                ? times.at(charge.entry()).minusMillis(suspected.unansweredMillis())
                : null;
    }

    private void report(IncarnationRecord incarnationRecord, Charge charge) {
        String sentence = subject(charge.accuser()) + " " + text.of(charge.accusation());
        if (charge.accusation() instanceof Dead dead) {
            String hearsay = incarnationRecord.counts(charge)
                    ? ""
                    : "; does not count, as its author had no suspicion of its own";
            add(charge.entry(), sentence + hearsay, dead.suspicions());
        } else {
            Evidence evidence = charge.accusation() instanceof Suspected suspected ? suspected.evidence() : null;
            add(charge.entry(), sentence, evidence, probedAt(charge), List.of());
        }
    }

    /** Returns how many older entries it has left out: a member can outlive any number of outages. */
    private int reportOutages(IncarnationRecord incarnationRecord) {
        List<OutageHistory.Change> changes = outagesOf(incarnationRecord);
        int leftOut = Math.max(0, changes.size() - MAX_REPORTED_OUTAGES);
        for (OutageHistory.Change change : changes.subList(leftOut, changes.size())) {
            change.sentenceAbout(incarnationRecord.incarnation())
                    .ifPresent(
                            what -> add(change.entry(), subject(change.entry().author()) + " " + what, List.of()));
        }
        return leftOut;
    }

    private List<OutageHistory.Change> outagesOf(IncarnationRecord incarnationRecord) {
        return outages.all().stream()
                .filter(change ->
                        change.sentenceAbout(incarnationRecord.incarnation()).isPresent())
                .toList();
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
                .ifPresent(isReported ? this::addTooManyForks : entry -> add(entry, EventCodec.decode(entry)));
    }

    private void addTooManyForks(Entry first) {
        add(first, "it signed so many contradicting entries that only this first one counts", List.of());
    }

    private void add(Entry entry, Event event) {
        add(entry, subject(entry.author()) + " " + text.of(event), List.of());
    }

    private void add(Entry entry, String sentence, List<EntryRef> cites) {
        add(entry, sentence, null, null, cites);
    }

    private void add(
            Entry entry,
            String sentence,
            @Nullable Evidence evidence,
            @Nullable Instant probedAt,
            List<EntryRef> cites) {
        lines.add(new Line(
                entry.ref(),
                times.at(entry),
                ledger.nameOf(entry.author()),
                EntryKinds.word(entry.kind()),
                sentence,
                evidence,
                probedAt,
                cites));
    }

    private String subject(NodeId author) {
        return author.equals(member.id()) ? "it" : ledger.nameOf(author);
    }
}
