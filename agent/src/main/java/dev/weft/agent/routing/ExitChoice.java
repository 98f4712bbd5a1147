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
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The exits that this machine uses, kept in its state folder as one id on each line, the preferred one first. */
public final class ExitChoice {
    public static final String FILE = "exit";

    /** Stands for a choice that cannot be read. Nothing gets out then, rather than everything. */
    public static final NodeId UNREADABLE = new NodeId(0, 0);

    public static final int MAX_EXITS = 8;

    private static final int MAX_BYTES = 256;

    private final Path file;
    private volatile List<NodeId> chosen;

    public ExitChoice(Path stateFolder) {
        this.file = stateFolder.resolve(FILE);
        this.chosen = Files.notExists(file) ? List.of() : read(file);
    }

    private static List<NodeId> read(Path file) {
        try (InputStream lines = Files.newInputStream(file)) {
            String text = new String(lines.readNBytes(MAX_BYTES), StandardCharsets.UTF_8);
            return checked(
                    Stream.of(text.strip().split("\\R", -1)).map(NodeId::parse).toList());
        } catch (IOException | IllegalArgumentException e) {
            return List.of(UNREADABLE);
        }
    }

    private static List<NodeId> checked(List<NodeId> exits) {
        if (exits.size() > MAX_EXITS || Set.copyOf(exits).size() < exits.size()) {
            throw new IllegalArgumentException("name at most " + MAX_EXITS + " exits, and each only once");
        }
        return List.copyOf(exits);
    }

    /** Whether traffic for the internet is confined to an exit. */
    public boolean isMade() {
        return !chosen.isEmpty();
    }

    public List<NodeId> get() {
        return chosen;
    }

    /** The chosen members or, for those that have been replaced, their successors. */
    public List<NodeId> in(View view) {
        return chosen.stream().map(view::inPlaceOf).distinct().toList();
    }

    /** @throws IllegalArgumentException if there are too many, or one is there twice */
    public synchronized void set(List<NodeId> wanted) {
        List<NodeId> exits = checked(wanted);
        if (!exits.isEmpty()) {
            String text = exits.stream().map(exit -> exit + "\n").collect(Collectors.joining());
            SecretFiles.write(file, text.getBytes(StandardCharsets.UTF_8));
        } else {
            try {
                Files.deleteIfExists(file);
            } catch (IOException e) {
                throw new MachineException("cannot delete " + file + ": " + e.getMessage(), e);
            }
        }
        chosen = exits;
    }
}
