package dev.weft.controlplane.feed;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;

/** SQLite file handling shared by all stores. */
public final class StoreFile {
    private StoreFile() {}

    public static void close(Connection connection, Path file) {
        try {
            connection.close();
        } catch (SQLException e) {
            throw new StoreException("cannot close " + file + ": " + e.getMessage(), e);
        }
    }
}
