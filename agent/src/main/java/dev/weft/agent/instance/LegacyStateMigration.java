package dev.weft.agent.instance;

import dev.weft.controlplane.surroundings.Surroundings;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Moves the state of version 0.1 into its own folder. That version kept the unnamed network's keys and ledger directly
 * in the parent of the named networks' folders.
 *
 * <p>The files first move to a staging folder whose name no network can have. Keys go first, so that an old agent
 * started midway finds none and writes nothing. The staging folder is then renamed. After a power cut, the next call
 * finishes the move.
 *
 * @param base {@code /var/lib/weft}
 */
public record LegacyStateMigration(Path base) {
    private static final String KEYS = "keys";
    private static final String MEMBERSHIP = "network.json";
    private static final String LOCK = "lock";
    private static final String UNPACKED = "tmp";
    /** The files to move, in order. Any other files there are not ours. */
    static final List<String> FILES = List.of(
            KEYS,
            "ledger.db",
            "ledger.db-wal",
            "ledger.db-shm",
            "ledger.db-journal",
            "ledger.db.reserve",
            "left.json",
            MEMBERSHIP);

    static final String STAGING = ".taking-over";

    /** Whether there is state to migrate; also false if the caller lacks permission to check. */
    public boolean hasLegacyState() {
        return Files.exists(base.resolve(MEMBERSHIP)) || Files.exists(base.resolve(STAGING));
    }

    /** Whether the target folder holds no network yet. */
    public boolean hasRoomIn(Path folder) {
        return !Files.exists(folder.resolve(MEMBERSHIP));
    }

    /**
     * Moves all of the state.
     *
     * @param folder the target, below {@link #base}
     * @throws InstanceException if an agent is using the state, or the target holds another network
     */
    public void moveTo(Path folder, Optional<FolderOwner> owner) {
        if (!hasRoomIn(folder)) {
            throw new InstanceException("another network is in " + folder + " already, so the one in " + base
                    + " stays there. Choose a name for it: weft take-over --as NAME");
        }
        try (FileChannel channel =
                        FileChannel.open(base.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                FileLock lock = tryLock(channel)) {
            if (lock == null) {
                throw new InstanceException(
                        "an agent is still using " + base
                                + ": stop it (it was started as 'weft agent'), then start it again. Its interface stays up in the meantime");
            }
            gather(folder);
            owner.ifPresent(weft -> weft.take(folder));
            Files.deleteIfExists(base.resolve(LOCK));
            if (owner.isPresent()) {
                owner.get().grantGroupAccess(base);
            }
        } catch (IOException e) {
            throw new InstanceException(
                    "cannot move the network in " + base + " to " + folder + ": " + e
                            + ". Nothing is lost: the next command run as root resumes the move",
                    e);
        }
    }

    private void gather(Path folder) throws IOException {
        Path staging = base.resolve(STAGING);
        if (!Files.isDirectory(staging)) {
            Files.createDirectory(
                    staging, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        }
        for (String name : FILES) {
            Path file = base.resolve(name);
            if (Files.exists(file)) {
                Files.move(file, staging.resolve(name), StandardCopyOption.ATOMIC_MOVE);
                sync(staging);
            }
        }
        removeUnpacked();
        makeRoom(folder);
        Files.move(staging, folder, StandardCopyOption.ATOMIC_MOVE);
        sync(base);
    }

    /** Removes unpacked libraries left behind by a killed process. */
    private void removeUnpacked() throws IOException {
        Path unpacked = base.resolve(UNPACKED);
        if (!Files.isDirectory(unpacked)) {
            return;
        }
        try (Stream<Path> files = Files.list(unpacked)) {
            for (Path file : files.toList()) {
                Files.delete(file);
            }
            Files.delete(unpacked);
        } catch (DirectoryNotEmptyException e) {
            // The folder also holds files that are not ours.
        }
    }

    /** Frees the target path. A folder without a network comes from the service manager or an interrupted enrolment. */
    private static void makeRoom(Path folder) throws IOException {
        try {
            Files.deleteIfExists(folder);
        } catch (DirectoryNotEmptyException e) {
            PutAside.move(folder);
        }
    }

    private static void sync(Path folder) throws IOException {
        try (FileChannel channel = FileChannel.open(folder, StandardOpenOption.READ)) {
            Surroundings.current().sync(channel);
        }
    }

    private static @Nullable FileLock tryLock(FileChannel channel) throws IOException {
        try {
            return channel.tryLock();
        } catch (OverlappingFileLockException e) {
            return null;
        }
    }
}
