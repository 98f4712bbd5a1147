package dev.weft.chat.web;

import dev.weft.chat.ChatAccess;
import dev.weft.chat.conversation.ChatView;
import dev.weft.chat.conversation.ChatView.MemberView;
import dev.weft.chat.conversation.ConversationItem;
import dev.weft.chat.conversation.DirectState;
import dev.weft.chat.conversation.Evidence;
import dev.weft.chat.conversation.Gap;
import dev.weft.chat.conversation.Original;
import dev.weft.chat.conversation.Room;
import dev.weft.chat.conversation.StoredDirect;
import dev.weft.chat.store.ChatStore;
import dev.weft.chat.store.StoreWrite;
import dev.weft.controlplane.feed.HybridTime;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.program.json.Json;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Conversation items as JSON. */
final class ItemJson {
    private final NodeId self;
    private final ChatAccess chat;
    private final ChatView view;
    private final ChatStore store;
    private final Names names;
    private final ContentJson content;

    ItemJson(ChatAccess chat) {
        this(chat, new Names(chat.view()));
    }

    ItemJson(ChatAccess chat, Names names) {
        this.self = chat.view().self();
        this.chat = chat;
        this.view = chat.view();
        this.store = chat.store();
        this.names = names;
        this.content = new ContentJson(chat, names);
    }

    ObjectNode of(ConversationItem item) {
        ObjectNode json = Json.object().put("id", item.key());
        switch (item) {
            case ConversationItem.Group group -> message(json, group);
            case ConversationItem.Direct direct when direct.message().isToRoom() -> toRoom(json, direct);
            case ConversationItem.Direct direct -> direct(json, direct);
            case ConversationItem.Membership membership -> membership(json, membership);
        }
        if (item instanceof ConversationItem.Message message
                && message.author().equals(self)
                && json.has("takenBack")) {
            deletion(json, message);
        }
        return json.put("order", item.position().text()).put("arrival", item.arrival());
    }

    /** Tells the author how far the deletion has come. */
    private void deletion(ObjectNode json, ConversationItem.Message deleted) {
        ObjectNode deletion = json.putObject("deletion");
        chat.core().additions().deletionsOf(deleted.asTarget("").keys(), self).keySet().stream()
                .findFirst()
                .flatMap(store::item)
                .ifPresent(carrier -> deletion.setAll(of(carrier).retain("marks", "state", "stateReason")));
    }

    /** Names those recipients of an own message whose chats only hide what is deleted. */
    private void cannotErase(ObjectNode json, List<NodeId> readers) {
        readers.stream()
                .filter(reader -> !chat.core().erases(reader))
                .forEach(reader -> json.withArray("cannotErase").add(names.where(reader)));
    }

    private void message(ObjectNode json, ConversationItem.Group group) {
        NodeId author = group.entry().author();
        json.put("kind", "message").put("at", Json.time(group.writtenAtMillis()));
        json.set("author", names.party(author));
        List<NodeId> readers = names.others().stream()
                .map(MemberView::chatId)
                .filter(Objects::nonNull)
                .toList();
        content.add(json, group, readers);
        json.put("sequence", group.entry().sequence());
        ArrayNode parents = json.putArray("parents");
        group.parents().forEach(parent -> parents.add(parent.toString()));
        // Messages are stored only after their signature is verified.
        json.put("verified", true);
        json.put("origin", group.origin().word());
        if (author.equals(self)) {
            cannotErase(json, readers);
            json.set(
                    "marks",
                    marks(
                            readers,
                            store.heldElsewhere(group.entry().sequence()).stream()
                                    .map(StoreWrite.HeldElsewhere::peer)
                                    .collect(Collectors.toSet())));
        }
        if (names.member(author).filter(MemberView::isForked).isPresent()
                && Original.of(group.entry()).sequence() != group.entry().sequence()) {
            json.put("sentAgain", true);
        }
        if (group.clockOffMillis() != 0) {
            json.put("clockOff", clockOff(group.clockOffMillis()));
        }
        json.put("unread", group.isUnread());
    }

    private ObjectNode marks(List<NodeId> others, Set<NodeId> holders) {
        ObjectNode marks = Json.object();
        ArrayNode missing = Json.array();
        int stored = 0;
        for (NodeId other : others) {
            if (holders.contains(other)) {
                stored++;
            } else {
                missing.add(names.json(other)
                        .put("why", names.member(other).map(ItemJson::why).orElse("its chat is not known here")));
            }
        }
        marks.put("stored", stored).put("of", others.size());
        marks.set("missing", missing);
        return marks;
    }

    private static String why(MemberView other) {
        if (other.isReplaced()) {
            return "its chat was reinstalled, and has to be added to the room again";
        }
        if (other.isConnected()) {
            return "online, but has not confirmed it yet";
        }
        if (other.status().isPresent()) {
            return "not connected";
        }
        return (other.status().isGone() ? other.status().word() : "offline")
                + (other.reason().isEmpty() ? "" : ": " + other.reason());
    }

    private static String clockOff(long millis) {
        Duration off = Duration.ofMillis(Math.abs(millis));
        String amount = off.toHours() > 0 ? off.toHours() + "h" : off.toMinutes() + "min";
        return (millis > 0 ? "+" : "-") + amount;
    }

    private void direct(ObjectNode json, ConversationItem.Direct item) {
        StoredDirect message = item.message();
        json.put("kind", "direct").put("at", Json.time(message.writtenAtMillis()));
        json.set("author", names.party(message.from()));
        json.set("to", names.party(message.to()));
        content.add(json, item, List.of(message.to()));
        if (message.isOutgoing()) {
            json.put("state", message.state().word()).put("stateReason", message.reason());
            List<Evidence> evidence = store.evidence(message.id());
            if (message.state() != DirectState.EXPIRED
                    || evidence.stream().anyMatch(line -> line.what() == Evidence.What.SENT)) {
                cannotErase(json, List.of(message.to()));
            }
            if (!evidence.isEmpty()) {
                json.put("stateAt", Json.time(evidence.getLast().atMillis()));
            }
            if (message.state() == DirectState.DELIVERED) {
                evidence.stream()
                        .filter(line -> line.what() == Evidence.What.RECEIPT)
                        .findFirst()
                        .ifPresent(line -> json.put("receiptAt", Json.time(line.atMillis())));
            }
        }
        json.put("unread", item.isUnread());
    }

    private void toRoom(ObjectNode json, ConversationItem.Direct item) {
        StoredDirect message = item.message();
        Room room = new RoomLabels(view).get(message.to()).orElse(null);
        json.put("kind", "room").put("at", Json.time(message.writtenAtMillis()));
        if (room != null) {
            json.set("room", new RoomJson(chat).named(room));
        }
        json.set("author", names.party(message.from()));

        Set<NodeId> holders = Evidence.storedBy(store.evidence(message.id()));
        List<NodeId> readers = room == null ? List.of() : view.readers(room, message.time(), holders);
        content.add(json, item, readers);
        json.put("verified", true);
        if (message.isOutgoing()) {
            json.set("marks", marks(readers, holders));
            cannotErase(json, readers);
        }
        json.put("unread", item.isUnread());
    }

    private void membership(ObjectNode json, ConversationItem.Membership item) {
        json.put("kind", "membership").put("at", Json.time(item.atMillis()));
        json.put("event", item.change().word());
        String label = names.ofMember(item.member(), item.name());
        json.set(
                "member",
                Json.object()
                        .put("memberId", item.member().toString())
                        .put("name", item.name())
                        .put("label", label));
        json.put("text", label + " " + words(item.change()));
        json.put("reason", item.reason()).put("entry", item.entry());
    }

    private static String words(ConversationItem.Change change) {
        return switch (change) {
            case JOINED -> "joined";
            case LEFT -> "left";
            case FAILED -> "went offline";
            case BACK -> "is back online";
            case REVOKED -> "was removed";
            case REPLACED -> "was reinstalled";
        };
    }

    ObjectNode of(Gap gap) {
        long count = gap.last() - gap.first() + 1;
        String numbers = gap.first() == gap.last() ? "" + gap.first() : gap.first() + "–" + gap.last();
        ObjectNode json = Json.object().put("id", gap.key()).put("kind", "gap");
        json.put("at", Json.time(HybridTime.wallMillis(gap.position().time())));
        json.set("author", names.party(gap.author()));
        json.put("first", gap.first())
                .put("last", gap.last())
                .put("state", gap.state().word());
        json.put("reason", gap.reason());
        Optional.ofNullable(gap.with().peer())
                .flatMap(new RoomLabels(view)::get)
                .ifPresent(room -> json.set("room", new RoomJson(chat).named(room)));
        json.put(
                "text",
                count + " missing from " + names.where(gap.author()) + ", " + numbers + ": "
                        + gap.state().word());
        return json.put("order", gap.position().text());
    }
}
