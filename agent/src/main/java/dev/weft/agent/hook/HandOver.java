package dev.weft.agent.hook;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * A non-root agent cannot start a program as another user. Instead it leaves a file with the program's path, the text
 * and the input for the unit {@code weft-event@NAME}, which removes the file when the program exits.
 *
 * @param file beside the agent's socket
 */
record HandOver(Path program, Path file) implements Starter {
    @Override
    public boolean isFree() {
        return Files.notExists(file);
    }

    @Override
    public void start(EventMessage message) throws IOException {
        Path whole = file.resolveSibling(file.getFileName() + ".new");
        Files.writeString(whole, program + "\n" + message.text() + "\n" + message.json());
        Files.move(whole, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }
}
