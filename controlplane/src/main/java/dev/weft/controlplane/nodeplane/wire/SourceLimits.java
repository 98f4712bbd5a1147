package dev.weft.controlplane.nodeplane.wire;

import dev.weft.controlplane.collection.LruMap;
import dev.weft.controlplane.time.TokenBucket;
import java.net.InetAddress;
import java.net.InetSocketAddress;

/**
 * Rate-limits datagrams by source before they are opened. Each address that a member was heard from has its own budget;
 * all other sources share one, which no single host can use up. So an outside flood cannot lock members out, however
 * many addresses it forges, and forging a member's address consumes only that member's budget.
 */
public final class SourceLimits {
    /** Addresses that members were heard from. */
    static final int MAX_MEMBER_SOURCES = 4_096;

    static final int MEMBER_PER_SECOND = 1_000;
    public static final int MEMBER_AT_ONCE = 2_000;

    /** Maximum other hosts that are tracked individually. */
    static final int MAX_STRANGERS = 1_024;

    static final int STRANGER_PER_SECOND = 1_000;
    public static final int STRANGER_AT_ONCE = 2_000;
    static final int STRANGERS_PER_SECOND = 2_000;
    static final int STRANGERS_AT_ONCE = 4_000;

    private final LruMap<InetSocketAddress, TokenBucket> members = new LruMap<>(MAX_MEMBER_SOURCES);
    private final LruMap<InetAddress, TokenBucket> strangers = new LruMap<>(MAX_STRANGERS);
    private final TokenBucket allStrangers = new TokenBucket(STRANGERS_PER_SECOND, STRANGERS_AT_ONCE);

    /** Whether a datagram from this address may be opened. */
    public boolean allows(InetSocketAddress from, long now) {
        TokenBucket member = members.get(from);
        if (member != null) {
            return member.take(now);
        }
        TokenBucket stranger = strangers.computeIfAbsent(
                from.getAddress(), host -> new TokenBucket(STRANGER_PER_SECOND, STRANGER_AT_ONCE));
        return stranger.take(now) && allStrangers.take(now);
    }

    /** Records that a member's datagram from this address was opened. */
    public void isMember(InetSocketAddress from) {
        members.computeIfAbsent(from, source -> new TokenBucket(MEMBER_PER_SECOND, MEMBER_AT_ONCE));
    }
}
