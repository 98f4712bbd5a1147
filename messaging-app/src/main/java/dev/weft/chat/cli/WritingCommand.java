package dev.weft.chat.cli;

import dev.weft.chat.cli.command.ChatCommand;
import dev.weft.chat.cli.text.TextInput;
import dev.weft.chat.cli.text.WritingOptions;
import dev.weft.chat.terminal.DaemonClient;
import dev.weft.chat.terminal.DaemonException;
import dev.weft.program.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.ParameterException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Base class of the commands that write a message. */
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
abstract class WritingCommand extends ChatCommand {
    @Mixin
    private WritingOptions writing;

    /** Adds the text to a request, sends it to the daemon, and prints the response. */
    final void write(String path, ObjectNode request, List<String> words) throws Exception {
        if (words.isEmpty() && writing.files().isEmpty()) {
            throw new ParameterException(spec().commandLine(), "give a text or a --file");
        }
        List<String> parts = new ArrayList<>();
        if (!words.isEmpty()) {
            parts.add(TextInput.of(words, writing.encoding(), parent().input()));
        }
        for (Path file : writing.files()) {
            parts.add(upload(file));
        }
        String text = String.join("\n", parts);
        post(path, writing.complete(request, text));
    }

    /**
     * Posts the request to the daemon and prints the resulting message, or several if the text was too long for one.
     */
    final void post(String path, ObjectNode request) throws DaemonException {
        JsonNode item = daemon().post(path, request);
        if (writing.isJson()) {
            out().println(Json.pretty(item));
        } else if (item.path("parts").isEmpty()) {
            out().println(item.path("id").asString());
        } else {
            item.path("parts").forEach(part -> out().println(part.asString()));
        }
    }

    /** The daemon stores a copy, so later changes to the file do not matter. */
    private String upload(Path file) throws IOException, DaemonException {
        if (file.equals(Path.of("-"))) {
            return daemon().upload("output.txt", parent().input());
        }
        try (InputStream content = DaemonClient.read(file)) {
            return daemon().upload(String.valueOf(file.getFileName()), content);
        }
    }
}
