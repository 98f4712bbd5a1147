package dev.weft.controlplane.nodeplane;

import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.feed.DiskReserve;
import dev.weft.controlplane.feed.SqliteFeedStore;
import dev.weft.controlplane.feed.SqliteLibrary;
import dev.weft.controlplane.feed.StoreException;
import dev.weft.controlplane.feed.StoreFile;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.identity.SecretFiles;
import dev.weft.controlplane.invite.Contact;
import dev.weft.controlplane.invite.NamedEndpoint;
import dev.weft.controlplane.invite.TcpUrl;
import dev.weft.controlplane.surroundings.Surroundings;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.commons.io.IOUtils;

/** The files of one node: keys, ledger, and which network it is in. One process at a time works on them. */
final class StateFolder implements AutoCloseable {
    private static final String NETWORK_FILE = "network.json";
    private static final String LEDGER_FILE = "ledger.db";
    private static final String LOCK_FILE = "lock";
    /**
     * Exists from the admission until the first sync is complete. May hold the public key of the invite, and the id of
     * a predecessor.
     */
    private static final String JOINING_FILE = "joining";

    private static final int MAX_INVITE_BYTES = PublicKey32.BYTES + NodeId.BYTES;

    private static final int FORMAT_VERSION = 1;
    private static final int MAX_NETWORK_FILE_BYTES = 64 * 1024;

    private final Path folder;
    private final FileChannel lockChannel;
    private final FileLock lock;

    private StateFolder(Path folder, FileChannel lockChannel, FileLock lock) {
        this.folder = folder;
        this.lockChannel = lockChannel;
        this.lock = lock;
    }

    /**
     * Which network the node is in.
     *
     * @param contacts from the token it joined with
     */
    record Membership(NetworkId network, List<Contact> contacts) {}

    static boolean isEnrolled(Path folder) {
        return Files.exists(folder.resolve(NETWORK_FILE));
    }

    /**
     * Locks the folder for this process, creating it if necessary.
     *
     * @throws ControlPlaneException if another process is using it
     */
    static StateFolder lock(Path folder) {
        return lock(folder, false);
    }

    /** @param readOnlyWillDo whether to take a shared lock on a read-only disk, which keeps every writer out */
    static StateFolder lock(Path folder, boolean readOnlyWillDo) {
        SecretFiles.makeFolder(folder);
        FileChannel channel = null;
        try {
            Path file = folder.resolve(LOCK_FILE);
            boolean isReadOnly = false;
            try {
                channel = Surroundings.current().openForLock(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            } catch (FileSystemException e) {
                isReadOnly = readOnlyWillDo && !(e instanceof AccessDeniedException) && Files.exists(file);
                if (!isReadOnly) {
                    throw e;
                }
                channel = Surroundings.current().openForLock(file, StandardOpenOption.READ);
            }
            FileLock lock = channel.tryLock(0, Long.MAX_VALUE, isReadOnly);
            if (lock == null) {
                channel.close();
                throw busy(folder);
            }
            // Otherwise the library goes to the system's temporary folder, unless it is installed beside the jar.
            if (!isReadOnly && folder.toFile().getUsableSpace() >= DiskReserve.BYTES) {
                SqliteLibrary.unpackBelow(folder);
            }
            return new StateFolder(folder, channel, lock);
        } catch (OverlappingFileLockException e) {
            IOUtils.closeQuietly(channel, e::addSuppressed);
            throw busy(folder);
        } catch (IOException e) {
            IOUtils.closeQuietly(channel, e::addSuppressed);
            throw new StoreException("cannot lock " + folder + ": " + e.getMessage(), e);
        }
    }

    private static ControlPlaneException busy(Path folder) {
        return new ControlPlaneException(
                "another weft process is using " + folder
                        + ": only one agent may run on a state folder. Stop the other one, or name another folder with --state.");
    }

    boolean isReadOnly() {
        return lock.isShared();
    }

    Path path() {
        return folder;
    }

    static void requireFiles(Path folder) {
        for (String name : List.of(NETWORK_FILE, LEDGER_FILE)) {
            if (!Files.exists(folder.resolve(name))) {
                throw new StoreException(folder.resolve(name) + " is missing. " + SqliteFeedStore.MEMBERS_REMEDY);
            }
        }
    }

    Path ledgerFile() {
        return folder.resolve(LEDGER_FILE);
    }

    /** Removes the leftovers of an interrupted enrolment, which no other node has seen. */
    void removeUnfinished() {
        if (StoreFile.hasHistory(ledgerFile())) {
            throw new StoreException(folder.resolve(NETWORK_FILE) + " is missing, but the keys and the ledger beside it"
                    + " have been in use. Nothing was changed. " + SqliteFeedStore.MEMBERS_REMEDY);
        }
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.filter(
                            path -> String.valueOf(path.getFileName()).startsWith(LEDGER_FILE))
                    .toList()) {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            throw new StoreException("cannot clean up " + folder + ": " + e.getMessage(), e);
        }
    }

    boolean isJoining() {
        return Files.exists(folder.resolve(JOINING_FILE));
    }

    /** Notes which invite the unfinished join uses. */
    void noteInvite(Invite invite) {
        ByteArrayOutputStream note = new ByteArrayOutputStream();
        note.writeBytes(invite.inviteKey().toBytes());
        invite.terms().predecessor().ifPresent(member -> note.writeBytes(member.toBytes()));
        SecretFiles.write(folder.resolve(JOINING_FILE), note.toByteArray());
    }

    static boolean isJoiningWith(Path folder, PublicKey32 inviteKey) {
        return Arrays.equals(Arrays.copyOf(invite(folder), PublicKey32.BYTES), inviteKey.toBytes());
    }

    static Optional<NodeId> predecessor(Path folder) {
        return Optional.of(invite(folder))
                .filter(note -> note.length == MAX_INVITE_BYTES)
                .map(note -> NodeId.fromBytes(Arrays.copyOfRange(note, PublicKey32.BYTES, note.length)));
    }

    private static byte[] invite(Path folder) {
        Path file = folder.resolve(JOINING_FILE);
        return Files.exists(file) ? SecretFiles.read(file, MAX_INVITE_BYTES) : new byte[0];
    }

    static boolean isUnstartedFounding(Path folder) {
        Path ledger = folder.resolve(LEDGER_FILE);
        return Files.notExists(folder.resolve(JOINING_FILE)) && Files.exists(ledger) && !StoreFile.hasHistory(ledger);
    }

    void setJoining(boolean joining) {
        Path file = folder.resolve(JOINING_FILE);
        try {
            if (joining) {
                SecretFiles.write(file, new byte[0]);
            } else {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            throw new StoreException("cannot delete " + file + ": " + e.getMessage(), e);
        }
    }

    /** Writes the file that makes the enrolment complete. */
    static void writeMembership(Path folder, Membership membership) {
        NetworkFile file = new NetworkFile(
                FORMAT_VERSION,
                membership.network().toString(),
                membership.contacts().stream()
                        .map(contact -> new NetworkFile.ContactFile(
                                contact.node().toString(),
                                contact.controlKey().toString(),
                                Stream.concat(
                                                Stream.of(contact.url(), contact.name())
                                                        .filter(Objects::nonNull),
                                                contact.endpoints().stream())
                                        .map(Object::toString)
                                        .toList()))
                        .toList());
        SecretFiles.write(folder.resolve(NETWORK_FILE), file.write());
    }

    /** A value that changes whenever the membership is written. */
    static List<?> membershipVersion(Path folder) {
        Path path = folder.resolve(NETWORK_FILE);
        try {
            BasicFileAttributes file = Files.readAttributes(path, BasicFileAttributes.class);
            return List.of(file.fileKey(), file.lastModifiedTime(), file.size());
        } catch (IOException e) {
            throw new StoreException("cannot read " + path + ": " + e, e);
        }
    }

    /** The file is replaced as a whole, so it can be read without the lock. */
    static Membership readMembership(Path folder) {
        Path path = folder.resolve(NETWORK_FILE);
        if (!isEnrolled(folder)) {
            throw new ControlPlaneException("this machine is not in a network yet (" + folder
                    + " is empty). Create one with 'weft init', or join one with 'weft join TOKEN'.");
        }
        try {
            NetworkFile file = NetworkFile.read(SecretFiles.read(path, MAX_NETWORK_FILE_BYTES));
            if (file.version() != FORMAT_VERSION) {
                throw new StoreException(path + " has format version " + file.version()
                        + ", this program reads version " + FORMAT_VERSION + ". Use the Weft version that wrote it.");
            }
            return new Membership(
                    NetworkId.parse(file.network()),
                    file.contacts().stream().map(StateFolder::contactOf).toList());
        } catch (IOException | IllegalArgumentException e) {
            throw new StoreException(
                    path + " is damaged (" + e.getMessage() + "). Nothing was changed. Restore it from a"
                            + " backup, or move the state folder away and join again with a new invite.",
                    e);
        }
    }

    /** The file has a contact's URL and DNS name among its endpoints. */
    private static Contact contactOf(NetworkFile.ContactFile contact) {
        List<Endpoint> endpoints = new ArrayList<>();
        NamedEndpoint name = null;
        TcpUrl url = null;
        for (String text : contact.endpoints()) {
            if (TcpUrl.read(text).isPresent()) {
                url = TcpUrl.parse(text);
            } else if (NamedEndpoint.parse(text).isPresent()) {
                name = NamedEndpoint.parse(text).orElseThrow();
            } else {
                endpoints.add(Endpoint.parse(text));
            }
        }
        return new Contact(NodeId.parse(contact.node()), PublicKey32.parse(contact.controlKey()), endpoints, name, url);
    }

    @Override
    public void close() {
        try {
            lock.release();
            lockChannel.close();
        } catch (IOException e) {
            throw new StoreException("cannot unlock " + folder + ": " + e.getMessage(), e);
        }
    }
}
