package dev.weft.lab.process;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;

/** Incrementally reads a log that another process appends to. */
public final class GrowingLog {
    /** The limit per read; the rest is left for the next read. */
    static final int MAX_BYTES = 8 * 1024 * 1024;

    private final Path path;
    private long read;

    public GrowingLog(Path path) {
        this.path = path;
    }

    /** The complete lines added since the last call; empty while the file does not exist. */
    public List<String> newLines() {
        try (SeekableByteChannel channel = Files.newByteChannel(path)) {
            ByteBuffer newLines = ByteBuffer.allocate((int) Math.min(MAX_BYTES, channel.size() - read));
            channel.position(read);
            while (newLines.hasRemaining() && channel.read(newLines) >= 0) {
                // Read until the buffer is full.
            }
            int end = newLines.position();
            while (end > 0 && newLines.get(end - 1) != '\n') {
                end--;
            }
            read += end;
            return new String(newLines.array(), 0, end, StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        } catch (NoSuchFileException e) {
            return List.of();
        } catch (IOException e) {
            throw new LabException("cannot read " + path + ": " + e.getMessage(), e);
        }
    }
}
