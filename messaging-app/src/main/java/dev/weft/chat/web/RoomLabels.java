package dev.weft.chat.web;

import dev.weft.chat.conversation.ChatView;
import dev.weft.chat.conversation.Room;
import dev.weft.chat.conversation.RoomNames;
import dev.weft.chat.core.people.PersonConversations;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.program.http.Problem;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Labels rooms, and resolves typed room names. */
final class RoomLabels {
    /** The prefix that distinguishes room names from machine names. */
    static final String SIGN = "#";

    private final NodeId self;
    private final List<Room> rooms;

    RoomLabels(ChatView view) {
        this.self = view.self();
        this.rooms = view.rooms();
    }

    Optional<Room> get(NodeId id) {
        return rooms.stream().filter(room -> room.id().equals(id)).findFirst();
    }

    /** The room's name, followed by its short id if another room has the same name. */
    String of(Room room) {
        boolean isAlone = rooms.stream()
                .filter(other -> !other.id().equals(room.id()) && RoomNames.isSame(other.name(), room.name()))
                // A room that the user has left does not make a current room's name ambiguous.
                .noneMatch(other -> other.isMember(self) || !room.isMember(self));
        return isAlone ? room.name() : room.name() + "-" + room.id().shortText();
    }

    /**
     * Resolves a room by id, label or name, with or without {@link #SIGN}.
     *
     * @throws Problem if there is no match, or more than one
     */
    Room named(String typed) {
        String name = typed.strip().replaceFirst("^" + SIGN, "");
        List<Room> found = Stream.<Predicate<Room>>of(
                        room -> room.id().toString().equals(name),
                        room -> room.isMember(self) && RoomNames.isSame(of(room), name),
                        room -> room.isMember(self) && RoomNames.isSame(room.name(), name),
                        room -> RoomNames.isSame(of(room), name))
                .map(isMeant -> rooms.stream().filter(isMeant).toList())
                .filter(some -> !some.isEmpty())
                .findFirst()
                .orElse(List.of());
        if (found.size() > 1) {
            throw new Problem(
                    409, found.size() + " rooms are called '" + name + "': which one? " + listed(found.stream()));
        }
        if (found.isEmpty()) {
            String known = listed(rooms.stream().filter(room -> room.isMember(self)));
            throw new Problem(
                    404, "no room is called '" + name + "'; there are: " + (known.isEmpty() ? "none" : known));
        }
        return found.get(0);
    }

    private String listed(Stream<Room> some) {
        return some.map(room -> SIGN + of(room)).sorted().collect(Collectors.joining(", "));
    }

    /**
     * Resolves a conversation: a room if the text starts with {@link #SIGN} or is a room id, otherwise a person or
     * machine.
     */
    static NodeId receiver(ChatView view, String typed) {
        boolean isRoom = typed.startsWith(SIGN)
                || view.rooms().stream().anyMatch(room -> room.id().toString().equals(typed));
        if (isRoom) {
            return new RoomLabels(view).named(typed).id();
        }
        Names names = new Names(view);
        return names.otherPerson(typed)
                .map(person -> new PersonConversations(view.self(), view.rooms(), view.people())
                        .with(person)
                        .map(Room::id)
                        .orElseGet(() -> person.machines().iterator().next()))
                .orElseGet(() -> names.receiver(typed));
    }
}
