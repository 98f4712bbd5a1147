package dev.weft.lab;

import dev.weft.lab.process.Deadline;
import dev.weft.lab.process.LabException;
import dev.weft.lab.process.LabFolder;
import dev.weft.lab.process.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Logs the actions taken on a lab in the nodes' log format, so the lab's page can show them next to their effects. */
public final class LabActionLog {
    public static final String EVENT = "deed";

    private LabActionLog() {}

    public static Path file(LabFolder folder) {
        return folder.path().resolve("deeds.log");
    }

    /** Logs an action just before it is performed. */
    static void add(LabFolder folder, String sentence) {
        Path file = file(folder);
        PrivateFiles.makeFile(file);
        try {
            Files.writeString(
                    file,
                    "ts=%s event=%s text=\"%s\"%n".formatted(Deadline.now(), EVENT, sentence),
                    StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new LabException("cannot write " + file + ": " + e.getMessage(), e);
        }
    }
}
