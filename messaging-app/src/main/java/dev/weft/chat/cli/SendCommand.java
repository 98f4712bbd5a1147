package dev.weft.chat.cli;

import dev.weft.chat.cli.text.TextArguments;
import dev.weft.chat.terminal.DaemonClient;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Sends a message to everyone or to a room. */
@Command(
        name = "send",
        preprocessor = TextArguments.class,
        description = "Write a message to everybody, or to a room.",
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

    @Option(names = "--edit", paramLabel = "MESSAGE", description = "Replace the text of one of your messages.")
    private @Nullable String edited;

    @Option(
            names = "--take-back",
            paramLabel = "MESSAGE",
            description = "Take back one of your messages; it can still be looked up.")
    private @Nullable String takenBack;

    @Override
    protected void run() throws Exception {
        if (takenBack != null) {
            String path = "/v1/messages/" + DaemonClient.encoded(takenBack) + "/delete";
            post(path, DaemonClient.object());
        } else if (edited != null) {
            write("/v1/messages/" + DaemonClient.encoded(edited) + "/edit", DaemonClient.object(), words);
        } else if (room == null) {
            write("/v1/messages", DaemonClient.object(), words);
        } else {
            write("/v1/direct", DaemonClient.object().put("to", "#" + room.replaceFirst("^#", "")), words);
        }
    }
}
