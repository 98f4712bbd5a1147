package dev.weft.chat.web;

import dev.weft.chat.ChatAccess;
import dev.weft.chat.ChatListener;
import dev.weft.chat.conversation.ConversationItem;
import dev.weft.chat.conversation.Gap;
import dev.weft.chat.conversation.MessageId;
import dev.weft.chat.conversation.Person;
import dev.weft.chat.conversation.Room;
import dev.weft.chat.conversation.Scope;
import dev.weft.chat.core.attention.LongTexts;
import dev.weft.chat.core.step.Notice;
import dev.weft.chat.text.Content;
import dev.weft.chat.text.ContentCodec;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.program.http.EventHistory;
import dev.weft.program.json.Json;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Turns notices into events, and keeps the newest for listeners that reconnect. Everything but counting runs on the
 * owner thread, so that no change is lost between a listener's reads and its events.
 */
final class EventHub implements ChatListener {
    /** If one report or change concerns more messages than this, listeners are told to load everything anew. */
    static final int MAX_MARKED = 100;

    private final String version;
    private final EventHistory history;
    private final Set<EventQueue> listeners = new LinkedHashSet<>();
    private final Map<String, String> gaps = new HashMap<>();
    private int unheard = EventHistory.CAPACITY;
    private final Map<NodeId, Room> rooms = new HashMap<>();
    private List<Person> people = List.of();
    /** What was last emitted of members, rooms and status. */
    private final Map<String, String> settled = new HashMap<>();

    private boolean areManyChanged;
    private volatile boolean dirty;
    private volatile Consumer<String> notificationConsumer = json -> {};

    EventHub(String run, String version) {
        this.history = new EventHistory(run);
        this.version = version;
    }

    /** Subscribes a listener, first replaying the events it missed. */
    void join(EventQueue listener, @Nullable String lastEventId, ChatAccess chat) {
        if (isAsleep()) {
            gaps.clear();
            ItemJson json = new ItemJson(chat);
            chat.view().gaps().forEach(gap -> gaps.put(gap.key(), Json.text(json.of(gap))));
            chat.view().rooms().forEach(room -> rooms.put(room.id(), room));
            people = chat.view().people();
        }
        unheard = 0;
        if (lastEventId != null) {
            Optional<List<byte[]>> missed = history.after(lastEventId);
            if (missed.isPresent()) {
                missed.get().forEach(listener::offer);
            } else {
                listener.offer(history.outside("reset", "{\"reason\":\"gone\"}"));
            }
        }
        listeners.add(listener);
    }

    void onNotification(Consumer<String> taker) {
        notificationConsumer = taker;
    }

    void leave(EventQueue listener) {
        listeners.remove(listener);
    }

    @Override
    public boolean isWatched() {
        return !listeners.isEmpty();
    }

    /** Whether there has been no listener for so long that none can resume from the history. */
    private boolean isAsleep() {
        return listeners.isEmpty() && unheard >= EventHistory.CAPACITY;
    }

    @Override
    public void happened(List<Notice> notices, ChatAccess chat) {
        for (Notice notice : notices) {
            if (notice instanceof Notice.Notified notified) {
                String json = Json.text(NotificationJson.of(notified, chat));
                notificationConsumer.accept(json);
                if (!isAsleep()) {
                    emit("notification", json);
                }
            }
        }
        if (isAsleep()) {
            history.skip();
            return;
        }
        if (notices.stream().anyMatch(notice -> notice instanceof Notice.ItemAdded added && isDeletion(added.item()))) {
            // The kept events hold the deleted text.
            history.skip();
        }
        ItemJson json = new ItemJson(chat);
        for (Notice notice : notices) {
            switch (notice) {
                case Notice.ItemAdded added -> emit("item", Json.text(json.of(added.item())));
                case Notice.DirectMoved moved -> resend(moved.id(), json, chat);
                case Notice.FileMoved moved -> resend(moved.message(), json, chat);
                case Notice.MessageMarked marked -> resend(marked.message(), json, chat);
                case Notice.HeldElsewhere held -> marked(held, json, chat);
                case Notice.MarkedRead read -> emit("read", Json.text(read(read)));
                case Notice.Shown shown -> {
                    ObjectNode read = Json.object();
                    shown.messages().stream().map(MessageId::toString).forEach(read.putArray("ids")::add);
                    emit("shown", Json.text(read));
                }
                case Notice.Dropped(NodeId author, long base) ->
                    emit(
                            "expired",
                            Json.text(Json.object()
                                    .put("author", author.toString())
                                    .put("below", base)));
                case Notice.ViewChanged _ -> {
                    gaps(json, chat);
                    rooms(chat);
                }
                case Notice.Notified _ -> {}
            }
        }
        affectedByChanges(notices, chat).forEach(item -> emit("item", Json.text(json.of(item))));
        dirty = true;
    }

    /** A deleted message shows the delivery of its deletion, and so is resent with it. */
    private void resend(MessageId id, ItemJson json, ChatAccess chat) {
        chat.store().item(id).ifPresent(item -> {
            emit("item", Json.text(json.of(item)));
            if (isDeletion(item)) {
                chat.core()
                        .targets()
                        .of((ConversationItem.Message) item)
                        .ifPresent(target -> emit("item", Json.text(json.of(target))));
            }
        });
    }

    private static boolean isDeletion(ConversationItem item) {
        return item instanceof ConversationItem.Message message
                && message.content().kind() == Content.Kind.DELETION;
    }

    /** The later parts of messages that were just edited or deleted, and the replies that quote those messages. */
    private List<ConversationItem> affectedByChanges(List<Notice> notices, ChatAccess chat) {
        Map<String, ConversationItem.Message> changed = new LinkedHashMap<>();
        for (Notice notice : notices) {
            if (notice instanceof Notice.ItemAdded added
                    && added.item() instanceof ConversationItem.Message message
                    && changed.size() < MAX_MARKED) {
                Content content = message.content();
                if (content.isAddition() && content.kind() != Content.Kind.REACTION) {
                    chat.core().targets().of(message).ifPresent(target -> {
                        changed.put(ContentCodec.targetSign(content.target().reference()), target);
                        changed.put(ContentCodec.targetSign(target.id().shortText()), target);
                    });
                }
            }
        }
        List<ConversationItem> affected = new ArrayList<>();
        if (!changed.isEmpty()) {
            LongTexts longTexts = new LongTexts(chat.store());
            changed.values()
                    .forEach(target -> longTexts.from(target).stream()
                            .skip(1)
                            .filter(part -> !changed.containsKey(
                                    ContentCodec.targetSign(part.id().shortText())))
                            .forEach(affected::add));
            List<ConversationItem> naming = chat.store().containing(List.copyOf(changed.keySet()), MAX_MARKED);
            areManyChanged |= Math.max(changed.size(), naming.size()) >= MAX_MARKED;
            naming.stream()
                    .filter(item -> !chat.core().additions().isAddition(item))
                    .forEach(affected::add);
        }
        return affected;
    }

    private static ObjectNode read(Notice.MarkedRead read) {
        ObjectNode json = Json.object().put("upTo", read.upTo().text());
        return read.scope().equals(Scope.ALL)
                ? json
                : json.put("with", read.scope().text());
    }

    private void marked(Notice.HeldElsewhere held, ItemJson json, ChatAccess chat) {
        areManyChanged |= held.last() - held.first() >= MAX_MARKED;
        for (long sequence = Math.max(held.first(), held.last() - MAX_MARKED + 1);
                sequence <= held.last();
                sequence++) {
            resend(new MessageId.Group(chat.view().self(), sequence), json, chat);
        }
    }

    private void gaps(ItemJson json, ChatAccess chat) {
        Map<String, String> now = new HashMap<>();
        for (Gap gap : chat.view().gaps()) {
            String text = Json.text(json.of(gap));
            now.put(gap.key(), text);
            if (!text.equals(gaps.get(gap.key()))) {
                emit("item", text);
            }
        }
        for (String key : gaps.keySet()) {
            if (!now.containsKey(key)) {
                emit("item-gone", Json.text(Json.object().put("id", key)));
            }
        }
        gaps.clear();
        gaps.putAll(now);
    }

    /** Emits the room events that are new since the last call. */
    private void rooms(ChatAccess chat) {
        for (Room room : chat.view().rooms()) {
            Room before = rooms.put(room.id(), room);
            if (!room.equals(before)) {
                RoomJson json = new RoomJson(chat);
                room.events().stream()
                        .filter(event -> before == null || !before.events().contains(event))
                        .forEach(event -> emit("item", Json.text(json.event(room, event))));
            }
        }
    }

    /** Makes listeners reload when people change, since their names appear throughout the conversation. */
    private void people(ChatAccess chat) {
        List<Person> now = chat.view().people();
        if (!now.equals(people)) {
            people = now;
            emit("reset", "{\"reason\":\"people\"}");
        }
    }

    boolean isDirty() {
        return dirty;
    }

    /** Emits members, rooms and status if they changed. Called only periodically, since they can change often. */
    void settle(ChatAccess chat) {
        dirty = false;
        if (isAsleep()) {
            return;
        }
        people(chat);
        if (areManyChanged) {
            areManyChanged = false;
            emit("reset", "{\"reason\":\"many\"}");
        }
        emitIfChanged("members", PeopleJson.members(chat));
        emitIfChanged("rooms", RoomJson.all(chat));
        emitIfChanged("status", PeopleJson.status(chat, version, Set.of()));
    }

    private void emitIfChanged(String name, ObjectNode state) {
        String text = Json.text(state);
        if (!text.equals(settled.put(name, text))) {
            emit(name, text);
        }
    }

    @Override
    public void restarted() {
        emit("reset", "{\"reason\":\"restarted\"}");
    }

    private void emit(String name, String data) {
        byte[] event = history.add(name, data);
        unheard = listeners.isEmpty() ? unheard + 1 : 0;
        listeners.removeIf(listener -> !listener.offer(event));
    }
}
