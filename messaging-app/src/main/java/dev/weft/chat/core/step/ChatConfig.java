package dev.weft.chat.core.step;

import dev.weft.controlplane.identity.NetworkId;

/**
 * Settings of the chat.
 *
 * @param network the mesh
 * @param keptPerAuthor how many of each author's newest group messages are kept
 * @param keptMillis how long a message is kept after it arrives
 * @param directExpiryMillis how long a direct message is retried before it expires
 * @param syncPeriodMillis interval between full comparisons with each peer
 * @param settleMillis how long to wait at startup for peers that hold more of this chat's own feed
 * @param pullTimeoutMillis how long to wait for requested data
 * @param retryMillis initial time to wait for a receipt before resending a direct message over the same connection
 * @param files disk space limits for files
 */
public record ChatConfig(
        NetworkId network,
        int keptPerAuthor,
        long keptMillis,
        long directExpiryMillis,
        long syncPeriodMillis,
        long settleMillis,
        long pullTimeoutMillis,
        long retryMillis,
        FileLimits files) {
    private static final long DAY_MILLIS = 86_400_000;

    public ChatConfig {
        if (keptPerAuthor < 1 || keptMillis < 1 || directExpiryMillis < 1) {
            throw new IllegalArgumentException("the chat keeps at least one message for at least a millisecond");
        }
    }

    /** Keeps 10,000 messages per author for 30 days; retries direct messages for 7 days. */
    public static ChatConfig defaults(NetworkId network) {
        return new ChatConfig(
                network, 10_000, 30 * DAY_MILLIS, 7 * DAY_MILLIS, 10_000, 2_000, 5_000, 5_000, FileLimits.DEFAULT);
    }

    public ChatConfig withRetention(int messagesPerAuthor, long millis) {
        return with(messagesPerAuthor, millis, directExpiryMillis, files);
    }

    public ChatConfig withDirectExpiry(long millis) {
        return with(keptPerAuthor, keptMillis, millis, files);
    }

    public ChatConfig withFiles(FileLimits limits) {
        return with(keptPerAuthor, keptMillis, directExpiryMillis, limits);
    }

    private ChatConfig with(int perAuthor, long kept, long expiry, FileLimits limits) {
        return new ChatConfig(
                network,
                perAuthor,
                kept,
                expiry,
                syncPeriodMillis,
                settleMillis,
                pullTimeoutMillis,
                retryMillis,
                limits);
    }
}
