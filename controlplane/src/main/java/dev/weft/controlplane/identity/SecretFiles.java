package dev.weft.controlplane.identity;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.Set;

/** Files that only their owner may read: mode 0600 in folders of mode 0700, written atomically. */
public final class SecretFiles {
    private static final Set<PosixFilePermission> FOLDER_MODE = PosixFilePermissions.fromString("rwx------");
    private static final Set<PosixFilePermission> FILE_MODE = PosixFilePermissions.fromString("rw-------");

    private SecretFiles() {}

    /** Creates the folder with mode 0700, or checks that its existing mode is no more permissive. */
    public static void makeFolder(Path folder) {
        try {
            if (Files.notExists(folder)) {
                Path parent = folder.toAbsolutePath().getParent();
                if (parent != null) {
                    Files.createDirectories(parent);
                }
                Files.createDirectory(folder, PosixFilePermissions.asFileAttribute(FOLDER_MODE));
            }
            checkMode(folder, FOLDER_MODE, "700");
        } catch (IOException e) {
            throw new KeyFileException("cannot make the folder " + folder + ": " + reason(e), e);
        }
    }

    /** Replaces the file, at once or not at all. */
    public static void write(Path file, byte[] content) {
        try {
            AtomicFile.writePrivate(file, content);
        } catch (IOException e) {
            throw new KeyFileException(
                    "cannot write to " + file + ": " + reason(e) + ". Is the disk full or read-only?", e);
        }
    }

    /**
     * Reads a file of at most {@code maxBytes} bytes, after checking that only the owner can access it and its folder.
     */
    public static byte[] read(Path file, int maxBytes) {
        try {
            checkMode(folderOf(file), FOLDER_MODE, "700");
            checkMode(file, FILE_MODE, "600");
            if (Files.size(file) > maxBytes) {
                throw new KeyFileException(
                        file + " is larger than " + maxBytes + " bytes: not a Weft file. Restore it from a backup.");
            }
            return Files.readAllBytes(file);
        } catch (IOException e) {
            throw new KeyFileException("cannot read " + file + ": " + reason(e), e);
        }
    }

    /** Reads a small file of ASCII, as {@link #read} does. */
    public static String text(Path file, int maxBytes) {
        return new String(read(file, maxBytes), StandardCharsets.US_ASCII);
    }

    /** Replaces the file with one line of ASCII. */
    public static void writeLine(Path file, Object line) {
        write(file, (line + "\n").getBytes(StandardCharsets.US_ASCII));
    }

    /** Locks the folder's file {@code lock} until the channel is closed; empty if somebody else has locked it. */
    public static Optional<FileChannel> lock(Path folder) throws IOException {
        FileChannel channel =
                FileChannel.open(folder.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            if (channel.tryLock() != null) {
                return Optional.of(channel);
            }
        } catch (OverlappingFileLockException _) {
            // This process holds it.
        }
        channel.close();
        return Optional.empty();
    }

    private static void checkMode(Path path, Set<PosixFilePermission> allowed, String octal) throws IOException {
        Set<PosixFilePermission> mode = Files.getPosixFilePermissions(path);
        if (!allowed.containsAll(mode)) {
            throw new KeyFileException(path + " has mode " + PosixFilePermissions.toString(mode)
                    + ", so others may read it. If nobody has, run: chmod " + octal + " " + path);
        }
    }

    private static Path folderOf(Path file) {
        Path folder = file.toAbsolutePath().getParent();
        if (folder == null) {
            throw new KeyFileException(file + " has no folder");
        }
        return folder;
    }

    private static String reason(IOException e) {
        String message = String.valueOf(e.getMessage());
        if (e instanceof AccessDeniedException) {
            return "this user has no access to " + message;
        }
        return e.getClass() == IOException.class ? message : e.getClass().getSimpleName() + ": " + message;
    }
}
