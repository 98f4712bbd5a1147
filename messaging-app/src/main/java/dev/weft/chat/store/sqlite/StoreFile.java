package dev.weft.chat.store.sqlite;

import dev.weft.controlplane.feed.StoreException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/** Ensures that only its owner can read the store's file. */
final class StoreFile {
    private static final Set<PosixFilePermission> MODE = PosixFilePermissions.fromString("rw-------");

    private StoreFile() {}

    /** Creates the file if it is missing, and rejects one that others may have read. */
    static void prepare(Path file) {
        try {
            if (Files.notExists(file)) {
                Path unused = Files.createFile(file, PosixFilePermissions.asFileAttribute(MODE));
            }
            Set<PosixFilePermission> mode = Files.getPosixFilePermissions(file);
            if (!MODE.containsAll(mode)) {
                throw new StoreException(file + " has mode " + PosixFilePermissions.toString(mode)
                        + ", so others may read it. If nobody has, run: chmod 600 " + file);
            }
        } catch (IOException e) {
            throw new StoreException("cannot make " + file + ": " + e, e);
        }
    }
}
