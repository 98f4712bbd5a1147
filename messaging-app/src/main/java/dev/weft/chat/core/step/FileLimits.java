package dev.weft.chat.core.step;

/**
 * Limits the disk space that files from peers may use.
 *
 * @param each larger files are downloaded only on the user's request
 * @param total limit for all files, stored or being downloaded
 */
public record FileLimits(long each, long total) {
    public static final FileLimits DEFAULT = new FileLimits(20_000_000, 5_000_000_000L);
}
