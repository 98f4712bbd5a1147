package dev.weft.lab;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** A backup of a node's state folder. The agent must be stopped during backup and restore. */
public record StateCopy(Path folder, Path copy) {
    public void make() {
        copyContent(folder, copy);
    }

    public void restore() {
        clear();
        copyContent(copy, folder);
    }

    /** The folder itself stays: the node has it mounted. */
    public void clear() {
        for (Path file : below(folder).sorted(Comparator.reverseOrder()).toList()) {
            try {
                Files.delete(file);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private static void copyContent(Path from, Path to) {
        for (Path file : below(from).sorted().toList()) {
            try {
                Path target = to.resolve(from.relativize(file));
                Files.createDirectories(to);
                // Keep the mode: the agent rejects keys that other users can read.
                Files.copy(file, target, StandardCopyOption.COPY_ATTRIBUTES);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private static Stream<Path> below(Path folder) {
        try (Stream<Path> files = Files.walk(folder)) {
            List<Path> all = files.filter(file -> !file.equals(folder)).toList();
            return all.stream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
