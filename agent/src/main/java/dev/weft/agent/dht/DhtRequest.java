package dev.weft.agent.dht;

import dev.weft.controlplane.identity.PublicKey32;
import org.jspecify.annotations.Nullable;

/**
 * One key to look up.
 *
 * @param item what to store under the key, or null to read only
 */
public record DhtRequest(PublicKey32 key, @Nullable DhtItem item) {
    /** Reads the newest item under the key. */
    public static DhtRequest get(PublicKey32 key) {
        return new DhtRequest(key, null);
    }

    /** Reads like {@link #get}, and then stores the item on the nearest nodes. */
    public static DhtRequest put(DhtItem item) {
        return new DhtRequest(item.key(), item);
    }
}
