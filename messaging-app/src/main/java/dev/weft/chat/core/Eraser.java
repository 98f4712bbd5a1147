package dev.weft.chat.core;

import dev.weft.chat.conversation.ConversationItem;
import dev.weft.chat.conversation.ConversationItem.Message;
import dev.weft.chat.conversation.MessageId;
import dev.weft.chat.conversation.StoredDirect;
import dev.weft.chat.conversation.Stubs;
import dev.weft.chat.core.attention.LongTexts;
import dev.weft.chat.core.frame.RoomMessage;
import dev.weft.chat.core.step.CoreContext;
import dev.weft.chat.store.StoreWrite;
import dev.weft.chat.text.Content;
import dev.weft.chat.text.ContentCodec;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.time.Moment;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Replaces deleted messages by their {@link Stubs stubs}, with their copies and their edits, whichever of them and the
 * deletion comes first. What comes after its deletion never reaches the disk.
 */
final class Eraser {
    /** The newest deletions that are carried out at a start, since earlier versions only hid their targets. */
    private static final int MAX_SWEPT = 10_000;

    /** The operations on one message that are examined when it is deleted. */
    private static final int MAX_OPERATIONS = 10_000;

    private final CoreContext context;
    private final Parts parts;
    private final LongTexts longTexts;
    private boolean hasSwept;

    Eraser(CoreContext context, Parts parts) {
        this.context = context;
        this.parts = parts;
        this.longTexts = new LongTexts(context);
    }

    /** What a deletion of this message says of its stub. */
    static String digest(Message message) {
        return Stubs.digest(wire(stub(message, Stubs.textFor(message.text()))));
    }

    /**
     * Anybody may pass on a stub whose digest its author has signed. Deletions of 0.8 have none, so their stubs are
     * taken only from the author itself.
     */
    List<MessageId> backing(Content.Target name, NodeId author, String text, byte[] stub, NodeId from) {
        parts.additions.catchUp();
        Map<MessageId, String> deletions = parts.additions.deletionsOf(name.keys(), author);
        Content content = ContentCodec.decode(text);
        if (!from.equals(author)) {
            deletions.values().retainAll(Set.of(Stubs.digest(stub)));
        } else if (content.isEdit()) {
            deletions.putAll(parts.additions.deletionsOf(content.target().keys(), author));
        }
        return List.copyOf(deletions.keySet());
    }

    /** Erases what the messages of the current step delete, and those among them that are deleted already. */
    void processStep(Moment now) {
        List<Message> came = new ArrayList<>(context.outbox.added().values());
        if (!hasSwept) {
            hasSwept = true;
            context.store.containing(List.of(ContentCodec.deletionSign()), MAX_SWEPT).stream()
                    .map(Message.class::cast)
                    .filter(deletion -> parts.targets
                            .of(deletion)
                            .filter(target -> !target.isErased())
                            .isPresent())
                    .forEach(came::add);
        }
        Map<MessageId, Message> due = new LinkedHashMap<>();
        for (Message message : came) {
            examine(message, due);
            if (message.content().kind() == Content.Kind.DELETION) {
                carryOut(message, due);
            }
        }
        due.values().forEach(message -> erase(message, now));
    }

    private void examine(Message message, Map<MessageId, Message> due) {
        if (isDeleted(message) || quotesDeleted(message)) {
            due.put(message.id(), message);
        }
    }

    private void carryOut(Message deletion, Map<MessageId, Message> due) {
        Content.Target name = deletion.content().target();
        parts.additions.editsOf(name).forEach(id -> context.message(id).ifPresent(edit -> examine(edit, due)));
        for (Message target :
                parts.targets.of(deletion).map(parts.targets::withCopies).orElse(List.of())) {
            if (target.isErased() || !isDeleted(target)) {
                continue;
            }
            // Earlier versions deleted a long text by its first part.
            (longTexts.first(target).id().equals(target.id()) ? longTexts.from(target) : List.of(target))
                    .forEach(part -> due.put(part.id(), part));
            context.store
                    .containing(List.of(ContentCodec.targetSign(target.id().shortText())), MAX_OPERATIONS)
                    .forEach(operation -> examine((Message) operation, due));
        }
    }

    private boolean isDeleted(Message message) {
        Content content = message.content();
        if (!content.isAddition()) {
            return parts.additions.isDeleted(message);
        }
        return content.isEdit()
                && (parts.additions.isDeleted(message)
                        || parts.targets
                                .of(message)
                                .map(target -> parts.additions.isAddition(message) && parts.additions.isDeleted(target))
                                .orElseGet(() -> !parts.additions
                                        .deletionsOf(List.of(content.target().key()), message.author())
                                        .isEmpty()));
    }

    /** Operations of version 0.2 quote their target. One that is still being sent can only be sent as it was sealed. */
    private boolean quotesDeleted(Message operation) {
        return !(operation instanceof ConversationItem.Direct direct
                        && direct.message().state().isOpen())
                && ContentCodec.quote(operation.text()).isPresent()
                && parts.targets
                        .of(operation)
                        .filter(parts.additions::isDeleted)
                        .isPresent();
    }

    private void erase(Message message, Moment now) {
        String text = quotesDeleted(message) && !isDeleted(message)
                ? ContentCodec.encode(message.content())
                : Stubs.textFor(message.text());
        if (text.equals(message.text())) {
            return;
        }
        Message stub = stub(message, text);
        if (context.outbox.added().containsKey(message.id())) {
            context.outbox.replace(stub);
        } else {
            context.outbox.write(new StoreWrite.Erased(message.id(), text, wire(stub)));
        }
        context.counters.count("messages.erased");
        if (stub instanceof ConversationItem.Group group) {
            parts.feeds.replace(group.entry());
        } else if (stub instanceof ConversationItem.Direct direct) {
            parts.directOutbox.erased(direct.message(), now);
        }
        if (stub.isErased()) {
            parts.additions.forget(message);
            parts.files.withdraw(message);
            parts.attention.shown(List.of(message.id()));
        }
    }

    private static Message stub(Message message, String text) {
        if (message instanceof ConversationItem.Group group) {
            return group.erased(text, Stubs.of(group.entry(), text));
        }
        StoredDirect stored = ((ConversationItem.Direct) message).message();
        byte[] wire = stored.isToRoom() ? RoomMessage.stub(stored.wire(), text) : stored.wireHash();
        return new ConversationItem.Direct(message.arrival(), stored.erased(text, wire), message.isUnread());
    }

    private static byte[] wire(Message message) {
        return message instanceof ConversationItem.Group group
                ? group.entry().wire()
                : ((ConversationItem.Direct) message).message().wire();
    }
}
