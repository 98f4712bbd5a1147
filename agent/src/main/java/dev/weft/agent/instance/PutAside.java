package dev.weft.agent.instance;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * Renames a folder that is in the way. The new name is not a valid network name and is hidden from listings. Nothing is
 * deleted, because the folder holds keys.
 */
public final class PutAside {
    private static final int MAX_FOLDERS = 1_000;

    private PutAside() {}

    /** Returns the new path: {@code .NAME.old}, or {@code .NAME.old-2} and so on. */
    public static Path move(Path folder) throws IOException {
        String name = "." + folder.getFileName() + ".old";
        Path target = folder.resolveSibling(name);
        for (int number = 2; Files.exists(target); number++) {
            if (number > MAX_FOLDERS) {
                throw new IOException("there are " + MAX_FOLDERS + " old folders beside " + folder);
            }
            target = folder.resolveSibling(name + "-" + number);
        }
        return Files.move(folder, target, StandardCopyOption.ATOMIC_MOVE);
    }
}
