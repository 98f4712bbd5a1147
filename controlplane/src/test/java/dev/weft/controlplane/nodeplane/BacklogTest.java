package dev.weft.controlplane.nodeplane;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.FeedStore;
import dev.weft.controlplane.feed.Pruning;
import dev.weft.controlplane.feed.StoreException;
import dev.weft.controlplane.identity.IdentityKeys;
import dev.weft.controlplane.identity.Ipv4Range;
import dev.weft.controlplane.identity.StandInCrypto;
import dev.weft.controlplane.ledger.event.Event.Genesis;
import dev.weft.controlplane.nodeplane.step.Step;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class BacklogTest {
    private final Random random = new Random(1);
    private final List<Entry> stored = new ArrayList<>();
    private boolean isFull = true;
    private int flushes;

    private final Backlog backlog = new Backlog(new FeedStore() {
        @Override
        public List<Entry> load() {
            return stored;
        }

        @Override
        public void write(List<Entry> entries, List<Pruning> prunings, boolean sync) {
            requireRoom();
            stored.addAll(entries);
        }

        @Override
        public void tryWrite() {
            flushes++;
            requireRoom();
        }

        private void requireRoom() {
            if (isFull) {
                throw new StoreException("full.");
            }
        }

        @Override
        public String maintain() {
            return "";
        }

        @Override
        public void close() {}
    });

    private Entry entry() {
        return Enrolment.FirstEntry.genesis(
                new StandInCrypto(),
                IdentityKeys.random(random),
                "net",
                Ipv4Range.DEFAULT,
                new byte[Genesis.SALT_BYTES],
                0);
    }

    private boolean store(List<Entry> entries, boolean isSigned) {
        return backlog.store(new Step(entries, List.of(), true, isSigned, List.of(), List.of(), true), 0);
    }

    @Test
    void whatWasHeardIsStoredLaterInOrderAndWhatWasSignedNever() {
        List<Entry> heard = List.of(entry(), entry());

        assertThat(store(List.of(entry()), true)).isFalse();
        backlog.retry(Backlog.RETRY_MILLIS);
        assertThat(backlog.failure()).as("although nothing waits").isEqualTo("full.");
        assertThat(store(heard.subList(0, 1), false)).isTrue();
        isFull = false;
        assertThat(store(heard.subList(1, 2), false)).isTrue();
        assertThat(store(List.of(entry()), true)).as("it would leave a hole").isFalse();
        backlog.retry(2 * Backlog.RETRY_MILLIS - 1);
        assertThat(stored).isEmpty();
        backlog.retry(2 * Backlog.RETRY_MILLIS);

        assertThat(stored).isEqualTo(heard);
        assertThat(backlog.failure()).isEmpty();
    }

    @Test
    void aStepThatOnlyFlushesGoesToTheDisk() {
        store(List.of(), false);

        assertThat(flushes).isEqualTo(1);
    }

    @Test
    void beyondItsLimitNothingIsStoredOrSignedUntilARestart() {
        store(Collections.nCopies(Backlog.MAX_WAITING, entry()), false);
        assertThat(backlog.failure()).isEqualTo("full.");

        assertThat(store(List.of(entry()), false)).isTrue();
        isFull = false;
        backlog.retry(Backlog.RETRY_MILLIS);

        assertThat(store(List.of(entry()), true)).isFalse();
        assertThat(stored).isEmpty();
        assertThat(backlog.failure()).contains("restart the agent");
    }
}
