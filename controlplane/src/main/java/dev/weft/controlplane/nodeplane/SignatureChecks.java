package dev.weft.controlplane.nodeplane;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.Crypto;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Verifies waiting entries on the processors that the core's thread leaves free. They begin with the newest entry and
 * the core with the oldest, so that they meet in the middle. What they do not get to, the core verifies itself.
 */
final class SignatureChecks implements Consumer<Entry> {
    /** More than the entries of one answer to a sync. */
    static final int MAX_WAITING = 1_024;

    private static final long IDLE_SECONDS = 5;

    private final Crypto crypto;
    private final Executor threads;
    private final BlockingDeque<Entry> waiting = new LinkedBlockingDeque<>(MAX_WAITING);

    SignatureChecks(Crypto crypto, Executor threads) {
        this.crypto = crypto;
        this.threads = threads;
    }

    /** Its threads end when there is nothing to verify. */
    static Consumer<Entry> onSpareProcessors(Crypto crypto) {
        int spare = Runtime.getRuntime().availableProcessors() - 1;
        if (spare == 0) {
            return entry -> {};
        }
        ThreadPoolExecutor threads = new ThreadPoolExecutor(
                spare, spare, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), SignatureChecks::thread);
        threads.allowCoreThreadTimeOut(true);
        return new SignatureChecks(crypto, threads);
    }

    private static Thread thread(Runnable work) {
        Thread thread = new Thread(work, "weft-signatures");
        thread.setDaemon(true);
        return thread;
    }

    @Override
    public void accept(Entry entry) {
        if (waiting.offerLast(entry)) {
            threads.execute(() -> waiting.removeLast().verifyAhead(crypto));
        }
    }
}
