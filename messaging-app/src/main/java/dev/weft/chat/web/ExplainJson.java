package dev.weft.chat.web;

import dev.weft.chat.ChatAccess;
import dev.weft.chat.conversation.ConversationItem;
import dev.weft.chat.conversation.ConversationItem.Membership;
import dev.weft.chat.conversation.Evidence;
import dev.weft.chat.conversation.MessageId;
import dev.weft.chat.conversation.Origin;
import dev.weft.chat.store.StoreWrite;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.program.http.Problem;
import dev.weft.program.json.Json;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The causal chain of one message: what happened to it, and to the members meanwhile. */
final class ExplainJson {
    private static final int MAX_MEMBERSHIPS = 200;
    /** Items other than messages, which have no history. */
    private static final Pattern EVENT_ID = Pattern.compile("(membership|gap|room)-.*");

    private static final Pattern MEMBERSHIP_ID = Pattern.compile("membership-([0-9]{1,18})");

    private final ChatAccess chat;
    private final Names names;
    private final List<Line> lines = new ArrayList<>();

    private record Line(
            long atMillis, String what, @Nullable NodeId peer, long connection, String detail, String entry) {}

    private ExplainJson(ChatAccess chat) {
        this.chat = chat;
        this.names = new Names(chat.view());
    }

    /** @throws Problem when no item has this id */
    static ObjectNode of(ChatAccess chat, String id) {
        if (!EVENT_ID.matcher(id).matches()) {
            return of(chat, MessageLookup.find(chat, "id", id));
        }
        Matcher membership = MEMBERSHIP_ID.matcher(id);
        Stream<ObjectNode> candidates = membership.matches()
                ? chat.store().arrivedAfter(Long.parseLong(membership.group(1)) - 1, 1).stream()
                        .map(new ItemJson(chat)::of)
                : ConversationJson.unstored(chat);
        ObjectNode answer = Json.object();
        answer.set(
                "item",
                candidates
                        .filter(item -> item.path("id").asString().equals(id))
                        .findFirst()
                        .orElseThrow(() -> new Problem(404, "there is no item " + id + " here any more")));
        answer.set("events", Json.array());
        return answer;
    }

    private static ObjectNode of(ChatAccess chat, ConversationItem.Message item) {
        ExplainJson explain = new ExplainJson(chat);
        explain.collect(item, item.id());
        ObjectNode answer = Json.object();
        answer.set("item", new ItemJson(chat).of(item));
        ArrayNode events = answer.putArray("events");
        explain.lines.forEach(line -> events.add(explain.json(line)));
        return answer;
    }

    private void collect(ConversationItem item, MessageId id) {
        for (Evidence evidence : chat.store().evidence(id)) {
            lines.add(new Line(
                    evidence.atMillis(),
                    evidence.what().word(),
                    evidence.peer(),
                    evidence.connection(),
                    evidence.detail(),
                    ""));
        }
        if (item instanceof ConversationItem.Group group) {
            came(group);
            if (group.entry().author().equals(chat.view().self())) {
                for (StoreWrite.HeldElsewhere held :
                        chat.store().heldElsewhere(group.entry().sequence())) {
                    lines.add(new Line(
                            held.atMillis(),
                            "stored-by",
                            held.peer(),
                            held.connection(),
                            "the peer reports that it has stored the message",
                            ""));
                }
            }
        }
        lines.sort(Comparator.comparingLong(Line::atMillis));
        if (!lines.isEmpty()) {
            long from = lines.get(0).atMillis();
            long last = lines.getLast().atMillis();
            long to = isOver(item) ? last : Math.max(last, chat.now().wallMillis());
            // On equal timestamps, membership changes go first, since they may be the cause.
            int own = lines.size();
            chat.store().memberships(from, to, MAX_MEMBERSHIPS).forEach(this::membership);
            Collections.rotate(lines, lines.size() - own);
            lines.sort(Comparator.comparingLong(Line::atMillis));
        }
    }

    /** Whether delivery is finished; if not, membership changes up to now are relevant. */
    private boolean isOver(ConversationItem item) {
        if (item instanceof ConversationItem.Direct direct) {
            return !direct.message().isOutgoing() || !direct.message().state().isOpen();
        }
        return !(item instanceof ConversationItem.Group group)
                || !group.entry().author().equals(chat.view().self())
                || chat.store().heldElsewhere(group.entry().sequence()).size()
                        >= names.others().size();
    }

    /** Adds the arrival details stored in the item itself. */
    private void came(ConversationItem.Group group) {
        boolean isOwn = group.origin() == Origin.WRITTEN;
        boolean hasWrittenLine = lines.stream().anyMatch(line -> line.what.equals(Evidence.What.WRITTEN.word()));
        if (!(isOwn && hasWrittenLine)) {
            // On equal timestamps, this goes first, since the other events follow from it.
            lines.add(
                    0,
                    new Line(
                            group.storedAtMillis(),
                            isOwn ? "written" : group.origin() == Origin.LIVE ? "received" : "recovered",
                            isOwn ? null : group.from(),
                            group.connection(),
                            isOwn ? "written and stored here" : "its signature was verified, and it was stored",
                            ""));
        }
    }

    private void membership(Membership item) {
        lines.add(new Line(
                item.atMillis(),
                "member-" + item.change().word(),
                null,
                0,
                names.ofMember(item.member(), item.name()) + (item.reason().isEmpty() ? "" : ": " + item.reason()),
                item.entry()));
    }

    private ObjectNode json(Line line) {
        ObjectNode json = Json.object().put("at", Json.time(line.atMillis)).put("what", line.what);
        if (line.peer != null) {
            json.set("peer", names.json(line.peer));
        }
        if (line.connection != 0) {
            json.put("connection", line.connection);
        }
        json.put("detail", line.detail);
        if (!line.entry.isEmpty()) {
            json.put("entry", line.entry);
        }
        return json;
    }
}
