package dev.weft.chat.cli;

import dev.weft.chat.cli.text.TextArguments;
import dev.weft.chat.terminal.DaemonClient;
import dev.weft.program.json.Json;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Sends a message to everyone or to a room. */
@Command(
        name = "send",
        preprocessor = TextArguments.class,
        description = "Send a message to Everyone or to a room, or edit or delete one.",
        footer = {
            "",
            "When this command returns, the message is stored here and on its way. Prints its id, which 'explain' takes,",
            "or several ids when the text is too long for one message. Whatever is not an option is text; -- ends the",
            "options.",
            "",
            "Examples:",
            "  weft-chat send \"lunch?\"",
            "  uptime | weft-chat send -",
            "  weft-chat send --room ops \"the new switch is in\"",
            "  weft-chat send --file /var/log/backup.log \"last night's backup\"",
        })
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
final class SendCommand extends WritingCommand {
    @Parameters(arity = "0..*", paramLabel = "TEXT", description = "The text; - for standard input.")
    private List<String> words = List.of();

    @Option(names = "--room", paramLabel = "NAME", description = "Only to the members of this room.")
    private @Nullable String room;

    @Option(
            names = "--edit",
            paramLabel = "MESSAGE",
            description = "Edit one of your messages; TEXT replaces its text.")
    private @Nullable String edited;

    @Option(
            names = {"--delete", "--take-back"},
            paramLabel = "MESSAGE",
            description = "Delete one of your messages.")
    private @Nullable String deleted;

    @Option(names = "--react", paramLabel = "MESSAGE", description = "Add or withdraw a reaction; TEXT is the emoji.")
    private @Nullable String reactedTo;

    @Override
    protected void run() throws Exception {
        if (Stream.of(deleted, edited, reactedTo).filter(Objects::nonNull).count() > 1) {
            throw new ParameterException(spec().commandLine(), "use only one of --edit, --delete and --react");
        }
        if (deleted != null) {
            post(DaemonClient.messagePath(deleted, "delete"), Json.object());
            warnIfKept(deleted);
        } else if (reactedTo != null) {
            post(DaemonClient.messagePath(reactedTo, "react"), Json.object().put("emoji", String.join(" ", words)));
        } else if (edited != null) {
            write(DaemonClient.messagePath(edited, "edit"), Json.object(), words);
        } else if (room == null) {
            write("/v1/messages", Json.object(), words);
        } else {
            write("/v1/direct", Json.object().put("to", "#" + room.replaceFirst("^#", "")), words);
        }
    }
}
