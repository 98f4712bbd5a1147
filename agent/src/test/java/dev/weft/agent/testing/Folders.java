package dev.weft.agent.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.stream.Stream;

/** Backs up and restores folders. */
public final class Folders {
    private Folders() {}

    /** Deletes a file or a whole folder, if it exists. */
    public static void delete(Path target) {
        try (Stream<Path> former = Files.exists(target) ? Files.walk(target) : Stream.empty()) {
            for (Path file : former.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Replaces the target with a copy of the source. */
    public static void replace(Path source, Path target) {
        delete(target);
        try (Stream<Path> files = Files.walk(source)) {
            for (Path file : files.toList()) {
                Files.copy(file, target.resolve(source.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
