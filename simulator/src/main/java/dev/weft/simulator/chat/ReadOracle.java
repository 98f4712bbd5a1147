package dev.weft.simulator.chat;

import dev.weft.chat.conversation.ConversationItem.Message;
import dev.weft.chat.conversation.MessageId;
import dev.weft.chat.store.StoreWrite;
import dev.weft.simulator.chat.ChatTruth.Said;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** No message counts as read on a machine whose user has neither been shown it nor marked all as read. */
final class ReadOracle {
    private static final Set<Class<?>> CHANGE_MARKS =
            Set.of(StoreWrite.ItemAdded.class, StoreWrite.Flagged.class, StoreWrite.MarkedRead.class);

    private final ChatMachine machine;
    private final Set<Said> seen = new HashSet<>();

    /** A message that was sent again needs to be read only under one of its numbers. */
    private final Map<Said, Set<MessageId>> ids = new HashMap<>();

    ReadOracle(ChatMachine machine) {
        this.machine = machine;
    }

    void saw(List<Message> messages) {
        messages.stream().map(Said::of).forEach(seen::add);
    }

    /** Runs after each transaction. */
    void check(ChatTruth truth, List<StoreWrite> writes) {
        for (StoreWrite write : writes) {
            if (write instanceof StoreWrite.ItemAdded added && added.item() instanceof Message message) {
                ids.computeIfAbsent(truth.said(message), said -> new HashSet<>())
                        .add(message.id());
            }
        }
        if (writes.stream().map(StoreWrite::getClass).noneMatch(CHANGE_MARKS::contains)) {
            return;
        }
        for (Message message : machine.messages()) {
            if (!message.isUnread()
                    && !message.author().equals(machine.chatId())
                    && !message.content().isAddition()
                    && !message.isErased()) {
                Said said = Said.of(message);
                ChatOracles.require(
                        seen.contains(said) || ids.getOrDefault(said, Set.of()).size() > 1,
                        machine,
                        "counts",
                        said,
                        "as read, which it never showed");
            }
        }
    }
}
