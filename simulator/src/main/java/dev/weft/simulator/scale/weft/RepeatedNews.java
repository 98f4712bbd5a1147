package dev.weft.simulator.scale.weft;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Resends a refutation on the real node's {@code RepeatSchedule}. */
final class RepeatedNews {
    private @Nullable Statement subject;
    private long sentAt;
    private int next = ProductionSizes.INSIST_MILLIS.size();

    void on(Statement statement, long now) {
        subject = statement;
        sentAt = now;
        next = 0;
    }

    long nextWakeMillis() {
        return next < ProductionSizes.INSIST_MILLIS.size()
                ? sentAt + ProductionSizes.INSIST_MILLIS.get(next)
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
