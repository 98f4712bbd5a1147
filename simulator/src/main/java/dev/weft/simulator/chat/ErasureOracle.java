package dev.weft.simulator.chat;

import dev.weft.chat.conversation.ConversationItem;
import dev.weft.chat.conversation.ConversationItem.Message;
import dev.weft.chat.conversation.StoredDirect;
import dev.weft.chat.store.StoreWrite;
import dev.weft.simulator.chat.ChatTruth.Said;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Once a deletion has arrived, an honest store holds no byte of the text or its edits. It erases nothing else. */
final class ErasureOracle {
    /** How {@link ChatTalk} words every text. */
    private static final Pattern WORDS = Pattern.compile("(group|direct|in a room|edit|reply) [0-9]+\\.");

    private final ChatTruth truth;
    private final ChatWorld world;

    ErasureOracle(ChatWorld world) {
        this.world = world;
        this.truth = world.truth;
    }

    /** Runs after each transaction. */
    void checkStore(ChatMachine machine, List<StoreWrite> writes) {
        if (writes.stream().noneMatch(StoreWrite.ItemAdded.class::isInstance)) {
            return;
        }
        List<Message> held = machine.messages();
        Set<Said> deleted = held.stream()
                .map(Said::of)
                .map(truth.deletions::get)
                .filter(Objects::nonNull)
                .collect(Collectors.toSet());
        for (Message message : held) {
            ChatOracles.require(
                    !message.isErased() || !world.isGood(message.author()) || truth.isDeleted(truth.said(message)),
                    machine,
                    "has erased",
                    truth.said(message),
                    "which nobody deleted");
            if (!deleted.isEmpty()) {
                WORDS.matcher(readable(message))
                        .results()
                        .forEach(words -> ChatOracles.require(
                                !deleted.contains(truth.showing.get(words.group())),
                                machine,
                                "still holds",
                                words.group(),
                                "in",
                                message.id(),
                                "after its deletion"));
            }
        }
    }

    /** All that a message's row gives away, to somebody who also has the machine's keys. */
    private String readable(Message message) {
        if (message instanceof ConversationItem.Group group) {
            return group.text() + new String(group.entry().wire(), StandardCharsets.ISO_8859_1);
        }
        StoredDirect stored = ((ConversationItem.Direct) message).message();
        StoredDirect sent = truth.directs.get(stored.id());
        String sealed = sent != null && Arrays.equals(sent.wire(), stored.wire()) ? sent.text() : "";
        return stored.text() + sealed + new String(stored.wire(), StandardCharsets.ISO_8859_1);
    }
}
