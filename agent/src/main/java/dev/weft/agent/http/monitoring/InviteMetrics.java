package dev.weft.agent.http.monitoring;

import dev.weft.controlplane.ControlPlane;
import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.ledger.inquiry.Invites;
import dev.weft.controlplane.metrics.MetricsText;
import dev.weft.controlplane.time.Clock;
import java.time.Instant;
import java.util.List;

/**
 * Reports when the next usable invite expires. This needs a copy of the ledger, so the value is refreshed
 * asynchronously and only occasionally.
 */
final class InviteMetrics {
    private static final long REFRESH_MILLIS = 30_000;

    private final ControlPlane controlPlane;
    private final Clock clock;
    private volatile List<Long> expiries = List.of();
    private String digest = "";
    private long notBeforeMillis = Long.MIN_VALUE;

    InviteMetrics(ControlPlane controlPlane, Clock clock) {
        this.controlPlane = controlPlane;
        this.clock = clock;
    }

    void write(MetricsText text) {
        refresh();
        long now = clock.epochSeconds();
        text.gauge(
                "weft_invite_expiry_timestamp_seconds",
                "When the next invite expires with which somebody can still join; +Inf without one.",
                expiries.stream()
                        .filter(expiry -> expiry > now)
                        .mapToDouble(Long::doubleValue)
                        .min()
                        .orElse(Double.POSITIVE_INFINITY));
    }

    private synchronized void refresh() {
        String newest = controlPlane.status().ledgerDigest();
        long now = clock.monotonicMillis();
        if (!newest.equals(digest) && now >= notBeforeMillis) {
            digest = newest;
            notBeforeMillis = now + REFRESH_MILLIS;
            controlPlane.ledger().thenAccept(this::read);
        }
    }

    private void read(LedgerCopy copy) {
        expiries = Invites.of(copy, Instant.ofEpochSecond(clock.epochSeconds())).stream()
                .filter(item -> item.state() == Invites.State.OPEN)
                .map(item -> item.invite().expiresAtMillis() / 1_000)
                .toList();
    }
}
