package dev.weft.controlplane.account;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Observation;
import dev.weft.controlplane.Plain;
import dev.weft.controlplane.account.JournalLine.Seen;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.ledger.Author;
import dev.weft.controlplane.ledger.LedgerStory;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.Event.Evidence;
import dev.weft.controlplane.ledger.event.Event.Suspected;
import dev.weft.controlplane.ledger.inquiry.PastView;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The past as one node saw it, from its journal and the ledger that all sides have merged since. */
class JournalViewTest extends LedgerStory {
    private static final long START = Author.START_MILLIS + 60_000;

    private final List<JournalLine> journal = new ArrayList<>();

    @BeforeEach
    void found() {
        foundWithTwoMembers();
    }

    private static Author at(Author author, double seconds) {
        return author.at(START + Math.round(seconds * 1_000));
    }

    /** A suspicion, and the verdict two seconds later. */
    private void loses(Author accuser, Author target, double seconds) {
        Entry suspicion = take(at(accuser, seconds).write(new Suspected(life(target), Evidence.SILENT, 600)));
        take(at(accuser, seconds + 2).declareDead(life(target), suspicion));
    }

    private void announces(Author author, double seconds) {
        take(at(author, seconds).announce(member(author).name()));
    }

    private void sees(Author member, MemberStatus status, double seconds) {
        Instant time = time(seconds);
        Seen seen = new Seen(2, new Observation(status, time, Observation.Reason.NONE, null), false);
        journal.add(new JournalLine(0, time, member.id, "", "", List.of(), true, List.of(), null, null, seen, ""));
    }

    private void seesBoth() {
        sees(anna, MemberStatus.ALIVE, -30);
        sees(boris, MemberStatus.ALIVE, -30);
    }

    private static Instant time(double seconds) {
        return Instant.ofEpochMilli(START + Math.round(seconds * 1_000));
    }

    /** The founder's statuses by name, with {@code ?} if unseen, then each dispute as {@code MEMBER<ACCUSERS}. */
    private String seenAt(double seconds) {
        LedgerCopy copy = Plain.ledger(founder.id, ledger.view(), ledger.feeds().entries(), ledger.outcasts());
        JournalView own = JournalView.of(journal, founder.id, PastView.at(copy, time(seconds)), time(seconds));
        return own.snapshot().view().members().stream()
                        .sorted(Comparator.comparing(Member::name))
                        .map(member -> member.name() + "=" + member.status().word()
                                + (own.unseen().contains(member.id()) ? "?" : ""))
                        .collect(Collectors.joining(" "))
                + own.disputes().stream()
                        .map(dispute -> " " + copy.nameOf(dispute.member()) + "<"
                                + dispute.by().stream()
                                        .map(copy::nameOf)
                                        .sorted()
                                        .collect(Collectors.joining(",")))
                        .sorted()
                        .collect(Collectors.joining());
    }

    /** Only anna misses boris. Boris hears nobody, so he waits before he accuses. */
    private void cutOffBoris() {
        loses(anna, boris, 1);
        loses(boris, founder, 6);
        loses(boris, anna, 8);
    }

    @Test
    void aPartitionIsShownFromThisSide() {
        seesBoth();
        cutOffBoris();
        sees(boris, MemberStatus.DEAD, 3.1);
        announces(boris, 100);
        sees(boris, MemberStatus.ALIVE, 100.05);
        announces(founder, 100.1);
        announces(anna, 100.2);

        assertThat(seenAt(4)).isEqualTo("anna=alive boris=dead founder=alive");
        assertThat(seenAt(7)).isEqualTo("anna=alive boris=dead founder=alive founder<boris");
        assertThat(seenAt(50)).isEqualTo("anna=alive boris=dead founder=alive anna<boris founder<boris");
        assertThat(seenAt(101)).isEqualTo("anna=alive boris=alive founder=alive");
    }

    @Test
    void theTimeOfAnEntryShowsItsEffectAlthoughItsLineCameAMomentLater() {
        seesBoth();
        loses(anna, boris, 1);
        sees(boris, MemberStatus.DEAD, 3.1);
        announces(boris, 100);
        sees(boris, MemberStatus.ALIVE, 100.05);

        assertThat(seenAt(1)).isEqualTo("anna=alive boris=suspect founder=alive");
        assertThat(seenAt(3)).isEqualTo("anna=alive boris=dead founder=alive");
        assertThat(seenAt(100)).isEqualTo("anna=alive boris=alive founder=alive");
    }

    @Test
    void anAccuserThatIsMissedAMomentLaterWasOnTheFarSide() {
        seesBoth();
        loses(boris, anna, 1);
        loses(boris, founder, 3);
        sees(boris, MemberStatus.DEAD, 8);

        assertThat(seenAt(6)).isEqualTo("anna=alive boris=alive founder=alive anna<boris founder<boris");
    }

    @Test
    void aRestartOrALeaveOnTheFarSideWasNotSeen() {
        seesBoth();
        loses(anna, boris, 1);
        sees(boris, MemberStatus.DEAD, 3.1);
        announces(boris, 30);
        take(at(boris, 60).write(new Event.Left()));
        sees(boris, MemberStatus.LEFT, 100);

        assertThat(seenAt(50)).isEqualTo("anna=alive boris=dead founder=alive");
        assertThat(seenAt(90)).isEqualTo("anna=alive boris=dead founder=alive");
        assertThat(seenAt(100)).isEqualTo("anna=alive boris=left founder=alive");
    }

    @Test
    void aFailureThatIsInNoEntryIsShown() {
        seesBoth();
        sees(boris, MemberStatus.DEAD, 3);

        assertThat(seenAt(50)).isEqualTo("anna=alive boris=dead founder=alive");
    }

    @Test
    void beforeTheJournalBeginsAllSidesAreShown() {
        cutOffBoris();
        sees(anna, MemberStatus.ALIVE, 200);

        assertThat(seenAt(50)).isEqualTo("anna=dead? boris=dead? founder=dead");
    }

    @Test
    void aMemberWhoseEarlierLinesAreGoneHasTheStateOfTheLedger() {
        sees(anna, MemberStatus.ALIVE, -30);
        loses(anna, boris, 1);
        sees(boris, MemberStatus.ALIVE, 200);

        assertThat(seenAt(50)).isEqualTo("anna=alive boris=dead? founder=alive");
    }

    @Test
    void aMachineThatWasOffShowsWhatTheOthersSaw() {
        seesBoth();
        loses(anna, founder, 1);
        loses(anna, boris, 20);

        assertThat(seenAt(50)).isEqualTo("anna=alive? boris=dead? founder=dead");
    }
}
