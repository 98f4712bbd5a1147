package dev.weft.controlplane.ledger.inquiry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Plain;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.ledger.Author;
import dev.weft.controlplane.ledger.LedgerStory;
import dev.weft.controlplane.ledger.event.Event.Evidence;
import dev.weft.controlplane.ledger.event.Event.Suspected;
import java.time.Instant;
import java.util.Comparator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The past as one node saw it, reconstructed from the ledger that all sides have merged since. */
class OwnPastViewTest extends LedgerStory {
    private static final long START = Author.START_MILLIS + 60_000;

    private final Author clara = new Author(CRYPTO, random);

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

    /** The statuses by name, then each dispute as {@code MEMBER<ACCUSERS}. */
    private String seenBy(Author self, double seconds) {
        LedgerCopy copy = Plain.ledger(self.id, ledger.view(), ledger.feeds().entries(), ledger.outcasts());
        Instant time = Instant.ofEpochMilli(START + Math.round(seconds * 1_000));
        OwnPastView own = OwnPastView.of(copy, PastView.at(copy, time).view(), time);
        return own.view().members().stream()
                        .sorted(Comparator.comparing(Member::name))
                        .map(member -> member.name() + "=" + member.status().word())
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
    void eachSideOfAPartitionKeepsItsOwnView() {
        cutOffBoris();
        announces(boris, 100);
        announces(founder, 100.1);
        announces(anna, 100.2);

        for (Author self : new Author[] {founder, anna}) {
            assertThat(seenBy(self, 4)).isEqualTo("anna=alive boris=dead founder=alive");
            assertThat(seenBy(self, 50)).isEqualTo("anna=alive boris=dead founder=alive anna<boris founder<boris");
            assertThat(seenBy(self, 101)).isEqualTo("anna=alive boris=alive founder=alive");
        }
        assertThat(seenBy(founder, 100.15)).isEqualTo("anna=alive boris=alive founder=alive anna<boris");
        assertThat(seenBy(boris, 4)).isEqualTo("anna=alive boris=alive founder=alive boris<anna");
        assertThat(seenBy(boris, 50)).isEqualTo("anna=dead boris=alive founder=dead boris<anna");
    }

    @Test
    void aVerdictFromTheNearSideCountsAlthoughItsAuthorWasAccusedToo() {
        take(clara.join(invite, inviteKey), clara.announce("clara"));
        loses(founder, boris, 1);
        loses(anna, clara, 1.2);
        loses(clara, founder, 0.9);
        loses(boris, anna, 1.1);
        take(at(anna, 4).suspect(life(boris)));

        assertThat(seenBy(founder, 50))
                .isEqualTo("anna=alive boris=dead clara=dead founder=alive anna<boris founder<clara");
        assertThat(seenBy(clara, 50))
                .isEqualTo("anna=dead boris=alive clara=alive founder=dead boris<anna,founder clara<anna");
    }

    @Test
    void nodeSeesOnlyItselfInAThreeWayPartition() {
        loses(founder, anna, 6);
        loses(anna, boris, 6);
        loses(boris, founder, 6);
        loses(founder, boris, 8);
        loses(anna, founder, 8);
        loses(boris, anna, 8);

        assertThat(seenBy(founder, 50)).isEqualTo("anna=dead boris=dead founder=alive founder<anna,boris");
    }

    @Test
    void aRestartOnTheFarSideWasNotSeen() {
        cutOffBoris();
        announces(boris, 30);

        assertThat(seenBy(founder, 90)).isEqualTo("anna=alive boris=dead founder=alive anna<boris founder<boris");
    }

    @Test
    void crashesInQuickSuccessionAreNoPartition() {
        loses(anna, boris, 1);
        loses(founder, anna, 4);

        assertThat(seenBy(founder, 50)).isEqualTo("anna=dead boris=dead founder=alive");
    }

    @Test
    void anOldVerdictStillCountsWhenItsAuthorIsCutOffLater() {
        take(clara.join(invite, inviteKey), clara.announce("clara"));
        loses(boris, clara, -40);
        cutOffBoris();

        assertThat(seenBy(founder, 50)).startsWith("anna=alive boris=dead clara=dead founder=alive");
    }

    @Test
    void aNodeThatMayHaveBeenOffDoesNotClaimToHaveBeenAlive() {
        loses(anna, founder, 1);

        assertThat(seenBy(founder, 50)).isEqualTo("anna=alive boris=alive founder=unknown founder<anna");
    }

    @Test
    void anAgentThatWasStoppedShowsWhatTheOthersSaw() {
        Entry suspicion = take(at(anna, 1).write(new Suspected(life(founder), Evidence.REFUSED, 10)));
        take(at(anna, 2).declareDead(life(founder), suspicion));
        loses(anna, boris, 20);

        assertThat(seenBy(founder, 50)).isEqualTo("anna=alive boris=dead founder=dead");
    }
}
