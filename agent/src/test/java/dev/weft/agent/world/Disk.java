package dev.weft.agent.world;

import dev.weft.agent.testing.Folders;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.FeedStore;
import dev.weft.controlplane.feed.Pruning;
import dev.weft.controlplane.feed.StoreException;
import dev.weft.controlplane.identity.SecretFiles;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * A machine's files, which are real, and what a power cut loses of them: the ledger's commits that were not synced, the
 * changes in the state folder since its last sync, and all below {@code run}.
 */
public final class Disk {
    /** Linux writes everything back by itself within this time. */
    static final long WRITE_BACK_MILLIS = 30_000;

    /** Stands for {@code /}. */
    public final Path root;

    /** While it is, no commit and no sync succeeds. */
    public boolean isFull;

    /** Runs on the writer's thread before each commit and each sync, so that a fault can strike just there. */
    public Runnable beforeWrite = () -> {};

    private final Path folder;
    private final List<Cached> stores = new ArrayList<>();
    private Map<Path, byte[]> durable = Map.of();

    Disk(Path folder) {
        this.folder = folder;
        root = folder.resolve("root");
    }

    /** As a journal does, it makes the other files durable too. */
    void sync() throws IOException {
        beforeWrite.run();
        if (isFull) {
            throw new IOException("No space left on device");
        }
        durable = smallFiles();
    }

    void writeBack() {
        writeLedger();
        durable = smallFiles();
    }

    /** For a process that reads the store's file beside the agent. */
    void writeLedger() {
        stores.forEach(store -> store.flush(store.dirty.size()));
    }

    /** SQLite keeps the ledger's files consistent, and the reserve holds nothing. */
    private Map<Path, byte[]> smallFiles() {
        Map<Path, byte[]> files = new TreeMap<>();
        File[] all = folder.resolve("state")
                .toFile()
                .listFiles(file -> !file.getName().matches("ledger\\.db.*|lock|\\..*")
                        && file.isFile()
                        && file.length() < 1 << 18);
        try {
            for (File file : all == null ? new File[0] : all) {
                files.put(file.toPath(), Files.readAllBytes(file.toPath()));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return files;
    }

    /** Call it before the processes end. */
    void cutPower(RandomGenerator random) {
        if (!stores.isEmpty()) {
            smallFiles().keySet().stream()
                    .filter(file -> !durable.containsKey(file))
                    .forEach(Folders::delete);
            durable.forEach(SecretFiles::write);
        }
        for (Cached store : stores) {
            store.flush(random.nextBoolean() ? 0 : random.nextInt(store.dirty.size() + 1));
            store.dirty.clear();
        }
        Folders.delete(folder.resolve("run"));
    }

    FeedStore cache(VirtualProcess process, FeedStore real) {
        Cached store = new Cached(real);
        durable = smallFiles();
        stores.add(store);
        process.held.add(store::close);
        return store;
    }

    /** Holds commits back until one is synced, as the page cache may. */
    private final class Cached implements FeedStore {
        private final FeedStore real;
        private final Queue<Runnable> dirty = new ArrayDeque<>();

        Cached(FeedStore real) {
            this.real = real;
        }

        void flush(int commits) {
            for (int i = 0; i < commits; i++) {
                dirty.remove().run();
            }
        }

        @Override
        public List<Entry> load() {
            flush(dirty.size());
            return real.load();
        }

        @Override
        public void write(List<Entry> entries, List<Pruning> prunings, boolean sync) {
            if (!entries.isEmpty() || !prunings.isEmpty()) {
                beginCommit();
                List<Entry> added = List.copyOf(entries);
                List<Pruning> pruned = List.copyOf(prunings);
                dirty.add(() -> real.write(added, pruned, false));
                flush(sync ? dirty.size() : 0);
            }
        }

        @Override
        public void tryWrite() {
            beginCommit();
            flush(dirty.size());
        }

        private void beginCommit() {
            beforeWrite.run();
            if (isFull) {
                throw new StoreException("cannot write to the ledger. Is the disk full or read-only?");
            }
        }

        @Override
        public String maintain() {
            return "";
        }

        @Override
        public void close() {
            if (stores.remove(this)) {
                flush(dirty.size());
                real.close();
            }
        }
    }
}
