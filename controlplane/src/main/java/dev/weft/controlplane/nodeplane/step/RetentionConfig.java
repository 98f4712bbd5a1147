package dev.weft.controlplane.nodeplane.step;

/**
 * How long history is kept.
 *
 * @param checkpointEntries a node writes a checkpoint after this many of its own entries
 * @param retentionMillis how long entries are kept after a checkpoint releases them, to explain past states to users
 * @param periodMillis how often this is checked
 */
public record RetentionConfig(int checkpointEntries, long retentionMillis, long periodMillis) {
    /** A week of history, checked every ten minutes. */
    public static final RetentionConfig DEFAULT = new RetentionConfig(500, 7L * 24 * 3_600_000, 600_000);
}
