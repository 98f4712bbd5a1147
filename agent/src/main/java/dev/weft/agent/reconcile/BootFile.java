package dev.weft.agent.reconcile;

import dev.weft.controlplane.identity.KeyFileException;
import dev.weft.controlplane.identity.SecretFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Keeps the table for the next boot in the state folder, from where the unit {@code weft-guard@} loads it. */
final class BootFile {
    static final String FILE = "boot.nft";

    private final Path file;
    private @Nullable String saved;
    private String failure = "";

    BootFile(Path stateFolder) {
        file = stateFolder.resolve(FILE);
    }

    /** @param table empty to delete the file */
    void save(String table) {
        if (table.equals(saved)) {
            return;
        }
        try {
            byte[] bytes = table.getBytes(StandardCharsets.UTF_8);
            if (table.isEmpty()) {
                Files.deleteIfExists(file);
            } else if (!Files.isReadable(file) || !Arrays.equals(Files.readAllBytes(file), bytes)) {
                SecretFiles.write(file, bytes);
            }
            saved = table;
            failure = "";
        } catch (IOException | KeyFileException e) {
            saved = null;
            failure = "the next boot will not be guarded as it should, because " + file + " cannot be updated: "
                    + e.getMessage();
        }
    }

    /** Why the file is not as it was last to be saved; empty if it is. */
    String failure() {
        return failure;
    }
}
