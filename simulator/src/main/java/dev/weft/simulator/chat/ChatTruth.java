package dev.weft.simulator.chat;

import dev.weft.chat.conversation.ConversationItem;
import dev.weft.chat.conversation.ConversationItem.Message;
import dev.weft.chat.conversation.GroupBody;
import dev.weft.chat.conversation.MessageId;
import dev.weft.chat.conversation.StoredDirect;
import dev.weft.chat.conversation.Stubs;
import dev.weft.chat.text.Content;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.EntryRef;
import dev.weft.controlplane.identity.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** The ground truth of a run, regardless of what any machine knows. */
final class ChatTruth {
    /** Entries that were written and stored, by author and sequence number. */
    final Map<EntryRef, Set<Entry>> written = new HashMap<>();

    /** Direct messages that were written and stored by honest senders. */
    final Map<MessageId.Direct, StoredDirect> directs = new LinkedHashMap<>();

    /** For each chat id, the entries that were ever on its disk and when they were stored. */
    private final Map<NodeId, Map<EntryRef, Long>> groupOnDisk = new HashMap<>();

    private final Map<NodeId, Set<MessageId.Direct>> directOnDisk = new HashMap<>();
    private final Map<NodeId, Set<Said>> saidOnDisk = new HashMap<>();

    /** What each reply, edit and reaction was written for. */
    final Map<Said, Said> targets = new HashMap<>();

    /** The machines with which each room was made, less those that anybody has removed since. */
    final Map<NodeId, Set<ChatMachine>> rooms = new HashMap<>();

    /** The message that each deletion was written for. */
    final Map<Said, Said> deletions = new HashMap<>();

    /** By the words of a text or an edit, the message that shows them. */
    final Map<String, Said> showing = new HashMap<>();

    private final Set<Said> deleted = new HashSet<>();

    /** What each message said before it was erased. */
    private final Map<String, Said> beforeErasure = new HashMap<>();

    /** A message as its user knows it, without the numbers and hashes on which the chat relies. */
    record Said(NodeId author, long atMillis, String words) {
        static Said of(Message message) {
            Content content = message.content();
            return new Said(
                    message.author(),
                    message.writtenAtMillis(),
                    content.kind() == Content.Kind.DELETION ? message.text() : content.words());
        }
    }

    /** Also of an erased message. */
    Said said(Message message) {
        return message.isErased()
                ? beforeErasure.getOrDefault(message.asTarget("").key(), Said.of(message))
                : Said.of(message);
    }

    /** Whether its author has deleted it, or the message that it edits. */
    boolean isDeleted(Said said) {
        return deleted.contains(showing.get(said.words()));
    }

    /** A user has written these words, which appear in the place of that message. */
    void typed(Message message, Message place) {
        beforeErasure.put(message.asTarget("").key(), Said.of(message));
        showing.put(message.content().words(), Said.of(place));
    }

    void deleted(Message target, Message deletion) {
        deletions.put(Said.of(deletion), Said.of(target));
        deleted.add(Said.of(target));
    }

    void wrote(Entry entry) {
        written.computeIfAbsent(entry.ref(), ref -> new HashSet<>()).add(entry);
    }

    void stored(NodeId disk, ConversationItem item, long now) {
        if (item instanceof ConversationItem.Group group) {
            groupOnDisk
                    .computeIfAbsent(disk, key -> new HashMap<>())
                    .put(group.entry().ref(), now);
            saidOnDisk.computeIfAbsent(disk, key -> new HashSet<>()).add(said(group));
        } else if (item instanceof ConversationItem.Direct direct) {
            directOnDisk
                    .computeIfAbsent(disk, key -> new HashSet<>())
                    .add(direct.message().id());
        }
    }

    long onDiskSince(NodeId disk, EntryRef ref) {
        return groupOnDisk.getOrDefault(disk, Map.of()).getOrDefault(ref, Long.MAX_VALUE);
    }

    boolean wasOnDisk(NodeId disk, Said said) {
        return saidOnDisk.getOrDefault(disk, Set.of()).contains(said);
    }

    boolean wasOnDisk(NodeId disk, MessageId.Direct id) {
        return directOnDisk.getOrDefault(disk, Set.of()).contains(id);
    }

    boolean wasWritten(Entry entry) {
        return written.getOrDefault(entry.ref(), Set.of()).stream()
                .anyMatch(own -> Stubs.isSame(own, entry)
                        && (!Stubs.isStub(entry.wire())
                                || Stubs.of(
                                                own,
                                                Stubs.textFor(
                                                        GroupBody.ofStored(own).text()))
                                        .equals(entry)));
    }
}
