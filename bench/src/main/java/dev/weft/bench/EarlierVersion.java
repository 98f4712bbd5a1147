package dev.weft.bench;

import dev.weft.lab.process.Launcher;
import java.nio.file.Files;
import java.nio.file.Path;

/** Version 0.2, which {@code ./run} builds from the repository's history. */
public final class EarlierVersion {
    public static final Launcher LAUNCHER =
            new Launcher(Path.of("target/version-0.2/agent/src/main/dist/weft").toAbsolutePath());

    private EarlierVersion() {}

    /** False in a shallow clone. */
    public static boolean isBuilt() {
        return Files.isExecutable(LAUNCHER.program());
    }
}
