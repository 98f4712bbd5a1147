package dev.weft.chat;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Tests that begin with two connected daemons. */
public abstract class TwoDaemons {
    @TempDir
    protected Path folder;

    protected FakeMesh mesh;
    protected TestDaemon alpha;
    protected TestDaemon beta;

    @BeforeEach
    protected final void startDaemons() {
        mesh = new FakeMesh(folder);
        alpha = TestDaemon.on(mesh.join("alpha"), folder);
        beta = TestDaemon.on(mesh.join("beta"), folder);
        alpha.awaitConnection(beta);
    }

    @AfterEach
    protected final void stopDaemons() {
        alpha.close();
        beta.close();
        mesh.close();
    }
}
