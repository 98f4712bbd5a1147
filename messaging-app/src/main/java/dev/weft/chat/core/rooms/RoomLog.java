package dev.weft.chat.core.rooms;

import dev.weft.chat.conversation.ConversationItem;
import dev.weft.chat.conversation.DirectState;
import dev.weft.chat.conversation.MessageId;
import dev.weft.chat.conversation.Ranges;
import dev.weft.chat.conversation.StoredDirect;
import dev.weft.chat.conversation.Stubs;
import dev.weft.chat.core.frame.RoomMessage;
import dev.weft.chat.core.step.CoreContext;
import dev.weft.chat.store.RoomStore;
import dev.weft.chat.text.ContentCodec;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.time.Moment;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The room messages held here, including those added in this step, and each author's message numbers. */
final class RoomLog {
    private final CoreContext context;
    /** Messages added in this step, which are not in the store yet. */
    private final Map<MessageId.Direct, StoredDirect> fresh = new HashMap<>();
    /** By room, then by author. */
    private final Map<NodeId, Map<NodeId, Author>> authors = new TreeMap<>();

    /** The locally held part of one author's messages in one room. */
    static final class Author {
        final Ranges numbers;
        /** Of the message with the highest number. */
        long lastTime;
        /** By number, for messages whose predecessor is not held here. */
        final Map<Long, Optional<Start>> starts = new HashMap<>();

        Author(Ranges numbers, long lastTime) {
            this.numbers = numbers;
            this.lastTime = lastTime;
        }
    }

    /** The hybrid times of a message and of its predecessor. An edit or a deletion has that of its target. */
    record Start(long time, long timeBefore, boolean isBackdated) {
        static Start of(RoomMessage message) {
            return new Start(
                    message.time(),
                    message.timeBefore(),
                    ContentCodec.decode(message.text()).isChange());
        }
    }

    RoomLog(CoreContext context) {
        this.context = context;
        for (RoomStore.Written written : context.store.rooms().written()) {
            authors(written.room()).put(written.author(), new Author(written.numbers(), written.lastTime()));
        }
    }

    /** Called once the step has been taken; fresh messages are then read from the store. */
    void settle() {
        fresh.clear();
    }

    Map<NodeId, Author> authors(NodeId room) {
        return authors.computeIfAbsent(room, id -> new TreeMap<>());
    }

    /** How many of a room's messages are held, or were. */
    long count(NodeId room) {
        return authors(room).values().stream()
                .flatMap(author -> author.numbers.list().stream())
                .mapToLong(Ranges.Range::size)
                .sum();
    }

    Author author(NodeId room, NodeId author) {
        return authors(room).computeIfAbsent(author, id -> new Author(new Ranges(), 0));
    }

    Optional<StoredDirect> get(MessageId.Direct id) {
        StoredDirect found = fresh.get(id);
        return found != null ? Optional.of(found) : context.store.direct(id);
    }

    /** The start of a run of consecutive messages; empty if its first message is no longer kept. */
    Optional<Start> start(NodeId room, NodeId author, long number) {
        return author(room, author)
                .starts
                .computeIfAbsent(
                        number,
                        missing -> context.store
                                .rooms()
                                .message(room, author, number)
                                .map(StoredDirect::wire)
                                .map(RoomMessage::ofStored)
                                .map(Start::of));
    }

    /** Stores and displays a verified message. */
    ConversationItem.Direct add(RoomMessage message, byte[] wire, Moment now) {
        NodeId from = message.author();
        boolean isOwn = from.equals(context.self);
        Author author = author(message.room(), from);
        author.numbers.add(message.number());
        if (message.number() == author.numbers.last()) {
            author.lastTime = message.time();
        }
        author.starts.put(message.number(), Optional.of(Start.of(message)));
        author.starts.keySet().removeIf(number -> author.numbers.contains(number - 1));
        StoredDirect stored = new StoredDirect(
                message.id(),
                from,
                message.room(),
                isOwn,
                message.time(),
                message.writtenAtMillis(),
                Math.max(0, now.wallMillis()),
                0,
                message.text(),
                wire,
                DirectState.DELIVERED,
                "",
                null,
                message.number());
        fresh.put(stored.id(), stored);
        ConversationItem.Direct item = new ConversationItem.Direct(
                context.nextArrival(),
                stored,
                !context.isOwn(from)
                        && !ContentCodec.decode(message.text()).isAddition()
                        && !Stubs.isErased(message.text()));
        context.outbox.add(item);
        return item;
    }
}
