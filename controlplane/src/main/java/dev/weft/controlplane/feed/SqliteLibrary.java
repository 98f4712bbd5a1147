package dev.weft.controlplane.feed;

import dev.weft.controlplane.identity.SecretFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.sqlite.SQLiteJDBCLoader;

/** SQLite's native library. It is unpacked into a folder, and a killed process leaves it behind. */
public final class SqliteLibrary {
    private static final String FOLDER = "tmp";

    private SqliteLibrary() {}

    /**
     * Loads the library before a store is opened. The driver would report a failure once as an error of the store, and
     * from then on as an {@link UnsatisfiedLinkError}.
     */
    public static void loadFor(Path store) {
        try {
            SQLiteJDBCLoader.initialize();
        } catch (Exception | LinkageError e) {
            throw new UnreadableException(
                    "cannot open " + store + ", because SQLite's native library does not load on "
                            + System.getProperty("os.name") + " (" + e.getMessage() + "). Nothing was read or"
                            + " changed. The jar of sqlite-jdbc must hold a library for this system, and "
                            + System.getProperty("org.sqlite.tmpdir", System.getProperty("java.io.tmpdir"))
                            + " must have room for it and allow programs to run.",
                    e);
        }
    }

    /** Makes SQLite unpack its library inside the locked state folder, where leftovers can be found and removed. */
    public static void unpackBelow(Path stateFolder) throws IOException {
        Path temporary = stateFolder.resolve(FOLDER);
        SecretFiles.makeFolder(temporary);
        try (Stream<Path> leftovers = Files.list(temporary)) {
            for (Path leftover : leftovers.toList()) {
                Files.deleteIfExists(leftover);
            }
        }
        if (System.getProperty("org.sqlite.tmpdir") == null) {
            System.setProperty("org.sqlite.tmpdir", temporary.toString());
        }
    }
}
