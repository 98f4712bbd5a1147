package dev.weft.simulator.scale.weft;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Resends a refutation on the real node's {@code RepeatSchedule}. */
final class RepeatedNews {
    private @Nullable Statement subject;
    private long toldAt;
    private int next = ProductionSizes.INSIST_MILLIS.size();

    void on(Statement told, long now) {
        subject = told;
        toldAt = now;
        next = 0;
    }

    long nextWakeMillis() {
        return next < ProductionSizes.INSIST_MILLIS.size()
                ? toldAt + ProductionSizes.INSIST_MILLIS.get(next)
                : Long.MAX_VALUE;
    }

    Optional<Statement> due(long now) {
        if (now < nextWakeMillis()) {
            return Optional.empty();
        }
        while (now >= nextWakeMillis()) {
            next++;
        }
        return Optional.ofNullable(subject);
    }
}
