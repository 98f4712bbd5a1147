package dev.weft.lab;

import dev.weft.lab.process.LabFolder;
import java.nio.file.Files;

/** Removes a lab, unless another command is changing it. */
public final class LabDown {
    private LabDown() {}

    /** Returns whether there was anything to remove. */
    public static boolean run(LabFolder folder) {
        Removal removal = new Removal(folder);
        if (!Files.isDirectory(folder.path())) {
            boolean found = !removal.processes().isEmpty();
            removal.run();
            return found;
        }
        try (LabLock lock = LabLock.take(folder)) {
            lock.hold(removal::run);
        }
        return true;
    }
}
