package dev.weft.chat.cli;

import dev.weft.chat.cli.command.ChatCommand;
import dev.weft.chat.cli.text.ConversationResolver;
import dev.weft.chat.cli.text.Rooms;
import dev.weft.chat.terminal.DaemonClient;
import dev.weft.chat.terminal.DaemonException;
import dev.weft.program.json.Json;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Lists, creates and changes rooms. */
@Command(
        name = "room",
        description = "Create, list, rename or leave rooms, or change their members.",
        footer = {
            "",
            "Only members of a room get what is written there. Whoever is added reads what follows, and nothing before;",
            "whoever is removed keeps what came before, and gets nothing more.",
            "",
            "Examples:",
            "  weft-chat room                      the rooms of this machine",
            "  weft-chat room ops node2 node3      create the room, or add these members to it",
            "  weft-chat send --room ops \"backup done\"",
            "  weft-chat log --with '#ops' --json",
            "  weft-chat room ops --remove node3",
            "  weft-chat room ops --rename operations",
            "  weft-chat room operations --leave",
        })
final class RoomCommand extends ChatCommand {
    @Parameters(index = "0", arity = "0..1", paramLabel = "ROOM", description = "The room's name.")
    private @Nullable String name;

    @Parameters(index = "1..*", arity = "0..*", paramLabel = "MEMBER", description = "The members to add.")
    private List<String> members = List.of();

    @Option(names = "--leave", description = "Leave the room. Its messages stay here; you get no new ones.")
    private boolean isLeaving;

    @Option(names = "--remove", paramLabel = "MEMBER", description = "Remove a member from the room.")
    private @Nullable String removed;

    @Option(names = "--rename", paramLabel = "NAME", description = "The room's new name.")
    private @Nullable String newName;

    @Option(names = "--json", description = "Print the daemon's answer as JSON.")
    private boolean json;

    @Override
    protected void run() throws Exception {
        DaemonClient daemon = daemon();
        if (name == null) {
            JsonNode answer = daemon.get("/v1/rooms");
            if (json) {
                out().println(Json.pretty(answer));
            } else if (answer.path("rooms").isEmpty()) {
                out().println("no rooms yet; 'weft-chat room NAME MEMBER' creates one");
            } else {
                answer.path("rooms").forEach(room -> out().println(Rooms.line(room)));
            }
            return;
        }
        JsonNode room = changed(daemon, name);
        out().println(json ? Json.pretty(room) : Rooms.line(room));
    }

    private JsonNode changed(DaemonClient daemon, String room) throws DaemonException {
        ObjectNode body = Json.object();
        members.forEach(body.putArray("members")::add);
        List<JsonNode> found = Rooms.called(daemon, room);
        boolean isNew = found.isEmpty() || found.get(0).path("left").asBoolean();
        if (!members.isEmpty() && isNew) {
            return daemon.post("/v1/rooms", body.put("name", room));
        }
        String path = "/v1/rooms/" + ConversationResolver.chatId(daemon, "#" + room.replaceFirst("^#", ""));
        if (isLeaving) {
            return daemon.post(path + "/leave", Json.object());
        }
        if (removed != null) {
            return daemon.post(path + "/remove", Json.object().put("member", removed));
        }
        if (newName != null) {
            return daemon.post(path + "/name", Json.object().put("name", newName));
        }
        return members.isEmpty() ? found.get(0) : daemon.post(path + "/members", body);
    }
}
