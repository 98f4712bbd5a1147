package dev.weft.chat.web;

import dev.weft.chat.ChatAccess;
import dev.weft.chat.conversation.Room;
import dev.weft.chat.conversation.Scope;
import dev.weft.chat.core.people.PersonConversations;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.program.json.Json;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Rooms and what happened in them, as JSON. */
final class RoomJson {
    private final ChatAccess chat;
    private final NodeId self;
    private final Names names;
    private final RoomLabels labels;
    private final PersonConversations talks;

    RoomJson(ChatAccess chat) {
        this.chat = chat;
        this.self = chat.view().self();
        this.names = new Names(chat.view());
        this.labels = new RoomLabels(chat.view());
        this.talks =
                new PersonConversations(self, chat.view().rooms(), chat.view().people());
    }

    /** All rooms that this chat is or was in; those it has left come last. */
    static ObjectNode all(ChatAccess chat) {
        RoomJson json = new RoomJson(chat);
        UnreadJson unread = new UnreadJson(chat);
        ObjectNode answer = Json.object();
        ArrayNode rooms = answer.putArray("rooms");
        chat.view().rooms().stream()
                .sorted(Comparator.comparing((Room room) -> !room.isMember(json.self))
                        .thenComparing(room -> room.name().toLowerCase(Locale.ROOT)))
                .forEach(room -> rooms.add(unread.add(json.whole(room), Scope.with(room.id()))));
        return answer;
    }

    /** The room's id and names; in a two-person conversation, {@code with} names the other person. */
    ObjectNode named(Room room) {
        ObjectNode json = Json.object()
                .put("id", room.id().toString())
                .put("name", room.name())
                .put("label", labels.of(room));
        talks.with(room).ifPresent(person -> json.put("with", names.people().of(person)));
        return json;
    }

    ObjectNode whole(Room room) {
        ObjectNode json = named(room).put("left", !room.isMember(self));
        if (room.isRemoved(self)) {
            json.put("removed", true);
        }
        ArrayNode members = json.putArray("members");
        room.members().forEach(member -> members.add(names.party(member)));
        if (chat.core().preferences().isMuted(Scope.with(room.id()))) {
            json.put("muted", true);
        }
        return json;
    }

    /** A signed room change, as a conversation item. */
    ObjectNode event(Room room, Room.Event event) {
        ObjectNode json = Json.object()
                .put("id", "room-" + room.id() + "-" + event.position().text())
                .put("kind", "room-change")
                .put("at", Json.time(event.atMillis()))
                .put("event", event.kind().name().toLowerCase(Locale.ROOT));
        json.set("room", named(room));
        json.set("author", names.party(event.by()));
        ArrayNode members = json.putArray("members");
        event.whom().forEach(member -> members.add(names.party(member)));
        return json.put("text", text(room, event)).put("order", event.position().text());
    }

    private String text(Room room, Room.Event event) {
        String by = names.who(event.by());
        String name = talks.with(room).isPresent() ? "this conversation" : called(room, event.name());
        List<NodeId> whom = event.whom().stream()
                .filter(member -> !member.equals(event.by()))
                .toList();
        String others = whom.stream().map(names::where).sorted().collect(Collectors.joining(", "));
        return switch (event.kind()) {
            case MADE ->
                by
                        + (talks.with(room).isPresent() ? " started " : " created ")
                        + name
                        + (others.isEmpty() ? "" : " with " + others);
            case ADDED -> by + " added " + others + " to " + name + "; new members read from here on";
            case LEFT -> by + " left " + name;
            case REMOVED -> by + " removed " + others + " from " + name + "; they keep the earlier messages";
            case RENAMED -> {
                Room.Event before = room.events().get(Math.max(0, room.events().indexOf(event) - 1));
                yield by + " renamed " + called(room, before.name()) + " to " + name;
            }
        };
    }

    /** Formats a room's current or former name. */
    private String called(Room room, String name) {
        return RoomLabels.SIGN + (name.equals(room.name()) ? labels.of(room) : name);
    }
}
