package dev.weft.controlplane;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The last version in {@code tools/earlier-versions}, which {@code tools/versions.sh} builds. */
public final class EarlierVersion {
    /** Its number, such as "0.8". */
    public static final String PREVIOUS = read();

    private EarlierVersion() {}

    private static String read() {
        try {
            List<String> lines = Files.readAllLines(Path.of("../tools/earlier-versions"));
            return lines.get(lines.size() - 1).split(" ", 2)[0];
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Its launcher {@code weft}, which is a {@link Prerequisite}. */
    public static Path previous() {
        Path launcher = Path.of("../target/version-" + PREVIOUS, "agent/src/main/dist/weft");
        Prerequisite.require(Files.isExecutable(launcher), "version " + PREVIOUS + " from the clone's history");
        return launcher.toAbsolutePath().normalize();
    }
}
