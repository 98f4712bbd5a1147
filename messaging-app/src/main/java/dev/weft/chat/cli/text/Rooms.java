package dev.weft.chat.cli.text;

import dev.weft.chat.terminal.DaemonClient;
import dev.weft.chat.terminal.DaemonException;
import dev.weft.chat.terminal.model.Member;
import dev.weft.chat.text.SafeText;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Looks up and formats rooms for commands. */
public final class Rooms {
    /** The fields to match, least ambiguous first, since two rooms may share a name. */
    private static final List<String> FIELDS = List.of("id", "label", "name");

    private Rooms() {}

    /**
     * The rooms that match a name, with or without {@code #}. Rooms this machine has left match only if no other does.
     */
    @SuppressWarnings("MixedMutabilityReturnType")
    public static List<JsonNode> called(DaemonClient daemon, String typed) throws DaemonException {
        String name = typed.strip().replaceFirst("^#", "");
        JsonNode rooms = daemon.get("/v1/rooms").path("rooms");
        for (boolean isLeft : new boolean[] {false, true}) {
            for (String field : FIELDS) {
                List<JsonNode> found = new ArrayList<>();
                for (JsonNode room : rooms) {
                    if (room.path("left").asBoolean() == isLeft
                            && room.path(field).asString().equalsIgnoreCase(name)) {
                        found.add(room);
                    }
                }
                if (!found.isEmpty()) {
                    return found;
                }
            }
        }
        return List.of();
    }

    /** A room on one line. */
    public static String line(JsonNode room) {
        List<String> members = new ArrayList<>();
        room.path("members").forEach(member -> members.add(Member.where(member)));
        members.sort(null);
        long unread = room.path("unread").asLong();
        String name = room.has("with")
                ? "with " + room.path("with").asString()
                : "#" + room.path("label").asString();
        return SafeText.line(name + ": " + String.join(", ", members)
                + (room.path("removed").asBoolean()
                        ? "; this machine was removed from it"
                        : room.path("left").asBoolean() ? "; this machine has left it" : "")
                + (unread > 0 ? "; " + unread + " unread" : ""));
    }
}
