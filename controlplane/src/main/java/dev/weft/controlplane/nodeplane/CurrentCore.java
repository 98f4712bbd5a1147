package dev.weft.controlplane.nodeplane;

import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.feed.AgeFile;
import dev.weft.controlplane.feed.NoteFile;
import dev.weft.controlplane.feed.StoreException;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.nodeplane.core.NodeCore;
import dev.weft.controlplane.time.Clock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A node's core. One that has signed what cannot be stored gives way to a {@link NodeCore#successor}. */
final class CurrentCore implements Supplier<NodeCore> {
    private static final Logger LOG = LoggerFactory.getLogger(CurrentCore.class);

    private final Supplier<Ledger> stored;
    private volatile NodeCore core;

    /** Null once the store is known to hold all of the first sync. */
    private @Nullable Runnable endJoining;

    private Runnable saveNotes = () -> {};

    /** @param stored loads the ledger from the store */
    CurrentCore(NodeCore first, Supplier<Ledger> stored) {
        this.core = first;
        this.stored = stored;
    }

    @Override
    public NodeCore get() {
        return core;
    }

    /**
     * A part of the ledger may have rules that were replaced long ago, so a core that is made from it is no member.
     *
     * @param whenStored tells later starts that the store is whole
     */
    void awaitFirstSync(Runnable whenStored) {
        endJoining = whenStored;
        core.awaitFirstSync();
    }

    /** Gives the core what its last run has noted beside the ledger, and keeps those notes from now on. */
    void keepNotesIn(StateFolder folder) {
        NoteFile unsent = new NoteFile(folder.path(), "unsent");
        unsent.read(line -> core.unsent().holdAfter(Math.max(1, Long.parseLong(line))));
        AgeFile age = new AgeFile(folder.path(), core.age(), core.ledger().feeds());
        saveNotes = () -> {
            age.saveIfDue(core.age());
            unsent.write(
                    core.unsent().isEmpty() ? "" : Long.toString(core.unsent().after()));
        };
    }

    /** Call it when the store holds all that the core does. The step that ends a first sync is written through. */
    void allIsStored() {
        saveNotes.run();
        Runnable end = endJoining;
        if (end != null && core.standing() == Snapshot.Standing.MEMBER) {
            endJoining = null;
            try {
                end.run();
            } catch (StoreException e) {
                // That only makes the next start wait for a member again.
                LOG.atWarn().addKeyValue("reason", e.getMessage()).log("store.troubled");
            }
        }
    }

    void replace(String storeFailure, Clock clock) {
        if (endJoining != null) {
            core.awaitFirstSync();
        }
        core = core.successor(stored.get(), storeFailure, clock.now());
    }
}
