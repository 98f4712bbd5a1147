package dev.weft.chat.files;

import dev.weft.chat.conversation.FileId;
import dev.weft.chat.text.FileLink;
import dev.weft.controlplane.identity.AtomicFile;
import dev.weft.controlplane.identity.Hashes;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * Stores files under their hashes; partial downloads have a suffix. Holds at most one piece of a file in memory. Any
 * thread may use it.
 */
public final class FileFolder {
    private static final String PARTIAL = ".part";
    /** Marks a file that the user removed, so that it is not downloaded again automatically. */
    private static final String UNWANTED = ".unwanted";

    private static final String TAKEN = "taken-";
    private static final int BUFFER_BYTES = 64 * 1024;
    private static final String WHOLE = "[0-9a-f]{64}";

    private final Path folder;
    private final long leftFree;
    private final AtomicLong takes = new AtomicLong();

    /** @param leftFree bytes of disk space that must stay free */
    public FileFolder(Path folder, long leftFree) {
        this.folder = folder;
        this.leftFree = leftFree;
    }

    /** A file that was found. */
    public record Found(FileId file, long bytes, boolean isWhole) {}

    /**
     * Lists complete and partial files, and deletes copies that {@link #take} left unfinished when the daemon stopped.
     */
    @SuppressWarnings("MixedMutabilityReturnType")
    public List<Found> list() throws IOException {
        if (Files.notExists(folder)) {
            return List.of();
        }
        List<Found> found = new ArrayList<>();
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.toList()) {
                String name = file.getFileName().toString();
                if (name.startsWith(TAKEN)) {
                    Files.delete(file);
                } else if (name.matches(WHOLE + "(\\" + PARTIAL + ")?")) {
                    found.add(new Found(new FileId(name.substring(0, 64)), Files.size(file), name.length() == 64));
                }
            }
        }
        return found;
    }

    /** The files that the user removed. */
    public List<FileId> unwanted() throws IOException {
        if (Files.notExists(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.matches(WHOLE + "\\" + UNWANTED))
                    .map(name -> new FileId(name.substring(0, 64)))
                    .toList();
        }
    }

    private Path mark(FileId file) {
        return folder.resolve(file.hex() + UNWANTED);
    }

    void forget(FileId file) throws IOException {
        remove(file);
        Files.createFile(mark(file));
    }

    /** The path of a complete file. */
    public Path path(FileId file) {
        return folder.resolve(file.hex());
    }

    private Path coming(FileId file) {
        return folder.resolve(file.hex() + PARTIAL);
    }

    byte[] read(FileId file, long offset, int length) throws IOException {
        try (FileChannel channel = FileChannel.open(path(file), StandardOpenOption.READ)) {
            ByteBuffer bytes = ByteBuffer.allocate(length);
            for (int count = 0; bytes.hasRemaining() && count >= 0; ) {
                count = channel.read(bytes, offset + bytes.position());
            }
            if (bytes.hasRemaining()) {
                throw new IOException(path(file) + " is shorter than it was");
            }
            return bytes.array();
        }
    }

    /** The number of bytes downloaded so far. */
    long bytes(FileId file) throws IOException {
        try {
            return Files.size(coming(file));
        } catch (NoSuchFileException e) {
            return 0;
        }
    }

    /** Appends a piece; a piece at offset 0 replaces any earlier partial download. */
    void write(FileId file, long offset, byte[] bytes) throws IOException {
        make();
        if (offset == 0) {
            remove(coming(file), mark(file));
        }
        requireRoom(bytes.length);
        Files.write(coming(file), bytes, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    /** Verifies a download's hash. On a match, syncs the file and gives it its final name; otherwise deletes it. */
    boolean check(FileId file) throws IOException {
        make();
        try (FileChannel channel = FileChannel.open(
                coming(file), StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            MessageDigest digest = Hashes.digest("SHA-256");
            InputStream in = Channels.newInputStream(channel);
            byte[] buffer = new byte[BUFFER_BYTES];
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                digest.update(buffer, 0, count);
            }
            if (!FileId.fromBytes(digest.digest()).equals(file)) {
                Files.delete(coming(file));
                return false;
            }
        }
        AtomicFile.rename(coming(file), path(file));
        return true;
    }

    void remove(FileId file) throws IOException {
        remove(path(file), coming(file), mark(file));
    }

    private static void remove(Path... files) throws IOException {
        for (Path each : files) {
            Files.deleteIfExists(each);
        }
    }

    /** Stores a snapshot of a file that the user wants to send. */
    public Found take(InputStream content) throws IOException {
        make();
        try (AtomicFile taken = AtomicFile.at(folder.resolve(TAKEN + takes.incrementAndGet()))) {
            MessageDigest digest = Hashes.digest("SHA-256");
            long size = 0;
            for (byte[] piece = content.readNBytes(BUFFER_BYTES);
                    piece.length > 0;
                    piece = content.readNBytes(BUFFER_BYTES)) {
                requireRoom(piece.length);
                digest.update(piece);
                taken.write(piece);
                size += piece.length;
            }
            FileId file = FileId.fromBytes(digest.digest());
            taken.replace(path(file));
            remove(mark(file));
            return new Found(file, size, true);
        }
    }

    private void make() throws IOException {
        if (Files.notExists(folder)) {
            Files.createDirectories(
                    folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        }
    }

    private void requireRoom(long bytes) throws IOException {
        if (folder.toFile().getUsableSpace() - bytes < leftFree) {
            throw new IOException("the disk is nearly full: " + FileLink.size(leftFree) + " must stay free");
        }
    }
}
