package dev.weft.controlplane.feed;

import dev.weft.controlplane.identity.SecretFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** SQLite unpacks its library into a folder, and a killed process leaves it behind. */
public final class SqliteLibrary {
    private static final String FOLDER = "tmp";

    private SqliteLibrary() {}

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
