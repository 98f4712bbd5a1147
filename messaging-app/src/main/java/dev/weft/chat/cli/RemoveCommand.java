package dev.weft.chat.cli;

import dev.weft.chat.cli.command.ChatCommand;
import dev.weft.chat.terminal.DaemonClient;
import dev.weft.chat.text.SafeText;
import dev.weft.program.command.CliException;
import dev.weft.program.json.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** Removes the files of a message. */
@Command(
        name = "remove",
        description = "Remove the files of a message from this machine, or from all machines if you wrote it.",
        footer = {
            "",
            "Your own message is deleted with its files: other chats remove them as soon as they hear of it,",
            "and 'explain' shows how far that has come. Copies saved elsewhere are not affected.",
            "",
            "Examples:",
            "  weft-chat remove 0123456789abcdef0123456789abcdef",
        })
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
final class RemoveCommand extends ChatCommand {
    @Parameters(index = "0", paramLabel = "MESSAGE", description = "The id of a message.")
    private String id;

    @Option(names = "--here", description = "Only from this machine, even if you wrote the message.")
    private boolean isHereAlone;

    @Override
    protected void run() throws Exception {
        DaemonClient daemon = daemon();
        JsonNode item = daemon.explain(id).path("item");
        if (item.path("takenBack").asBoolean()) {
            out().println("this message is deleted already");
            return;
        }
        if (item.path("files").isEmpty()) {
            throw new CliException("this message has no files");
        }
        boolean isOwn = item.at("/author/self").asBoolean() && !isHereAlone;
        if (isOwn) {
            daemon.post(DaemonClient.messagePath(id, "delete"), Json.object());
            warnIfKept(id);
        }
        for (JsonNode file : item.path("files")) {
            String name = SafeText.line(file.path("name").asString());
            boolean wasHere = isOwn
                    || daemon.post("/v1/files/" + file.path("hash").asString() + "/remove", Json.object())
                            .path("removed")
                            .asBoolean();
            out().println(name + (isOwn ? ": deleted" : wasHere ? ": removed from this machine" : ": is not here"));
        }
    }
}
