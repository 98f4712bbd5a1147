package dev.weft.lab;

import dev.weft.lab.process.LabFolder;
import java.nio.file.Path;

/** Gives test labs unique names, so that several checkouts can be tested concurrently. */
final class TestLabs {
    /** The launcher of version 0.2, which {@code ./run test} builds. */
    static final Path VERSION_02 = Path.of("../target/version-0.2/agent/src/main/dist/weft")
            .toAbsolutePath()
            .normalize();

    private TestLabs() {}

    static LabFolder folder(String name) {
        return LabFolder.of("t" + ProcessHandle.current().pid() + "-" + name);
    }
}
