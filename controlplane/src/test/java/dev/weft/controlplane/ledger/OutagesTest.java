package dev.weft.controlplane.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.FeatureLevel;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.Event.Announced;
import dev.weft.controlplane.ledger.event.Event.Checkpoint;
import dev.weft.controlplane.ledger.event.Event.Outage;
import dev.weft.controlplane.ledger.event.Event.Revoked;
import dev.weft.controlplane.ledger.event.Event.Unknown;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.event.LedgerLimits;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which outages count, and against whom. The ledger is the founder's. */
class OutagesTest extends LedgerStory {
    private final Author clara = new Author(CRYPTO, random);

    @BeforeEach
    void found() {
        take(genesis, announce(founder, "founder"));
        take(anna.join(invite, inviteKey), announce(anna, "anna"));
        take(boris.join(invite, inviteKey), announce(boris, "boris"));
        take(clara.join(invite, inviteKey), announce(clara, "clara"));
    }

    @AfterEach
    void theOrderOfArrivalDoesNotMatter() {
        List<Entry> entries = new ArrayList<>(ledger.feeds().entries());
        Collections.shuffle(entries, random);
        assertThat(Replay.ofHeld(network, CRYPTO, founder.id, entries).view()).isEqualTo(ledger.view());
    }

    @Test
    void oneEntryMakesTheListedDeadAndOneMoreBringsThemBack() {
        Entry outage = take(anna.write(outage(0, boris, clara)));
        assertThat(statuses()).containsExactly(MemberStatus.ALIVE, MemberStatus.DEAD, MemberStatus.DEAD);
        assertThat(member(boris).cause()).isEqualTo(outage.ref());

        take(anna.write(new Outage(0, 5_000, List.of())));
        assertThat(statuses()).containsOnly(MemberStatus.ALIVE);
    }

    @Test
    void aNewIncarnationIsNotListed() {
        take(anna.write(outage(0, boris, clara)), announce(boris, "boris"));

        assertThat(statuses()).containsExactly(MemberStatus.ALIVE, MemberStatus.ALIVE, MemberStatus.DEAD);
    }

    @Test
    void itDoesNotCountAgainstAnAgentThatCouldNotRefuteIt() {
        take(boris.announce("boris"));
        take(anna.write(outage(0, boris, clara)));

        assertThat(statuses()).containsExactly(MemberStatus.ALIVE, MemberStatus.ALIVE, MemberStatus.DEAD);
    }

    @Test
    void aListedNodeDisregardsItUntilItHasRefuted() {
        Entry outage = take(anna.write(outage(0, founder, clara)));
        assertThat(statuses()).containsOnly(MemberStatus.ALIVE);
        assertThat(ledger.outages().listingSelf()).containsExactly(outage);

        long rebuilds = ledger.rebuilds();
        take(announce(founder, "founder"));
        assertThat(status(clara)).isEqualTo(MemberStatus.DEAD);
        assertThat(ledger.outages().listingSelf()).isEmpty();
        assertThat(ledger.rebuilds()).as("the detector must hear of it").isGreaterThan(rebuilds);
    }

    @Test
    void onlyItsAuthorEndsItAndAVerdictOutlastsIt() {
        take(anna.write(outage(0, boris, clara)), boris.write(outage(0)));
        Entry suspicion = take(founder.suspect(life(clara)));
        take(founder.declareDead(life(clara), suspicion));
        assertThat(status(boris)).isEqualTo(MemberStatus.DEAD);

        take(anna.write(outage(0)));
        assertThat(statuses()).containsExactly(MemberStatus.ALIVE, MemberStatus.ALIVE, MemberStatus.DEAD);
    }

    @Test
    void thoseWhoStayListedKeepTheirTime() {
        long began = Author.START_MILLIS + 10_000;
        take(founder.at(began).write(ledger.outages().declare(ids(boris, clara)).get(0)));
        for (Author back : List.of(anna, boris)) {
            founder.at(began + 60_000);
            ledger.outages().retract(ids(back), began + 60_000).forEach(rest -> take(founder.write(rest)));
        }

        assertThat(ledger.outages().listedBySelf()).containsExactly(clara.id);
        assertThat(member(clara).since()).isEqualTo(Instant.ofEpochMilli(began));
    }

    @Test
    void aSecondOutageTakesAFreeSlot() {
        take(founder.write(outage(0, boris)), founder.write(outage(1, anna)), announce(anna, "anna"));

        assertThat(ledger.outages().declare(ids(clara))).containsExactly(outage(1, clara));
    }

    @Test
    void aCheckpointKeepsTheNewestOfEachSlotAndMayReleaseIt() {
        take(anna.write(outage(0, boris, clara)));
        Entry newest = take(anna.write(outage(0, clara)));
        assertThat(Checkpoints.next(ledger, anna.id, LATER).kept()).containsExactly(2L, newest.sequence());

        take(anna.write(new Checkpoint(List.of(2L), 0, 0)));
        assertThat(statuses()).containsOnly(MemberStatus.ALIVE);
    }

    @Test
    void aRevocationOfItsAuthorCanCutItOff() {
        take(anna.write(outage(0, boris)), founder.write(new Revoked(anna.id, 2)));

        assertThat(status(boris)).isEqualTo(MemberStatus.ALIVE);
    }

    @Test
    void theFormatIsFixedAndTheLargestFitsIntoAnEntry() {
        Outage small = new Outage(1, 2, List.of(3L));
        assertThat(EventCodec.kind(small)).isEqualTo(20);
        assertThat(HexFormat.of().formatHex(EventCodec.encode(small))).isEqualTo("830102480000000000000003");

        Outage largest =
                new Outage(Outage.SLOTS - 1, Outage.MAX_LASTED_MILLIS, Collections.nCopies(Outage.MAX_SILENT, -1L));
        Entry entry = anna.write(largest);
        assertThat(entry.wireLength()).isLessThanOrEqualTo(LedgerLimits.MAX_ENTRY_BYTES - Long.BYTES);
        assertThat(EventCodec.decode(entry)).isEqualTo(largest);
        for (String malformed : List.of("8301024100", "83100240")) {
            assertThat(EventCodec.decode(
                            anna.next(EventCodec.OUTAGE, HexFormat.of().parseHex(malformed))))
                    .isInstanceOf(Unknown.class);
        }
    }

    private static Entry announce(Author author, String name) {
        Service mesh = new Service(Service.MESH, 1, Map.of(FeatureLevel.ATTRIBUTE, "" + FeatureLevel.OUTAGES));
        return author.write(new Announced(name, author.wireguardKey(), List.of(), List.of(), List.of(mesh)));
    }

    private Outage outage(int slot, Author... silent) {
        return new Outage(
                slot, 0, Stream.of(silent).map(each -> life(each).shortHash()).toList());
    }

    private static List<NodeId> ids(Author... authors) {
        return Stream.of(authors).map(author -> author.id).toList();
    }

    private List<MemberStatus> statuses() {
        return Stream.of(anna, boris, clara).map(this::status).toList();
    }
}
