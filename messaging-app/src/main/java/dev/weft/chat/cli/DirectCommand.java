package dev.weft.chat.cli;

import dev.weft.chat.cli.text.TextArguments;
import dev.weft.program.json.Json;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Sends a direct message. */
@Command(
        name = "dm",
        preprocessor = TextArguments.class,
        description = "Send a direct message, which only its recipient can read.",
        footer = {
            "",
            "When this command returns, the message is stored here. It is sent as soon as the recipient is online.",
            "Prints its id; 'log' and 'explain' show whether it was delivered.",
            "",
            "Examples:",
            "  weft-chat dm node2 \"your disk is full\"",
        })
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
final class DirectCommand extends WritingCommand {
    @Parameters(index = "0", paramLabel = "NAME", description = "A member's name, or its chat id.")
    private String name;

    @Parameters(index = "1..*", arity = "0..*", paramLabel = "TEXT", description = "The text; - for standard input.")
    private List<String> words = List.of();

    @Override
    protected void run() throws Exception {
        write("/v1/direct", Json.object().put("to", name), words);
    }
}
