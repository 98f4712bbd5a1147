package dev.weft.chat.web;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weft.chat.ChatAccess;
import dev.weft.chat.conversation.ChatView;
import dev.weft.chat.conversation.ConversationItem;
import dev.weft.chat.conversation.MessageId;
import dev.weft.chat.conversation.Scope;
import dev.weft.chat.store.ChatStore;
import dev.weft.chat.text.Reply;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.program.http.Problem;
import dev.weft.program.json.Json;
import java.util.Optional;

/** Builds reply texts, and finds the message that a reply refers to. */
final class Replies {
    private Replies() {}

    /** Prepends a reply header to the text if {@code replyTo} names a message. */
    static String text(ChatAccess chat, JsonNode body, String text, Scope with) {
        String typed = body.path("replyTo").asText();
        if (typed.isEmpty()) {
            return text;
        }
        MessageId id = parse(typed);
        ConversationItem item =
                chat.store().item(id).orElseThrow(() -> new Problem(404, "there is no message " + typed + " here"));
        if (item instanceof ConversationItem.Direct && !Scope.of(item).equals(with)) {
            throw new Problem(400, "reply to this message in its own conversation: others must not read it");
        }
        return to(chat, item, id, text);
    }

    static String to(ChatAccess chat, ConversationItem item, MessageId id, String answer) {
        return Reply.to(new Names(chat.view()).who(author(item)), id.shortText(), words(item), answer);
    }

    private static MessageId parse(String typed) {
        try {
            return MessageId.parse(typed);
        } catch (IllegalArgumentException e) {
            throw new Problem(400, "replyTo: " + e.getMessage());
        }
    }

    /** The message that a text replies to: the stored original if available, otherwise the reply's own quote. */
    static Optional<ObjectNode> json(String text, ChatView view, ChatStore store, Names names) {
        return Reply.in(text).map(reply -> {
            ConversationItem item = find(reply.reference(), view, store).orElse(null);
            ObjectNode json = Json.object();
            if (item != null) {
                json.put("id", item.key());
            }
            return json.put("author", item == null ? reply.author() : names.who(author(item)))
                    .put("text", item == null ? reply.excerpt() : Reply.excerpt(words(item)))
                    .put("answer", reply.answer());
        });
    }

    private static Optional<ConversationItem> find(String reference, ChatView view, ChatStore store) {
        int slash = reference.indexOf('/');
        if (slash < 0) {
            return store.item(MessageId.parse(reference));
        }
        long sequence = Long.parseLong(reference.substring(slash + 1));
        return view.members().stream()
                .map(ChatView.MemberView::chatId)
                .filter(id -> id != null && id.shortText().equals(reference.substring(0, slash)))
                .findFirst()
                .flatMap(author -> store.item(new MessageId.Group(author, sequence)));
    }

    private static NodeId author(ConversationItem item) {
        return item instanceof ConversationItem.Direct direct
                ? direct.message().from()
                : ((ConversationItem.Group) item).entry().author();
    }

    private static String words(ConversationItem item) {
        return item instanceof ConversationItem.Direct direct
                ? direct.message().text()
                : ((ConversationItem.Group) item).text();
    }
}
