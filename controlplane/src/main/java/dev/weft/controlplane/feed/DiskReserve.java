package dev.weft.controlplane.feed;

import dev.weft.controlplane.surroundings.Surroundings;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/**
 * Reserves disk space in a file that shrinks when a write fails, so that a member whose disk is full remains a member.
 * It gives up a small piece at a time, because whatever filled the disk takes the rest of each. The file holds
 * pseudorandom bytes, because a compressing file system would reserve almost no space for zeros. Used by one thread.
 */
public final class DiskReserve {
    /** Enough for hundreds of entries. */
    public static final int BYTES = 3 * 1024 * 1024;

    /**
     * The space that must remain free after creating the reserve, so that the reserve itself does not fill the disk.
     */
    static final int LEFT_BESIDE_BYTES = BYTES;

    /** Enough for a few small transactions. */
    static final int PIECE_BYTES = 32 * 1024;

    private static final String SUFFIX = ".reserve";

    private static final int SAMPLE_BYTES = 4_096;

    private final Path file;
    private boolean held;
    /** Whether the file is a legacy reserve of zeros, which reserves almost nothing on some disks. */
    private boolean zeroFilled;

    /** @param store the file that the space is reserved for; the reserve is created next to it */
    public DiskReserve(Path store) {
        this.file = store.resolveSibling(store.getFileName() + SUFFIX);
        this.held = file.toFile().length() >= BYTES;
        this.zeroFilled = held && isZeroFilled(file);
    }

    private static boolean isZeroFilled(Path file) {
        try (InputStream stream = Files.newInputStream(file)) {
            for (byte one : stream.readNBytes(SAMPLE_BYTES)) {
                if (one != 0) {
                    return false;
                }
            }
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Whether the reserve is whole. */
    boolean isHeld() {
        return held;
    }

    /** The number of bytes that this process can still write to the disk; 0 if unknown. */
    long usableBytes() {
        Path folder = file.toAbsolutePath().getParent();
        // Avoids Files.getFileStore, which reads /proc/mounts; a sandbox hides that file.
        return folder == null ? 0 : folder.toFile().getUsableSpace();
    }

    /** Creates the reserve if there is enough space; otherwise does nothing. */
    void keep() {
        if ((held && !zeroFilled) || usableBytes() < BYTES + LEFT_BESIDE_BYTES) {
            return;
        }
        zeroFilled = false;
        delete();
        try (FileChannel channel = FileChannel.open(
                file,
                Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")))) {
            ByteBuffer filling = filling(file.toAbsolutePath().hashCode());
            while (filling.hasRemaining()) {
                channel.write(filling);
            }
            // A file system may not allocate the space until it writes the data.
            Surroundings.current().sync(channel);
            held = true;
        } catch (IOException e) {
            delete();
        }
    }

    /** Generates different contents for each file with xorshift, so that reserves cannot be deduplicated either. */
    private static ByteBuffer filling(int seed) {
        ByteBuffer filling = ByteBuffer.allocate(BYTES);
        long state = 0x9E3779B97F4A7C15L ^ seed;
        while (filling.hasRemaining()) {
            state ^= state << 13;
            state ^= state >>> 7;
            state ^= state << 17;
            filling.putLong(state);
        }
        return filling.flip();
    }

    /** Frees one piece, and returns whether there was any. */
    boolean release() {
        long bytes = file.toFile().length();
        if (bytes <= PIECE_BYTES) {
            return delete();
        }
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.truncate(bytes - PIECE_BYTES);
            held = false;
            return true;
        } catch (IOException e) {
            // A file system that copies on write may need room to shorten a file.
            return delete();
        }
    }

    private boolean delete() {
        try {
            boolean existed = Files.deleteIfExists(file);
            held = false;
            return existed;
        } catch (IOException e) {
            return false;
        }
    }
}
