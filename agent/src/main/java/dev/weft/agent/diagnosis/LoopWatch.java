package dev.weft.agent.diagnosis;

import dev.weft.controlplane.metrics.Histogram;
import dev.weft.controlplane.metrics.Labels;
import dev.weft.controlplane.metrics.MetricsText;
import dev.weft.controlplane.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/** Tracks whether and how quickly the control plane's event loop responds, using only request and response times. */
public final class LoopWatch {
    static final long STUCK_AFTER_MILLIS = 30_000;

    private static final double[] SECONDS = {0.001, 0.005, 0.01, 0.05, 0.1, 0.5, 1, 5};
    private static final long NOTHING_ASKED = -1;

    private final Clock clock;
    private final Histogram waits = new Histogram(SECONDS);
    private final AtomicLong unansweredSinceMillis = new AtomicLong(NOTHING_ASKED);

    public LoopWatch(Clock clock) {
        this.clock = clock;
    }

    /** Records a request to the loop. Call {@link #answered} on the response, however late it is. */
    public long asked() {
        long now = clock.monotonicMillis();
        unansweredSinceMillis.compareAndSet(NOTHING_ASKED, now);
        return now;
    }

    public void answered(long askedMillis) {
        unansweredSinceMillis.set(NOTHING_ASKED);
        waits.add((clock.monotonicMillis() - askedMillis) / 1e3);
    }

    public List<String> failures() {
        long since = unansweredSinceMillis.get();
        long waited = since == NOTHING_ASKED ? 0 : clock.monotonicMillis() - since;
        return waited <= STUCK_AFTER_MILLIS
                ? List.of()
                : List.of("the event loop of the control plane has not answered for " + waited / 1_000 + " s");
    }

    public void write(MetricsText text) {
        text.histograms(
                "weft_event_loop_wait_seconds",
                "How long a question to the control plane's event loop waited for its answer; asked now and then.",
                Map.of(Labels.NONE, waits));
    }
}
