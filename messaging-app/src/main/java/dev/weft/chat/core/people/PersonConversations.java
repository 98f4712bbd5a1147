package dev.weft.chat.core.people;

import dev.weft.chat.conversation.Person;
import dev.weft.chat.conversation.Room;
import dev.weft.chat.conversation.Scope;
import dev.weft.chat.text.Mentions;
import dev.weft.controlplane.identity.NodeId;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Conversations between two people: rooms that contain machines of both and no others. Chats without support for people
 * show them as ordinary rooms.
 */
public final class PersonConversations {
    private static final int MAX_SECOND = 99;
    /** Short enough for two names to fit in a room name. */
    private static final int MAX_NAME_CHARACTERS = 26;

    private final NodeId self;
    private final Collection<Room> rooms;
    private final List<Person> people;
    private final Set<NodeId> own;

    public PersonConversations(NodeId self, Collection<Room> rooms, List<Person> people) {
        this.self = self;
        this.rooms = rooms;
        this.people = people;
        this.own = people.stream()
                .map(Person::machines)
                .filter(machines -> machines.contains(self))
                .findFirst()
                .orElse(Set.of(self));
    }

    /** The other person in a two-person conversation; empty for any other room. */
    public Optional<Person> with(Room room) {
        Set<NodeId> others =
                room.members().stream().filter(member -> !own.contains(member)).collect(Collectors.toSet());
        return room.name().startsWith(Mentions.SIGN) && room.isMember(self) && !others.isEmpty()
                ? people.stream()
                        .filter(person -> person.machines().containsAll(others))
                        .findFirst()
                : Optional.empty();
    }

    /**
     * The room for talking to {@code person}. All machines pick the same one, even if both people created one at once.
     */
    public Optional<Room> with(Person person) {
        return rooms.stream()
                .filter(room -> with(room).equals(Optional.of(person)))
                .min(Comparator.comparing(Room::id));
    }

    /** Everything exchanged with a person: in rooms for the two, and with each single machine. */
    public List<Scope> scopes(Person person) {
        Stream<NodeId> shared = rooms.stream()
                .filter(room -> with(room).equals(Optional.of(person)))
                .map(Room::id);
        return Stream.concat(shared, person.machines().stream())
                .map(Scope::with)
                .toList();
    }

    /** The local user's other machines. */
    public Set<NodeId> ownOthers() {
        return own.stream().filter(machine -> !machine.equals(self)).collect(Collectors.toSet());
    }

    /** Returns a room name that is not yet in use here. */
    public String nameFor(Person person, String ownName) {
        String name = Mentions.SIGN + shortened(ownName) + " " + Mentions.SIGN + shortened(person.name());
        for (int second = 2; isTaken(name) && second <= MAX_SECOND; second++) {
            name = name.replaceFirst(" \\d+$", "") + " " + second;
        }
        return name;
    }

    private boolean isTaken(String name) {
        return rooms.stream().anyMatch(room -> room.name().equalsIgnoreCase(name));
    }

    private static String shortened(String name) {
        return name.codePointCount(0, name.length()) <= MAX_NAME_CHARACTERS
                ? name
                : name.substring(0, name.offsetByCodePoints(0, MAX_NAME_CHARACTERS));
    }
}
