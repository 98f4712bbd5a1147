package dev.weft.simulator.chat;

import dev.weft.chat.conversation.ConversationItem;
import dev.weft.chat.conversation.ConversationItem.Message;
import dev.weft.chat.conversation.MessageId;
import dev.weft.chat.conversation.StoredDirect;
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

    /** The machines with which each room was made; the simulated users remove nobody. */
    final Map<NodeId, Set<ChatMachine>> rooms = new HashMap<>();

    /** A message as its user knows it, without the numbers and hashes on which the chat relies. */
    record Said(NodeId author, long atMillis, String words) {
        static Said of(Message message) {
            return new Said(
                    message.author(),
                    message.writtenAtMillis(),
                    message.content().words());
        }
    }

    void wrote(Entry entry) {
        written.computeIfAbsent(entry.ref(), ref -> new HashSet<>()).add(entry);
    }

    void stored(NodeId disk, ConversationItem item, long now) {
        if (item instanceof ConversationItem.Group group) {
            groupOnDisk
                    .computeIfAbsent(disk, key -> new HashMap<>())
                    .put(group.entry().ref(), now);
            saidOnDisk.computeIfAbsent(disk, key -> new HashSet<>()).add(Said.of(group));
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
        return written.getOrDefault(entry.ref(), Set.of()).contains(entry);
    }
}
