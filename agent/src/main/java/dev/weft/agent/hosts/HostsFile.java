package dev.weft.agent.hosts;

import dev.weft.agent.os.LibC;
import dev.weft.agent.os.SecurityLabel;
import dev.weft.controlplane.identity.AtomicFile;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.naming.DomainName;
import dev.weft.controlplane.surroundings.Surroundings;
import dev.weft.controlplane.time.Clock;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The hosts or known-hosts file on disk. It is replaced atomically, so a reader sees either the old or the new file. If
 * it cannot be replaced (container runtimes bind-mount it) or would lose its SELinux label, it is written in place, and
 * a reader may briefly see a partial update.
 *
 * <p>The temporary file also locks out a second agent while this one reads and writes.
 */
final class HostsFile {
    static final int MAX_BYTES = 16 * 1024 * 1024;
    private static final long ABANDONED_SECONDS = 10;

    private record Block(
            NetworkId network, List<String> lines, @Nullable DomainName domain) {}

    /** The file's content, and the block that it should hold. */
    private record Comparison(ByteBuffer content, Block block) {}

    /** The result of an update. */
    enum Outcome {
        UNCHANGED,
        WRITTEN,
        /** Another process is changing the file. */
        BUSY,
        /** This user may not write it. */
        DENIED,
        /** It is on a file system that is read-only, at least to this process. */
        READ_ONLY,
        /** Not even root may write it until its "immutable" attribute is removed. */
        IMMUTABLE
    }

    private final Path path;
    private final BlockKind kind;
    private final ShortNames shortNames;
    private final Clock clock;

    /**
     * The last comparison that found nothing to do. It is repeated every few seconds, and parses a line for each
     * address.
     */
    private @Nullable Comparison matched;

    HostsFile(Path path, BlockKind kind, ShortNames shortNames, Clock clock) {
        this.shortNames = shortNames;
        this.kind = kind;
        this.path = path;
        this.clock = clock;
    }

    Path path() {
        return path;
    }

    /** Sets the lines of the network's block; an empty list removes the block. */
    Outcome setBlock(NetworkId network, List<String> lines) throws IOException {
        return setBlock(network, lines, null);
    }

    /** Also gives each host its name in the domain, if there is one. */
    Outcome setBlock(NetworkId network, List<String> lines, @Nullable DomainName domain) throws IOException {
        Block block = new Block(network, List.copyOf(lines), domain);
        Path file = Files.exists(path) ? path.toRealPath() : path;
        if (isUpToDate(file, block)) {
            return Outcome.UNCHANGED;
        }
        AtomicFile next;
        try {
            next = claim(file.resolveSibling("." + file.getFileName() + ".weft"));
        } catch (FileAlreadyExistsException e) {
            return Outcome.BUSY;
        } catch (FileSystemException e) {
            return Files.isWritable(file) ? inPlace(file, block) : outcomeOf(file);
        }
        try (next) {
            return replace(file, next, block);
        }
    }

    /** Touches no file that lacks the block. */
    static void removeBlock(Path path, BlockKind kind, NetworkId network) throws IOException {
        if (Files.isRegularFile(path)
                && !HostsText.parse(read(path), network, kind).block().isEmpty()
                && new HostsFile(path, kind, ShortNames.NONE, Clock.system()).setBlock(network, List.of())
                        != Outcome.WRITTEN) {
            throw new IOException(path + " cannot be written");
        }
    }

    /** Java has no exceptions of their own for these cases, and its messages are in the system's language. */
    private static Outcome outcomeOf(Path unwritable) {
        return switch (LibC.access(unwritable.toString(), LibC.W_OK) == 0 ? 0 : LibC.errorNumber()) {
            case LibC.EPERM -> Outcome.IMMUTABLE;
            case LibC.EROFS -> Outcome.READ_ONLY;
            default -> Outcome.DENIED;
        };
    }

    private boolean isUpToDate(Path file, Block block) throws IOException {
        byte[] content = read(file);
        Comparison comparison = new Comparison(ByteBuffer.wrap(content), block);
        boolean matches = comparison.equals(matched) || Arrays.equals(content, changed(content, block));
        matched = matches ? comparison : null;
        return matches;
    }

    private byte[] changed(byte[] content, Block block) {
        HostsText text = HostsText.parse(content, block.network(), kind)
                .with(block.lines())
                .withShortNames(shortNames);
        DomainName domain = block.domain();
        return (domain == null ? text : text.withDomain(domain)).bytes();
    }

    static byte[] read(Path file) throws IOException {
        try {
            if (Files.size(file) > MAX_BYTES) {
                throw new IOException(file + " is larger than " + MAX_BYTES + " bytes");
            }
            return Files.readAllBytes(file);
        } catch (NoSuchFileException e) {
            return new byte[0];
        }
    }

    private AtomicFile claim(Path fresh) throws IOException {
        try {
            return AtomicFile.at(fresh);
        } catch (FileAlreadyExistsException e) {
            long written =
                    Files.getLastModifiedTime(fresh, LinkOption.NOFOLLOW_LINKS).to(TimeUnit.SECONDS);
            long age = clock.epochSeconds() - written;
            // A file dated in the future was written before the clock was set.
            if (age > -ABANDONED_SECONDS && age < ABANDONED_SECONDS) {
                throw e;
            }
            Files.deleteIfExists(fresh);
            return AtomicFile.at(fresh);
        }
    }

    private Outcome replace(Path file, AtomicFile next, Block block) throws IOException {
        byte[] content = changed(read(file), block);
        if (content.length == 0 && kind != BlockKind.HOSTS) {
            // Unlike the hosts file, this one exists only for Weft.
            Files.deleteIfExists(file);
            return Outcome.WRITTEN;
        }
        next.write(content);
        if (Files.exists(file)) {
            if (!SecurityLabel.copy(file, next.draft())) {
                return overwrite(file, content);
            }
            copyRights(file, next.draft());
        } else {
            Files.setPosixFilePermissions(next.draft(), PosixFilePermissions.fromString("rw-r--r--"));
        }
        try {
            next.replace(file);
            return Outcome.WRITTEN;
        } catch (AccessDeniedException e) {
            throw e;
        } catch (FileSystemException e) {
            // The file is a mount point ("device or resource busy") or immutable.
            return overwrite(file, content);
        }
    }

    private static Outcome overwrite(Path file, byte[] content) throws IOException {
        try {
            write(file, content);
            return Outcome.WRITTEN;
        } catch (FileSystemException e) {
            Outcome outcome = outcomeOf(file);
            if (outcome == Outcome.DENIED) {
                throw e;
            }
            return outcome;
        }
    }

    private static void copyRights(Path from, Path to) throws IOException {
        PosixFileAttributes rights = Files.readAttributes(from, PosixFileAttributes.class);
        PosixFileAttributeView view = Files.getFileAttributeView(to, PosixFileAttributeView.class);
        PosixFileAttributes given = view.readAttributes();
        if (!given.group().equals(rights.group())) {
            view.setGroup(rights.group());
        }
        if (!given.owner().equals(rights.owner())) {
            view.setOwner(rights.owner());
        }
        view.setPermissions(rights.permissions());
    }

    private Outcome inPlace(Path file, Block block) throws IOException {
        byte[] content = changed(read(file), block);
        try {
            write(file, content);
            return Outcome.WRITTEN;
        } catch (FileSystemException e) {
            return outcomeOf(file);
        }
    }

    /** Overwrites first and truncates afterwards, so the file is never empty. */
    private static void write(Path file, byte[] content) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            ByteBuffer buffer = ByteBuffer.wrap(content);
            while (buffer.hasRemaining()) {
                channel.write(buffer);
            }
            channel.truncate(content.length);
            Surroundings.current().sync(channel);
        }
    }
}
