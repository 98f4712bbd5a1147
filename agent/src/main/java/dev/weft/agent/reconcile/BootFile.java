package dev.weft.agent.reconcile;

import dev.weft.agent.reconcile.desired.BootAddresses;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.KeyFileException;
import dev.weft.controlplane.identity.SecretFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Keeps a table for the next boot in the state folder, from where the unit {@code weft-guard@} loads it. */
final class BootFile {
    static final String FILE = "boot.nft";

    private final Path file;
    private @Nullable String saved;
    private String failure = "";

    BootFile(Path file) {
        this.file = file;
    }

    /** The {@link BootAddresses} in the file; none if it is missing or damaged, since it was not loaded then. */
    Set<IpPrefix> addresses() {
        try {
            return BootAddresses.parse(Files.readString(file));
        } catch (IOException | IllegalArgumentException e) {
            return Set.of();
        }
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
