package dev.weft.bench;

import dev.weft.lab.process.Launcher;
import java.nio.file.Files;
import java.nio.file.Path;

/** The versions that {@code ./run} builds from the repository's history. */
public enum EarlierVersion {
    V0_2("0.2"),
    V0_5("0.5");

    private final String number;

    EarlierVersion(String number) {
        this.number = number;
    }

    public Launcher launcher() {
        return new Launcher(
                Path.of("target/version-" + number, "agent/src/main/dist/weft").toAbsolutePath());
    }

    /** False in a shallow clone. */
    public boolean isBuilt() {
        return Files.isExecutable(launcher().program());
    }
}
