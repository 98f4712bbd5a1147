package dev.weft.chat.core.attention;

import dev.weft.chat.conversation.ConversationItem.Message;
import dev.weft.chat.conversation.MessageId;
import dev.weft.chat.conversation.Position;
import dev.weft.chat.conversation.Scope;
import dev.weft.chat.conversation.TextParts;
import dev.weft.chat.core.step.CoreContext;
import dev.weft.chat.store.ChatStore;
import dev.weft.chat.text.Mentions;
import dev.weft.controlplane.identity.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Counts the unread messages as users do: a long text is one, and a mention counts while the current words have it. The
 * store knows which messages are unread; this class remembers those among them that mention the user or belong to a
 * long text.
 */
public final class UnreadTexts {
    /** The newest are kept, and as many unread messages are examined at a start. */
    public static final int MAX_NOTED = 10_000;

    private final CoreContext context;
    private final Additions additions;
    private final NavigableMap<Position, Note> notes = new TreeMap<>();

    /** An unread message that mentions the user; of a long text, the first such part. */
    public record Mention(MessageId id, Scope with, Position position) {}

    private record Note(Mention place, boolean isMention, boolean mayContinue, long writtenAtMillis) {}

    UnreadTexts(CoreContext context, Additions additions) {
        this.context = context;
        this.additions = additions;
    }

    /** The store's counts, less the later parts of long texts. */
    public ChatStore.Unread counts() {
        ChatStore.Unread stored = context.store.unread();
        long group = stored.group();
        Map<NodeId, Long> direct = new TreeMap<>(stored.direct());
        for (Note note : notes.values()) {
            if (continues(note.place.position, note.writtenAtMillis)) {
                NodeId peer = note.place.with.peer();
                if (peer == null) {
                    group--;
                } else {
                    direct.computeIfPresent(peer, (id, count) -> count - 1);
                }
            }
        }
        return new ChatStore.Unread(group, direct, stored.givenUp());
    }

    /** The unread mentions in a part of the conversation, oldest first, whether or not it is muted. */
    public List<Mention> mentions(Scope scope) {
        Map<NodeId, Mention> ofCurrentText = new HashMap<>();
        List<Mention> found = new ArrayList<>();
        for (Note note : notes.values()) {
            Mention place = note.place;
            if (!continues(place.position, note.writtenAtMillis)) {
                ofCurrentText.remove(place.position.author());
            }
            if (note.isMention
                    && ofCurrentText.putIfAbsent(place.position.author(), place) == null
                    && (scope.equals(Scope.ALL) || scope.equals(place.with))) {
                found.add(place);
            }
        }
        return found;
    }

    /** Whether the message at this position is a later part of an unread text. */
    boolean continues(Position position, long writtenAtMillis) {
        return notes
                .subMap(
                        new Position(position.time() - 1, position.author(), 0),
                        new Position(position.time() - 1, position.author(), Long.MAX_VALUE))
                .values()
                .stream()
                .anyMatch(before -> before.mayContinue && before.writtenAtMillis == writtenAtMillis);
    }

    /** Takes note of an unread message as it now reads, and returns whether it mentions the user. */
    boolean note(Message message, Mentions.Callee self) {
        Position position = message.position();
        boolean isMention = self.isCalled(additions.current(message));
        boolean mayContinue = TextParts.mayContinue(message.text());
        notes.remove(position);
        if (isMention || mayContinue || continues(position, message.writtenAtMillis())) {
            Mention place = new Mention(message.id(), Scope.of(message), position);
            notes.put(position, new Note(place, isMention, mayContinue, message.writtenAtMillis()));
            if (notes.size() > MAX_NOTED) {
                notes.pollFirstEntry();
            }
        }
        return isMention;
    }

    void forget(Predicate<Mention> isGone) {
        notes.values().removeIf(note -> isGone.test(note.place));
    }
}
