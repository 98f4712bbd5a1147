package dev.weft.chat.web;

import dev.weft.chat.ChatAccess;
import dev.weft.chat.conversation.ConversationItem;
import dev.weft.chat.conversation.ConversationItem.Message;
import dev.weft.chat.conversation.MessageId;
import dev.weft.chat.text.Content;
import dev.weft.program.http.Problem;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Resolves a message's id, given in full or in the short form that commands print. */
final class MessageLookup {
    private static final Pattern SHORT_GROUP_ID = Pattern.compile("[a-z2-7]{8}/[1-9][0-9]{0,12}");
    private static final Pattern SHORT_DIRECT_ID = Pattern.compile("[0-9a-f]{8,31}");

    private MessageLookup() {}

    /**
     * @param field the name of the request's field, for errors
     * @throws Problem if the text is no id, or not exactly one stored message has it
     */
    static Message find(ChatAccess chat, String field, String typed) {
        return lookUp(chat, field, typed.strip())
                .orElseThrow(() -> new Problem(404, "there is no message " + typed + " here, or it was dropped"));
    }

    private static Optional<Message> lookUp(ChatAccess chat, String field, String id) {
        if (SHORT_GROUP_ID.matcher(id).matches()) {
            return chat.core().targets().find(new Content.Target("", id));
        }
        if (SHORT_DIRECT_ID.matcher(id).matches()) {
            List<ConversationItem.Direct> found = chat.store().directsBetween(padded(id, "0"), padded(id, "f"), 2);
            if (found.size() > 1) {
                throw new Problem(
                        409,
                        "the ids of several messages start with " + id
                                + ": use the full id, which 'weft-chat log --json' shows");
            }
            return found.stream().map(Message.class::cast).findFirst();
        }
        try {
            return chat.store().item(MessageId.parse(id)).map(Message.class::cast);
        } catch (IllegalArgumentException e) {
            throw new Problem(400, field + ": " + e.getMessage());
        }
    }

    private static MessageId.Direct padded(String prefix, String digit) {
        return (MessageId.Direct) MessageId.parse(prefix + digit.repeat(2 * MessageId.Direct.BYTES - prefix.length()));
    }
}
