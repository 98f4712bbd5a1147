package dev.weft.chat.terminal;

import dev.weft.chat.text.FileLink;
import dev.weft.program.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;

/** Saves a message's files outside the chat, waiting for any that are still downloading. */
public final class FileSaver {
    private static final long POLL_MILLIS = 500;
    private static final int MAX_SAME_NAMES = 1_000;

    private final DaemonClient daemon;
    private final Consumer<String> progress;

    /** @param progress receives progress messages for the user */
    public FileSaver(DaemonClient daemon, Consumer<String> progress) {
        this.daemon = daemon;
        this.progress = progress;
    }

    /** Saves the files in a folder, numbering any whose name is already taken. */
    public List<Path> save(String message, Path folder) throws DaemonException, IOException, InterruptedException {
        List<Path> saved = new ArrayList<>();
        int count = files(message).size();
        if (count == 0) {
            throw new DaemonException(404, "this message has no files");
        }
        for (int place = 0; place < count; place++) {
            JsonNode file = await(message, place);
            Path path = free(folder, FileLink.nameOf(file.path("name").asString()));
            daemon.download(file.path("hash").asString(), path);
            saved.add(path);
        }
        return saved;
    }

    private JsonNode files(String message) throws DaemonException {
        return daemon.explain(message).at("/item/files");
    }

    private JsonNode await(String message, int place) throws DaemonException, InterruptedException {
        boolean isWanted = false;
        String reported = "";
        while (true) {
            JsonNode file = files(message).path(place);
            String state = file.path("state").asString();
            if (state.equals("here")) {
                return file;
            }
            if (!isWanted) {
                daemon.post("/v1/files/" + file.path("hash").asString(), Json.object());
                isWanted = true;
            } else if (state.equals("failed")) {
                throw new DaemonException(409, file.path("problem").asString());
            }
            String words = words(file);
            if (!words.equals(reported)) {
                progress.accept(words);
                reported = words;
            }
            Thread.sleep(POLL_MILLIS);
        }
    }

    private static String words(JsonNode file) {
        String of = FileLink.size(file.path("size").asLong());
        return file.path("name").asString()
                + (file.path("state").asString().equals("coming")
                        ? ": " + FileLink.size(file.path("here").asLong()) + " of " + of
                        : ": waiting for somebody who has it");
    }

    private static Path free(Path folder, String name) throws IOException {
        int dot = name.lastIndexOf('.');
        String stem = dot > 0 ? name.substring(0, dot) : name;
        for (int number = 1; number < MAX_SAME_NAMES; number++) {
            Path path = folder.resolve(number == 1 ? name : stem + "-" + number + name.substring(stem.length()));
            if (Files.notExists(path)) {
                return path;
            }
        }
        throw new IOException(folder + " has too many files called " + name);
    }
}
