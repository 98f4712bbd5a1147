package dev.weft.chat.core.files;

import dev.weft.chat.conversation.ConversationItem;
import dev.weft.chat.conversation.FileId;
import dev.weft.chat.conversation.MessageId;
import dev.weft.chat.conversation.Position;
import dev.weft.chat.conversation.Scope;
import dev.weft.chat.store.ChatStore;
import dev.weft.chat.text.Content;
import dev.weft.chat.text.ContentCodec;
import dev.weft.chat.text.FileLink;
import dev.weft.controlplane.identity.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Tracks which messages offer which files, and so which peers may download them. */
final class Offers {
    /** The oldest offers are evicted first. */
    static final int MAX_OFFERED = 10_000;

    static final int MAX_MESSAGES_PER_FILE = 20;

    private final NodeId self;
    private final Readers readers;
    private final Map<FileId, Offered> byFile = new LinkedHashMap<>();
    /** Deletions by anybody, because the message may arrive later. Only one by the message's author counts. */
    private final Set<Deletion> deletions = new LinkedHashSet<>();

    private record Deletion(String key, NodeId by) {}

    Offers(NodeId self, Readers readers) {
        this.self = self;
        this.readers = readers;
    }

    /** Loads the stored offers and deletions. */
    void load(ChatStore store) {
        store.containing(List.of(FileLink.SIGN), MAX_OFFERED).forEach(this::add);
        store.containing(List.of(ContentCodec.deletionSign()), MAX_OFFERED).forEach(this::takeBack);
    }

    /**
     * A message's conversation and position, and whether this node wrote it.
     *
     * @param keys of the message whose deletion withdraws the offer: itself, or the one that it edits
     */
    record Place(Scope with, Position at, boolean isOwn, List<String> keys) {
        boolean isFor(NodeId reader, Readers readers) {
            NodeId peer = with.peer();
            return peer == null || readers.mayRead(peer, reader, at.time());
        }
    }

    /** A file, the messages that offer it, and those that did until they were taken back. */
    record Offered(FileId file, long size, Map<MessageId, Place> messages, Map<MessageId, Place> takenBack) {
        boolean isOpen() {
            return !messages.isEmpty();
        }

        Set<MessageId> all() {
            Set<MessageId> all = new LinkedHashSet<>(messages.keySet());
            all.addAll(takenBack.keySet());
            return all;
        }

        /** Whether the file was ever offered to the peer. */
        boolean wasFor(NodeId peer, Readers readers) {
            return Stream.of(messages, takenBack)
                    .flatMap(places -> places.values().stream())
                    .anyMatch(place -> place.isFor(peer, readers));
        }

        /** The latest message that offers the file. */
        MessageId newest() {
            List<MessageId> ids = List.copyOf(messages.keySet());
            return ids.get(ids.size() - 1);
        }

        /**
         * Whether the peer may download the file. This chat's own offers decide, or the first offer if it made none.
         * Otherwise a peer that knows only the hash could offer the file to itself.
         */
        boolean isFor(NodeId peer, Readers readers) {
            List<Place> own = messages.values().stream().filter(Place::isOwn).toList();
            return (own.isEmpty() ? messages.values().stream().limit(1) : own.stream())
                    .anyMatch(place -> place.isFor(peer, readers));
        }
    }

    /** The files that a new item offers. */
    List<Offered> add(ConversationItem item) {
        List<Offered> offered = new ArrayList<>();
        if (!(item instanceof ConversationItem.Message message)) {
            return offered;
        }
        for (FileLink link : FileLink.in(message.text())) {
            FileId file = new FileId(link.hash());
            Offered known = byFile.computeIfAbsent(
                    file, id -> new Offered(id, link.size(), new LinkedHashMap<>(), new LinkedHashMap<>()));
            if (known.size == link.size() && known.messages.size() < MAX_MESSAGES_PER_FILE) {
                Content content = message.content();
                Content.Target target = content.isEdit() ? content.target() : message.asTarget("");
                Place place = new Place(
                        Scope.of(item), item.position(), message.author().equals(self), target.keys());
                if (isTakenBack(place)) {
                    known.takenBack.put(message.id(), place);
                } else {
                    known.messages.put(message.id(), place);
                    offered.add(known);
                }
            }
        }
        if (byFile.size() > MAX_OFFERED) {
            byFile.remove(byFile.keySet().iterator().next());
        }
        return offered;
    }

    private boolean isTakenBack(Place place) {
        return place.keys.stream().anyMatch(key -> deletions.contains(new Deletion(key, place.at.author())));
    }

    /** Applies the item if it deletes a message; returns the files that are no longer offered. */
    List<FileId> takeBack(ConversationItem item) {
        if (!(item instanceof ConversationItem.Message message)
                || message.content().kind() != Content.Kind.DELETION) {
            return List.of();
        }
        deletions.add(new Deletion(message.content().target().key(), message.author()));
        if (deletions.size() > MAX_OFFERED) {
            deletions.remove(deletions.iterator().next());
        }
        List<FileId> gone = new ArrayList<>();
        for (Offered offered : byFile.values()) {
            Map<MessageId, Place> back = new LinkedHashMap<>(offered.messages);
            back.values().removeIf(place -> !isTakenBack(place));
            offered.takenBack.putAll(back);
            offered.messages.keySet().removeAll(back.keySet());
            if (!back.isEmpty() && !offered.isOpen()) {
                gone.add(offered.file);
            }
        }
        return gone;
    }

    /** Forgets this author's messages below {@code base}; returns the files that are no longer offered. */
    List<FileId> drop(NodeId author, long base) {
        List<FileId> gone = new ArrayList<>();
        byFile.values().removeIf(offered -> {
            Predicate<MessageId> isDropped = id ->
                    id instanceof MessageId.Group group && group.author().equals(author) && group.sequence() < base;
            boolean wasOpen = offered.messages.keySet().removeIf(isDropped);
            if (wasOpen && !offered.isOpen()) {
                gone.add(offered.file);
            }
            boolean isChanged = offered.takenBack.keySet().removeIf(isDropped) || wasOpen;
            return isChanged && offered.all().isEmpty();
        });
        return gone;
    }

    List<Offered> all() {
        return List.copyOf(byFile.values());
    }

    @Nullable
    Offered get(FileId file) {
        return byFile.get(file);
    }

    boolean wasFor(Offered offered, NodeId peer) {
        return offered.wasFor(peer, readers);
    }

    /** Whether the file is offered to the peer that requests it. */
    boolean isFor(FileId file, NodeId peer) {
        Offered offered = byFile.get(file);
        return offered != null && offered.isFor(peer, readers);
    }
}
