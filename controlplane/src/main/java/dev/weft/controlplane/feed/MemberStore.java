package dev.weft.controlplane.feed;

import dev.weft.controlplane.identity.NetworkId;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A member's {@link SqliteFeedStore}, which also loads from a disk that is full or read-only. Merely to open that store
 * takes a write, so each use tries until it has succeeded.
 */
public final class MemberStore implements FeedStore {
    private final Path file;
    private final NetworkId network;
    private final int maxEntryBytes;
    private final boolean mayWrite;
    private @Nullable SqliteFeedStore open;

    /** @param mayWrite false without the folder's exclusive lock, which a read-only disk does not give */
    public MemberStore(Path file, NetworkId network, int maxEntryBytes, boolean mayWrite) {
        this.file = file;
        this.network = network;
        this.maxEntryBytes = maxEntryBytes;
        this.mayWrite = mayWrite;
    }

    private SqliteFeedStore opened() {
        if (!mayWrite) {
            throw new StoreException(
                    "cannot write to " + file
                            + ", because its disk was read-only when the agent started. Repair the disk, and restart the agent.");
        }
        if (open == null) {
            open = SqliteFeedStore.open(file, network, maxEntryBytes);
        }
        return open;
    }

    @Override
    public List<Entry> load() {
        try {
            return mayWrite ? opened().load() : read();
        } catch (UnwritableException e) {
            return read();
        }
    }

    private List<Entry> read() {
        return SqliteFeedStore.read(file, network, maxEntryBytes);
    }

    @Override
    public void write(List<Entry> entries, List<Pruning> prunings, boolean sync) {
        if (!entries.isEmpty() || !prunings.isEmpty()) {
            opened().write(entries, prunings, sync);
        }
    }

    @Override
    public void tryWrite() {
        opened().tryWrite();
    }

    @Override
    public String maintain() {
        return open == null ? "" : open.maintain();
    }

    @Override
    public void close() {
        if (open != null) {
            open.close();
        }
    }
}
