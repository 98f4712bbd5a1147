package dev.weft.simulator.intruder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.StandInCrypto;
import dev.weft.controlplane.ledger.Author;
import dev.weft.controlplane.ledger.event.Event.Checkpoint;
import dev.weft.controlplane.ledger.event.Event.Revoked;
import dev.weft.controlplane.nodeplane.wire.Message.Gossip;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A member that writes as much as it can, and has others keep it. */
@Tag("slow")
class HoarderTest extends BadInput {
    private static final int MAX_HELD = 10_000;
    private static final int SOME_KIND = 4_711;

    @Override
    Crypto crypto() {
        return new StandInCrypto();
    }

    private void write(int entries, int withoutCheckpoint) {
        write(entries, withoutCheckpoint, () -> anna.author.write(SOME_KIND, new byte[800]));
    }

    private void write(int entries, int withoutCheckpoint, Supplier<Entry> next) {
        for (int i = 1; i <= entries; i++) {
            // Its own time runs as fast as it likes.
            anna.author.at(Author.START_MILLIS + 3_600_000L * i);
            Entry entry = i % withoutCheckpoint == 0 ? anna.author.write(new Checkpoint(List.of(), 0, 0)) : next.get();
            core.receive(seal(new Gossip(0), entry), anna.address, now());
            millis++;
            core.takeStep();
        }
    }

    @Test
    void hoardersLargeEntriesDoNotFillTheMemory() {
        write(20_000, Integer.MAX_VALUE);
        assertThat(core.ledger().feeds().entryCount()).isLessThan(MAX_HELD);
    }

    @Test
    void quicklyReleasedEntriesDoNotFillTheMemory() {
        write(20_000, 1_000);
        assertThat(core.ledger().feeds().headSequence(anna.author.id)).isGreaterThan(20_000);
        assertThat(core.ledger().feeds().entryCount()).isLessThan(MAX_HELD);
    }

    /** An admin's revocations are permanent, but a member without invitees has nobody to revoke. */
    @Test
    @Timeout(120)
    void revocationsByAMemberWithoutInviteesDoNotFillTheMemory() {
        AtomicLong cuts = new AtomicLong();
        write(20_000, 1_000, () -> anna.author.write(new Revoked(self, cuts.incrementAndGet())));
        assertThat(core.ledger()
                        .trust()
                        .cutBy(anna.author.id, self)
                        .orElseThrow()
                        .last())
                .as("the lowest cut that is remembered")
                .isGreaterThan(20_000 - MAX_HELD);
        assertThat(core.ledger().feeds().headSequence(anna.author.id)).isGreaterThan(20_000);
        assertThat(core.ledger().feeds().entryCount()).isLessThan(MAX_HELD);
    }
}
