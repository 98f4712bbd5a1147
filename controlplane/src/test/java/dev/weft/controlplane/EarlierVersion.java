package dev.weft.controlplane;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The programs of the versions in {@code tools/earlier-versions}, which {@code tools/versions.sh} builds. Each is a
 * {@link Prerequisite}. A test that asks for another than the previous one is thereby a {@link LongForm}.
 */
public final class EarlierVersion {
    private static final List<String> NAMES = read();

    /** The name of the latest of them. */
    public static final String PREVIOUS = NAMES.get(NAMES.size() - 1);

    private EarlierVersion() {}

    private static List<String> read() {
        try {
            return Files.readAllLines(Path.of("../tools/earlier-versions")).stream()
                    .map(line -> line.substring(0, line.indexOf(' ')))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The names from this one to the previous version. */
    public static List<String> since(String version) {
        return NAMES.subList(NAMES.indexOf(version), NAMES.size());
    }

    /** The launcher {@code weft} of the previous version. */
    public static Path previous() {
        return weft(PREVIOUS);
    }

    /** The launcher {@code weft} of a version such as "0.3". */
    public static Path weft(String version) {
        assumeTrue(
                version.equals(PREVIOUS) || Boolean.getBoolean("lab.long"),
                "version " + version + " is a part of './run check'");
        Path launcher = Path.of("../target/version-" + version, "agent/src/main/dist/weft");
        Prerequisite.require(Files.isExecutable(launcher), "version " + version + " from the clone's history");
        return launcher.toAbsolutePath().normalize();
    }

    /** The launcher {@code weft-chat}. */
    public static Path chat(String version) {
        return weft(version).resolveSibling("weft-chat");
    }
}
