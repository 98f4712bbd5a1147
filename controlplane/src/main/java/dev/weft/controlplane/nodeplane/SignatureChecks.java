package dev.weft.controlplane.nodeplane;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.surroundings.Surroundings;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Verifies waiting entries on the processors that the core's thread leaves free. The core has more to do with an entry
 * than its signature takes, so they go in the core's order, and stay ahead. What they do not get to, it verifies
 * itself.
 */
final class SignatureChecks implements Consumer<Entry> {
    /** More than the entries of one answer to a sync. */
    static final int MAX_WAITING = 1_024;

    private final Crypto crypto;
    private final Executor threads;
    private final Queue<Entry> waiting = new ArrayBlockingQueue<>(MAX_WAITING);

    SignatureChecks(Crypto crypto, Executor threads) {
        this.crypto = crypto;
        this.threads = threads;
    }

    /** Its threads end when there is nothing to verify. */
    static Consumer<Entry> onSpareProcessors(Crypto crypto) {
        int spare = Surroundings.current().processors() - 1;
        if (spare == 0) {
            return entry -> {};
        }
        return new SignatureChecks(crypto, Surroundings.current().pool("weft-signatures", spare));
    }

    @Override
    public void accept(Entry entry) {
        if (waiting.offer(entry)) {
            threads.execute(() -> waiting.remove().verifyAhead(crypto));
        }
    }
}
