package dev.weft.simulator.chat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.chat.conversation.ConversationItem;
import dev.weft.chat.conversation.Room;
import dev.weft.chat.conversation.Scope;
import dev.weft.chat.conversation.StoredDirect;
import dev.weft.controlplane.identity.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * No text reaches a machine that was not a recipient when it was written, by any operation. Every text contains a word
 * that no other has, and the oracle looks for these words in everything that a machine stores.
 */
final class PrivacyOracle {
    static final String VIOLATION = "was not a recipient";

    private static final Pattern SECRET = Pattern.compile("secret-[0-9]+");

    private final Map<String, Written> bySecret = new HashMap<>();
    private int secrets;

    /** @param recipients grows in a room, because a member may have been added elsewhere just before */
    private record Written(StoredDirect message, Set<NodeId> recipients) {}

    String newSecret() {
        return "secret-" + secrets++;
    }

    void written(String secret, ConversationItem.Message item) {
        StoredDirect message = ((ConversationItem.Direct) item).message();
        bySecret.put(secret, new Written(message, new HashSet<>(List.of(message.from(), message.to()))));
    }

    void check(List<Circle.Chat> chats) {
        for (Circle.Chat chat : chats) {
            chat.core.rooms().all().forEach(this::noteRecipients);
        }
        for (Circle.Chat chat : chats) {
            for (ConversationItem item : chat.store.all(Scope.ALL)) {
                String text = item instanceof ConversationItem.Message message ? message.text() : "";
                SECRET.matcher(text)
                        .results()
                        .forEach(secret -> assertThat(Objects.requireNonNull(bySecret.get(secret.group()))
                                        .recipients())
                                .as("%s %s of %s, but has: %s", chat.name, VIOLATION, secret.group(), text)
                                .contains(chat.id()));
            }
        }
    }

    private void noteRecipients(Room room) {
        for (Written written : bySecret.values()) {
            if (written.message.to().equals(room.id())) {
                room.stays().keySet().stream()
                        .filter(member -> room.isIn(member, written.message.time()))
                        .forEach(written.recipients::add);
            }
        }
    }
}
