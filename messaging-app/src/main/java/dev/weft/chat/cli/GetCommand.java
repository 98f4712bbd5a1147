package dev.weft.chat.cli;

import dev.weft.chat.cli.command.ChatCommand;
import dev.weft.chat.terminal.FileSaver;
import dev.weft.chat.text.SafeText;
import dev.weft.program.json.Json;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Saves the files of a message. */
@Command(
        name = "get",
        description = "Save a message's files, downloading them first if needed.",
        footer = {
            "",
            "Prints where they are. Nothing is overwritten.",
            "",
            "Examples:",
            "  weft-chat get 0123456789abcdef0123456789abcdef --into /tmp",
        })
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
final class GetCommand extends ChatCommand {
    @Parameters(index = "0", paramLabel = "MESSAGE", description = "The id of a message.")
    private String id;

    @Option(
            names = "--into",
            paramLabel = "FOLDER",
            defaultValue = ".",
            description = "Where to save them (default: the current folder).")
    private Path folder;

    @Option(names = "--json", description = "Print the paths as a JSON array.")
    private boolean json;

    @Override
    protected void run() throws Exception {
        FileSaver saver = new FileSaver(daemon(), words -> err().println(SafeText.line(words)));
        List<Path> saved = saver.save(id, folder);
        if (json) {
            out().println(Json.text(saved.stream().map(Path::toString).toList()));
        } else {
            saved.forEach(out()::println);
        }
    }
}
