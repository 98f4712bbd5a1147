package dev.weft.lab;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A user of a node's terminal chat; {@code script} provides the terminal. */
final class ChatTerminal implements AutoCloseable {
    private final Process process;
    private final Path typescript;

    private ChatTerminal(Process process, Path typescript) {
        this.process = process;
        this.typescript = typescript;
    }

    static ChatTerminal open(Lab lab, int node, Path folder) throws IOException {
        Path typescript = folder.resolve("typescript");
        ProcessBuilder builder = new ProcessBuilder(lab.inNode(
                        node,
                        List.of(
                                "script",
                                "--quiet",
                                "--flush",
                                "--command",
                                "stty rows 30 cols 120; weft-chat",
                                typescript.toString())))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD);
        builder.environment().putAll(lab.environment());
        builder.environment().putAll(Map.of("TERM", "xterm-256color", "LC_ALL", "C.UTF-8", "SHELL", "/bin/sh"));
        return new ChatTerminal(builder.start(), typescript);
    }

    void type(String text) throws IOException {
        OutputStream keys = process.getOutputStream();
        keys.write(text.getBytes(StandardCharsets.UTF_8));
        keys.flush();
    }

    /** Whether the text was ever drawn. */
    boolean hasShown(String text) {
        try {
            return Files.exists(typescript)
                    && new String(Files.readAllBytes(typescript), StandardCharsets.UTF_8).contains(text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroy);
        process.destroy();
    }
}
