package dev.weft.lab;

import dev.weft.lab.process.LabFolder;
import java.nio.file.Path;

/** Gives test labs unique names, so that several checkouts can be tested concurrently. */
final class TestLabs {
    /** The launcher of version 0.2, which {@code ./run test} builds. */
    static final Path VERSION_02 = launcher("0.2");

    /** The same for version 0.3. */
    static final Path VERSION_03 = launcher("0.3");

    private TestLabs() {}

    private static Path launcher(String version) {
        return Path.of("../target/version-" + version, "agent/src/main/dist/weft")
                .toAbsolutePath()
                .normalize();
    }

    static LabFolder folder(String name) {
        return LabFolder.of("t" + ProcessHandle.current().pid() + "-" + name);
    }
}
