package dev.weft.chat.core.rooms;

import dev.weft.chat.conversation.ChatLimits;
import dev.weft.chat.conversation.ChatRefusedException;
import dev.weft.chat.conversation.ChatRefusedException.Reason;
import dev.weft.chat.conversation.ConversationItem;
import dev.weft.chat.conversation.Evidence;
import dev.weft.chat.conversation.Gap;
import dev.weft.chat.conversation.MessageId;
import dev.weft.chat.conversation.Person;
import dev.weft.chat.conversation.Room;
import dev.weft.chat.conversation.RoomNames;
import dev.weft.chat.core.frame.RoomChange;
import dev.weft.chat.core.frame.RoomFrame;
import dev.weft.chat.core.frame.RoomMessage;
import dev.weft.chat.core.people.PersonConversations;
import dev.weft.chat.core.step.Connection;
import dev.weft.chat.core.step.Connections;
import dev.weft.chat.core.step.CoreContext;
import dev.weft.chat.core.step.Deletions;
import dev.weft.chat.core.step.Peers;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.time.Moment;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Creates, changes and writes to the rooms of one chat. */
public final class Rooms {
    /** Rooms with recent activity are compared again after this long, in case frames were lost. */
    private static final long COMPARE_PERIOD_MILLIS = 60_000;

    private final CoreContext context;
    private final Peers peers;
    private final Connections connections;
    private final RoomRegistry registry;
    private final RoomLog log;
    private final RoomReaders readers;
    private final RoomTransport post;
    private final RoomPulls pulls;
    private final RoomBackfill backfill;
    private final RoomExchange exchange;
    private final RoomGaps gaps;
    private final RoomExpulsions expulsions;
    /** Connections over which the rooms were compared. */
    private final Set<Long> greeted = new HashSet<>();

    private final Set<NodeId> touched = new TreeSet<>();
    private long compareAtMillis = Long.MAX_VALUE;

    public Rooms(CoreContext context, Peers peers, Connections connections, Deletions deletions) {
        this.context = context;
        this.peers = peers;
        this.connections = connections;
        this.registry = new RoomRegistry(context, peers);
        this.log = new RoomLog(context);
        this.post = new RoomTransport(context, peers, connections, registry);
        this.pulls = new RoomPulls(context, connections, post::send);
        this.readers = new RoomReaders(context, peers, registry, deletions);
        this.backfill = new RoomBackfill(context, connections, log, pulls, post, readers);
        this.exchange = new RoomExchange(context, connections, registry, log, pulls, backfill, post, readers);
        this.gaps = new RoomGaps(context, peers, connections, registry, log, pulls, backfill);
        this.expulsions = new RoomExpulsions(context, peers, registry, log, exchange::changed);
    }

    public Collection<Room> all() {
        return registry.all();
    }

    public List<Gap> gaps(int maximum, Moment now) {
        return gaps.all(maximum, now);
    }

    /** Whether {@code member} is in the room and may read messages written at {@code time}. */
    public boolean mayRead(NodeId room, NodeId member, long time) {
        return registry.mayRead(room, member, time);
    }

    /** The hybrid time at which the chat last entered a room; 0 if it never did. */
    public long lastEntry(NodeId chatId) {
        return registry.all().stream()
                .mapToLong(room -> room.lastStay(chatId).from())
                .max()
                .orElse(0);
    }

    // ---- user commands ---------------------------------------------------------------------------

    /** Creates a room, with this chat as a member. */
    public Room make(String typedName, Collection<NodeId> members, Moment now) throws ChatRefusedException {
        String name = freeName(typedName);
        if (!registry.hasRoomFor(context.self)) {
            throw new ChatRefusedException(
                    Reason.CONFLICT,
                    "this chat has made " + ChatLimits.MAX_ROOMS_PER_CREATOR + " rooms already, or knows "
                            + ChatLimits.MAX_ROOMS + ": that is the maximum");
        }
        requireFit(members, 1);
        return change(Room.Kind.MADE, new NodeId(0, 0), name, members, now);
    }

    private String freeName(String typed) throws ChatRefusedException {
        String name = RoomNames.of(typed);
        if (registry.all().stream()
                .anyMatch(room -> room.isMember(context.self) && RoomNames.isSame(room.name(), name))) {
            throw new ChatRefusedException(
                    Reason.CONFLICT,
                    "there is a room called '" + name + "' already: write there, or choose another name");
        }
        return name;
    }

    public Room rename(NodeId id, String typedName, Moment now) throws ChatRefusedException {
        Room room = own(id);
        return change(Room.Kind.ADDED, room.id(), freeName(typedName), List.of(), now);
    }

    /** Removes a member. It keeps the earlier messages but receives no later ones. */
    public Room remove(NodeId id, NodeId member, Moment now) throws ChatRefusedException {
        Room room = own(id);
        if (member.equals(context.self)) {
            return leave(id, now);
        }
        if (!room.isMember(member)) {
            throw new ChatRefusedException(Reason.CONFLICT, peers.nameOf(member) + " is not in '" + room.name() + "'");
        }
        Room rest = withoutRevoked(id, now);
        if (!rest.isMember(member)) {
            return rest;
        }
        return change(Room.Kind.ADDED, id, RoomChange.removal(member), List.of(), now);
    }

    public Room add(NodeId id, Collection<NodeId> members, Moment now) throws ChatRefusedException {
        Room room = withoutRevoked(id, now);
        Set<NodeId> added = new TreeSet<>(members);
        added.removeAll(room.members());
        if (added.isEmpty()) {
            throw new ChatRefusedException(Reason.CONFLICT, "nobody was added: they are all in this room already");
        }
        requireFit(added, room.members().size());
        return change(Room.Kind.ADDED, id, "", added, now);
    }

    /**
     * The recipient that reaches all of a person's machines and the user's own: a dedicated room, created if needed, or
     * the machine itself if there is only one.
     */
    public NodeId recipientFor(Person person, List<Person> people, Moment now) throws ChatRefusedException {
        PersonConversations talks = new PersonConversations(context.self, registry.all(), people);
        Set<NodeId> theirs = able(person.machines());
        Set<NodeId> machines = able(talks.ownOthers());
        machines.addAll(theirs);
        if (theirs.isEmpty() || machines.size() == 1) {
            return (theirs.isEmpty() ? person.machines() : theirs).iterator().next();
        }
        Optional<Room> known = talks.with(person);
        if (known.isPresent()) {
            machines.removeAll(known.get().members());
            return machines.isEmpty()
                    ? known.get().id()
                    : add(known.get().id(), machines, now).id();
        }
        String ownName = people.stream()
                .filter(each -> each.machines().contains(context.self))
                .map(Person::name)
                .findFirst()
                .orElseGet(() -> peers.nameOf(context.self));
        return make(talks.nameFor(person, ownName), machines, now).id();
    }

    private Set<NodeId> able(Set<NodeId> machines) {
        return machines.stream()
                .filter(machine -> peers.goneBecause(machine).isEmpty())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    public Room leave(NodeId id, Moment now) throws ChatRefusedException {
        Room room = own(id);
        return change(Room.Kind.LEFT, room.id(), "", List.of(), now);
    }

    private Room own(NodeId id) throws ChatRefusedException {
        Room room = registry.get(id)
                .orElseThrow(
                        () -> new ChatRefusedException(Reason.UNKNOWN_RECEIVER, "there is no room " + id + " here"));
        if (!room.isMember(context.self)) {
            throw new ChatRefusedException(
                    Reason.CONFLICT,
                    "this machine " + (room.isRemoved(context.self) ? "was removed from '" : "has left '") + room.name()
                            + "': only a member can add it again");
        }
        return room;
    }

    private Room withoutRevoked(NodeId id, Moment now) throws ChatRefusedException {
        expulsions.expel(own(id).id(), now);
        return own(id);
    }

    private void requireFit(Collection<NodeId> members, int others) throws ChatRefusedException {
        if (new HashSet<>(members).size() + others > ChatLimits.MAX_ROOM_MEMBERS) {
            throw new ChatRefusedException(
                    Reason.CONFLICT, "a room has at most " + ChatLimits.MAX_ROOM_MEMBERS + " members");
        }
        for (NodeId member : members) {
            if (peers.get(member).isEmpty() && !member.equals(context.self)) {
                throw new ChatRefusedException(
                        Reason.UNKNOWN_RECEIVER, "nobody with the chat id " + member + " is known here");
            }
            String gone = peers.goneBecause(member);
            if (!gone.isEmpty()) {
                throw new ChatRefusedException(
                        Reason.RECEIVER_GONE, peers.nameOf(member) + " cannot be in a room: " + gone);
            }
        }
    }

    private Room change(Room.Kind kind, NodeId id, String name, Collection<NodeId> members, Moment now)
            throws ChatRefusedException {
        if (kind != Room.Kind.LEFT && registry.size(id) >= ChatLimits.MAX_ROOM_CHANGES - ChatLimits.MAX_ROOM_MEMBERS) {
            throw new ChatRefusedException(
                    Reason.CONFLICT, "members of this room came and went too often: make a new room");
        }
        NodeId room = registry.sign(kind, id, context.nextTime(now), name, members, now);
        exchange.changed(room);
        return registry.get(room).orElseThrow();
    }

    /**
     * Writes a message to a room. Its hybrid time decides who gets it, from this chat and from any other.
     *
     * @param asOf an earlier message's time, to reach only the members who can read that one; empty for all members
     */
    public ConversationItem.Direct write(NodeId id, String text, OptionalLong asOf, Moment now)
            throws ChatRefusedException {
        withoutRevoked(id, now);
        long time = asOf.orElseGet(() -> context.nextTime(now));
        RoomLog.Author written = log.author(id, context.self);
        RoomMessage message = new RoomMessage(
                        new MessageId.Direct(context.random.nextLong(), context.random.nextLong()),
                        id,
                        context.identity.key(),
                        written.numbers.last() + 1,
                        time,
                        Math.min(written.lastTime, time - 1),
                        Math.max(0, now.wallMillis()),
                        text,
                        RoomMessage.UNSIGNED)
                .signed(context.crypto, context.identity, context.config.network());
        byte[] wire = message.encode();
        ConversationItem.Direct item = log.add(message, wire, now);
        context.counters.count("rooms.written");
        context.evidence(message.id(), Evidence.What.WRITTEN, now, null, 0, "");
        for (Connection connection : connections.all()) {
            if (readers.isFor(connection.peer, item.message())) {
                post.send(connection, new RoomFrame.Messages(List.of(wire)));
                context.evidence(message.id(), Evidence.What.SENT, now, connection.peer, connection.id, "");
            }
        }
        touch(id, now);
        return item;
    }

    // ---- events ----------------------------------------------------------------------------------

    /** Handles a frame sealed for this chat. */
    public void take(Connection from, byte[] sealed, Moment now) throws MalformedException {
        Optional<RoomFrame> frame = post.open(from, sealed);
        if (frame.isPresent()) {
            exchange.take(from, frame.get(), now);
            if (frame.get() instanceof RoomFrame.Changes) {
                expulsions.review(now);
            }
        }
    }

    /** Called when the agent has reported the members. */
    public void rosterCame(Moment now) {
        expulsions.review(now);
    }

    public void disconnected(Connection gone, Moment now) {
        greeted.remove(gone.id);
        pulls.disconnected(gone.id, now);
        backfill.disconnected(gone.id);
    }

    private void touch(NodeId room, Moment now) {
        touched.add(room);
        compareAtMillis = Math.min(compareAtMillis, now.millis() + COMPARE_PERIOD_MILLIS);
    }

    /** Runs any work that is due. */
    public void runDueWork(Moment now) {
        expulsions.runDueWork(now);
        for (Connection connection : connections.all()) {
            if (!greeted.contains(connection.id)) {
                greeted.add(connection.id);
                exchange.giveDeletions(connection);
                registry.all().stream()
                        .filter(room -> room.isMember(connection.peer))
                        .forEach(room -> exchange.compare(connection, room.id()));
            }
        }
        post.report(now);
        pulls.ask(now).forEach(room -> touch(room, now));
        backfill.ask(now);
        if (now.millis() >= compareAtMillis) {
            compareAtMillis = Long.MAX_VALUE;
            touched.forEach(exchange::changed);
            touched.clear();
        }
    }

    /** Called once the step has been taken. */
    public void settle() {
        log.settle();
    }

    public long nextWakeMillis() {
        long next = Math.min(compareAtMillis, expulsions.nextWakeMillis());
        return Math.min(next, Math.min(post.nextWakeMillis(), pulls.nextWakeMillis()));
    }
}
