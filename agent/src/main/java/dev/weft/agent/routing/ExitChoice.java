package dev.weft.agent.routing;

import dev.weft.agent.os.MachineException;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.SecretFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The exit that this machine uses, kept in its state folder as one line: the member's id. */
public final class ExitChoice {
    public static final String FILE = "exit";

    /** Stands for a choice that cannot be read. Nothing gets out then, rather than everything. */
    public static final NodeId UNREADABLE = new NodeId(0, 0);

    private static final int MAX_BYTES = 256;

    private final Path file;
    private volatile @Nullable NodeId chosen;

    public ExitChoice(Path stateFolder) {
        this.file = stateFolder.resolve(FILE);
        this.chosen = Files.notExists(file) ? null : read(file);
    }

    private static NodeId read(Path file) {
        try (InputStream line = Files.newInputStream(file)) {
            return NodeId.parse(new String(line.readNBytes(MAX_BYTES), StandardCharsets.UTF_8).strip());
        } catch (IOException | IllegalArgumentException e) {
            return UNREADABLE;
        }
    }

    public @Nullable NodeId get() {
        return chosen;
    }

    /** The chosen member or, if it has been replaced, its successor. */
    public @Nullable NodeId in(View view) {
        NodeId exit = chosen;
        return exit == null ? null : view.inPlaceOf(exit);
    }

    /** @param exit null for none */
    public synchronized void set(@Nullable NodeId exit) {
        if (exit != null) {
            SecretFiles.write(file, (exit + "\n").getBytes(StandardCharsets.UTF_8));
        } else {
            try {
                Files.deleteIfExists(file);
            } catch (IOException e) {
                throw new MachineException("cannot delete " + file + ": " + e.getMessage(), e);
            }
        }
        chosen = exit;
    }
}
