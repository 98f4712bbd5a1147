package dev.weft.controlplane.identity;

import dev.weft.controlplane.surroundings.Surroundings;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/**
 * The one way to replace a file: a draft in the same folder is written, synced and renamed. Readers, and a machine
 * after a power cut, see the old content or the new one. Closing deletes a draft that has not been put in place.
 */
public final class AtomicFile implements Closeable {
    private final Path draft;

    /** Stays open, because whoever owns the folder could put a link in the draft's place. */
    private final FileChannel channel;

    private boolean isInPlace;

    private AtomicFile(Path draft, FileChannel channel) {
        this.draft = draft;
        this.channel = channel;
    }

    /** Begins a draft of this name that only its owner may read. Fails if the name is taken, so it can be a lock. */
    public static AtomicFile at(Path draft) throws IOException {
        return open(draft, StandardOpenOption.CREATE_NEW);
    }

    private static AtomicFile open(Path draft, OpenOption how) throws IOException {
        return new AtomicFile(
                draft,
                FileChannel.open(
                        draft,
                        Set.of(how, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS),
                        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))));
    }

    /** Begins a draft for the file that only its owner may read. */
    public static AtomicFile beside(Path file) throws IOException {
        return at(freeDraft(file));
    }

    /** Begins a draft with the file's owner, mode and extended attributes. Everybody may read that of a new file. */
    public static AtomicFile like(Path file) throws IOException {
        Path draft = freeDraft(file);
        try {
            if (Files.isRegularFile(file)) {
                Files.copy(file, draft, StandardCopyOption.COPY_ATTRIBUTES);
            } else {
                at(draft).channel.close();
                Files.setAttribute(
                        draft,
                        "posix:permissions",
                        PosixFilePermissions.fromString("rw-r--r--"),
                        LinkOption.NOFOLLOW_LINKS);
            }
            return open(draft, StandardOpenOption.TRUNCATE_EXISTING);
        } catch (IOException e) {
            Files.deleteIfExists(draft);
            throw e;
        }
    }

    /** The name is always the same, so that what a crash has left does not pile up. */
    private static Path freeDraft(Path file) throws IOException {
        Path draft = file.resolveSibling("." + file.getFileName() + ".new");
        Files.deleteIfExists(draft);
        return draft;
    }

    /** Replaces a file with one that only its owner may read. */
    public static void writePrivate(Path file, byte[] content) throws IOException {
        try (AtomicFile next = beside(file)) {
            next.write(content);
            next.replace(file);
        }
    }

    /** Changes only the content of a file, or of the one that a link leads to; see {@link #like}. */
    public static void rewrite(Path file, byte[] content) throws IOException {
        Path real = Files.exists(file) ? file.toRealPath() : file;
        try (AtomicFile next = like(real)) {
            next.write(content);
            next.replace(real);
        }
    }

    /** Where the draft is, for another program that fills it, and to change its attributes. */
    public Path draft() {
        return draft;
    }

    /** Appends to the draft. */
    public void write(byte[] bytes) throws IOException {
        Channels.newOutputStream(channel).write(bytes);
    }

    /** Puts the draft in the file's place. */
    public void replace(Path file) throws IOException {
        Surroundings.current().sync(channel);
        Path unusedPath = Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
        isInPlace = true;
        try (FileChannel folder = FileChannel.open(file.resolveSibling("."))) {
            Surroundings.current().sync(folder);
        }
    }

    /** The same for a draft that has to outlast a failure, such as a download that can be resumed. */
    public static void rename(Path draft, Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(draft)) {
            new AtomicFile(draft, channel).replace(file);
        }
    }

    @Override
    public void close() throws IOException {
        try (channel) {
            // Once the name is free again, it may be that of another writer's draft.
            if (!isInPlace) {
                Files.deleteIfExists(draft);
            }
        }
    }
}
