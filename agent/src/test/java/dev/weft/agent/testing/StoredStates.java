package dev.weft.agent.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;

/** Real folders that the released versions wrote. */
public final class StoredStates {
    private static final Path RESOURCES = Path.of("../agent/src/test/resources/dev/weft/agent");
    private static final String PREFIX = "state-";

    private StoredStates() {}

    /** All that a version such as "0.3" left. */
    public static Path folder(String version) {
        return RESOURCES.resolve(PREFIX + version);
    }

    /** The versions whose own answers about their folders are stored too. */
    public static List<String> withAnswers() throws IOException {
        return having("answers.json");
    }

    /** The versions that left such a file. */
    public static List<String> having(String file) throws IOException {
        try (Stream<Path> folders = Files.list(RESOURCES)) {
            return folders.filter(folder -> Files.exists(folder.resolve(file)))
                    .map(folder -> RESOURCES.relativize(folder).toString().substring(PREFIX.length()))
                    .sorted()
                    .toList();
        }
    }

    /** Copies one of a version's folders and restores its original permissions. */
    public static void copy(String version, String name, Path target) throws IOException {
        Path source = folder(version).resolve(name);
        try (Stream<Path> files = Files.walk(source)) {
            for (Path file : files.toList()) {
                Path copy = target.resolve(source.relativize(file).toString());
                boolean isFolder = Files.isDirectory(file);
                if (!isFolder) {
                    Files.copy(file, copy);
                } else if (!Files.isDirectory(copy)) {
                    Files.createDirectory(copy);
                }
                Files.setPosixFilePermissions(
                        copy, PosixFilePermissions.fromString(isFolder ? "rwx------" : "rw-------"));
            }
        }
    }
}
