package dev.weft.agent.cli.machine;

import dev.weft.agent.daemon.AgentPaths;
import dev.weft.agent.instance.FolderOwner;
import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.nodeplane.NodePlane;
import dev.weft.controlplane.nodeplane.NodePlaneConfig;
import dev.weft.controlplane.rules.MemberNames;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;

/** What a state folder holds. */
public record StoredState(Snapshot snapshot, LedgerCopy ledger) {
    /**
     * Reads a copy, so that the agent may run, hang or be stopped.
     *
     * @param near a file beside which the copy is made if the state's disk is full
     */
    public static StoredState read(AgentPaths paths, Path near) throws IOException {
        try (Backup copy = Backup.toWrite(paths, near, 0)) {
            copy.take(paths, paths.stateFolder());
            return of(copy);
        } finally {
            paths.keepOwner(FolderOwner.find());
        }
    }

    /** Checks the keys and every entry's hash, which is enough for what this machine has stored itself. */
    static StoredState of(Backup backup) {
        try (NodePlane plane = open(backup)) {
            return new StoredState(plane.snapshot(), plane.storedLedger());
        }
    }

    /** Also checks every signature, since an archive comes from outside. */
    static StoredState ofArchive(Backup backup) throws IOException {
        try (NodePlane plane = open(backup)) {
            Optional<Entry> forged = plane.forgedEntry();
            if (forged.isPresent()) {
                throw new IOException("its entry " + forged.get().ref().shortText()
                        + " has a false signature, so somebody has altered it, and may have its keys. Replace that"
                        + " member: run 'weft replace NODE' on an owner");
            }
            return new StoredState(plane.snapshot(), plane.storedLedger());
        }
    }

    private static NodePlane open(Backup backup) {
        return NodePlane.open(
                backup.paths().stateFolder(), NodePlaneConfig.of(new InetSocketAddress(NodePlaneConfig.DEFAULT_PORT)));
    }

    View view() {
        return snapshot.view();
    }

    /** Two networks may have the same name, and so may two machines. */
    String title() {
        return ledger.nameOf(snapshot.self()) + " (" + snapshot.self().shortText() + ") of the network "
                + view().networkName() + " (" + view().network() + ")";
    }

    /** Whether it has all that the other has of the present members, or has pruned it since. */
    boolean continues(StoredState older) {
        Map<NodeId, List<Entry>> feeds = ledger.entries().stream().collect(Collectors.groupingBy(Entry::author));
        return older.ledger.entries().stream()
                .collect(Collectors.toMap(
                        Entry::author, entry -> entry, BinaryOperator.maxBy(Comparator.comparingLong(Entry::sequence))))
                .values()
                .stream()
                .filter(head -> view().member(head.author())
                        .filter(MemberNames::isCurrent)
                        .isPresent())
                .allMatch(head -> continues(feeds.getOrDefault(head.author(), List.of()), head));
    }

    private static boolean continues(List<Entry> feed, Entry head) {
        return feed.contains(head)
                || (feed.stream().noneMatch(entry -> entry.sequence() == head.sequence())
                        && feed.stream().anyMatch(entry -> entry.sequence() > head.sequence()));
    }
}
