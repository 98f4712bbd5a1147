package dev.weft.controlplane.planes;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * How current a control plane's data is.
 *
 * @param asOf when its source was last known to be up to date; null under gossip, or if it never was
 * @param trouble why the data may be stale, and how to fix that; empty when all is well
 */
public record Freshness(@Nullable Instant asOf, String trouble) {
    static final Freshness LIVE = new Freshness(null, "");
    /** Nothing has been received from the source yet. */
    static final Freshness NONE = new Freshness(null, "nothing received yet; using this machine's last known state");
}
