package dev.weft.controlplane.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.Ipv4Range;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.ledger.event.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class LongPastTest {
    private final Random random = new Random(5);
    private final Crypto quick = QuickCrypto.make();

    /** One of ten members is cut off for 20 s and back for 20 s, endlessly; each cycle adds this many entries. */
    @Test
    void aHostThatFlapsAllTheTimeDoesNotFillTheMemory() {
        Author chief = new Author(quick, random);
        Entry genesis = chief.found("net", Ipv4Range.DEFAULT);
        Ledger ledger = new Ledger(NetworkId.of(genesis.wire()), quick, chief.id);
        assertThat(ledger.offer(genesis)).isEqualTo(Verdict.ACCEPTED);
        long most = 0;
        for (int minute = 0; minute < 24 * 60; minute += 10) {
            long now = Author.START_MILLIS + minute * 60_000L;
            chief.at(now);
            for (int i = 0; i < 15 * 34; i++) {
                assertThat(ledger.offer(chief.write(4_711, new byte[60]))).isEqualTo(Verdict.ACCEPTED);
            }
            assertThat(ledger.offer(chief.write(new Event.Checkpoint(List.of(), 0, 0))))
                    .isEqualTo(Verdict.ACCEPTED);
            ledger.prune(now, 7 * 24 * 3_600_000L);
            most = Math.max(most, ledger.feeds().entryCount());
        }
        assertThat(most).isLessThanOrEqualTo(60_000);
    }

    /** Each keeps a few older entries; the checkpoint is old, and all else was dropped. */
    @Test
    void prunedHistoryLoadsWithFewRebuilds() {
        Author chief = new Author(quick, random);
        Entry genesis = chief.found("net", Ipv4Range.DEFAULT);
        NetworkId network = NetworkId.of(genesis.wire());
        PrivateKey32 key = PrivateKey32.random(random);
        Invite invite = chief.invite(network, key, false, 2 * Author.START_MILLIS, 1_000);
        List<Entry> held = new ArrayList<>();
        held.add(genesis);
        for (int i = 0; i < 50; i++) {
            Author member = new Author(quick, random);
            Entry admission = member.join(invite, key);
            held.add(admission);
            List<Long> keep = new ArrayList<>();
            for (int j = 0; j < 3; j++) {
                member.announce("before");
                held.add(member.announce("m" + i + "-" + j));
                keep.add(member.head().sequence());
            }
            member.suspect(Author.lifeOf(genesis));
            held.add(member.suspect(Author.lifeOf(genesis)));
            keep.add(member.head().sequence());
            held.add(member.write(new Event.Checkpoint(keep, 0, 0)));
            for (int j = 0; j < 20; j++) {
                held.add(member.suspect(Author.lifeOf(admission)));
            }
        }
        Ledger ledger = new Ledger(network, quick, chief.id);
        assertThat(ledger.load(held)).isEmpty();
        assertThat(ledger.view().members())
                .filteredOn(member -> member.name().endsWith("-2"))
                .hasSize(50);
        assertThat(ledger.record(chief.id).orElseThrow().accusers()).hasSize(50);
        assertThat(ledger.rebuilds()).isLessThan(10);
    }
}
