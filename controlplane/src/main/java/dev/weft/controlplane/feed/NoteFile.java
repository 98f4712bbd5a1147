package dev.weft.controlplane.feed;

import dev.weft.controlplane.identity.KeyFileException;
import dev.weft.controlplane.identity.SecretFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One line beside a ledger, which its keeper can do without. So a damaged file or a full disk stops nothing. */
public final class NoteFile {
    private static final int MAX_BYTES = 8_192;
    private static final Logger LOG = LoggerFactory.getLogger(NoteFile.class);

    private final Path file;
    private final String header;
    private String line = "";

    public NoteFile(Path folder, String name) {
        file = folder.resolve(name);
        header = "weft " + name + " 1\n";
    }

    /** Hands the line, if there is one, to a reader that may refuse it with an {@link IllegalArgumentException}. */
    public void read(Consumer<String> reader) {
        try {
            if (Files.exists(file)) {
                line = new String(SecretFiles.read(file, MAX_BYTES), StandardCharsets.UTF_8);
                if (!line.startsWith(header) || !line.endsWith("\n")) {
                    throw new IllegalArgumentException("it is damaged");
                }
                line = line.substring(header.length()).strip();
                reader.accept(line);
            }
        } catch (KeyFileException | IllegalArgumentException e) {
            warn(e);
        }
    }

    /** Tries once to store a line that has changed. An empty one removes the file. */
    public void write(String next) {
        if (next.equals(line)) {
            return;
        }
        line = next;
        try {
            if (next.isEmpty()) {
                Files.deleteIfExists(file);
            } else {
                SecretFiles.write(file, (header + next + "\n").getBytes(StandardCharsets.UTF_8));
            }
        } catch (KeyFileException | IOException e) {
            warn(e);
        }
    }

    private void warn(Exception e) {
        LOG.atWarn()
                .addKeyValue("file", file)
                .addKeyValue("reason", e.getMessage())
                .log("note.lost");
    }
}
