package dev.weft.agent.hook;

import dev.weft.controlplane.identity.AtomicFile;
import dev.weft.controlplane.surroundings.Surroundings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A non-root agent cannot start a program as another user. Instead it leaves a file with the program's path, the text
 * and the input for the unit {@code weft-event@NAME}, which removes the file when the program has succeeded, and
 * renames it when it has failed.
 *
 * @param file beside the agent's socket
 */
record HandOver(Path program, Path file) implements Starter {
    /** Longer than the unit's time limit for a run. */
    static final long MAX_WAIT_MILLIS = 120_000;

    private static final long RECHECK_MILLIS = 250;

    @Override
    public void start(EventMessage message) throws IOException {
        Path failed = file.resolveSibling(file.getFileName() + ".failed");
        awaitUnit();
        Files.deleteIfExists(failed);
        AtomicFile.writePrivate(
                file, (program + "\n" + message.text() + "\n" + message.json()).getBytes(StandardCharsets.UTF_8));
        awaitUnit();
        if (Files.deleteIfExists(failed)) {
            throw new IOException(program + " has failed; journalctl -u 'weft-event@*' says why");
        }
    }

    private void awaitUnit() throws IOException {
        for (long waited = 0; Files.exists(file); waited += RECHECK_MILLIS) {
            if (waited >= MAX_WAIT_MILLIS) {
                throw new IOException("nobody runs the program that onEvent names; try 'weft restart'");
            } else if (!Surroundings.current().pause(RECHECK_MILLIS)) {
                throw new IOException("the agent is ending");
            }
        }
    }
}
