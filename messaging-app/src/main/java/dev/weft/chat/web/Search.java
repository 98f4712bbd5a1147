package dev.weft.chat.web;

import dev.weft.chat.ChatAccess;
import dev.weft.chat.conversation.ConversationItem;
import dev.weft.chat.conversation.ConversationItem.Message;
import dev.weft.chat.conversation.Position;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Finds messages by their current words. The index also holds words that were edited away or deleted. */
final class Search {
    /** The most matches that are read from the index for one search. */
    private static final int MAX_MATCHES = 8_000;

    private Search() {}

    /** The newest first. */
    static List<Message> find(ChatAccess chat, String words, int limit) {
        for (int wanted = limit; ; wanted = Math.min(MAX_MATCHES, 4 * wanted)) {
            List<ConversationItem> matches = chat.store().search(words, wanted);
            Map<Position, Message> found = new TreeMap<>(Comparator.reverseOrder());
            for (ConversationItem match : matches) {
                ShownMessage carrier = new ShownMessage(chat, (Message) match);
                (carrier.content.isEdit() ? carrier.target() : Optional.of(carrier))
                        .filter(shown -> !shown.isHidden() && shown.isWordedBy(carrier.message.id()))
                        .ifPresent(shown -> found.put(shown.message.position(), shown.message));
            }
            if (found.size() >= limit || matches.size() < wanted || wanted == MAX_MATCHES) {
                return found.values().stream().limit(limit).toList();
            }
        }
    }
}
