package dev.weft.chat.web;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weft.chat.ChatAccess;
import dev.weft.chat.ChatDaemon;
import dev.weft.chat.Inquiry;
import dev.weft.chat.conversation.ChatLimits;
import dev.weft.chat.conversation.ChatRefusedException;
import dev.weft.chat.conversation.ChatView;
import dev.weft.chat.conversation.ConversationItem;
import dev.weft.chat.conversation.MessageId;
import dev.weft.chat.conversation.Person;
import dev.weft.chat.conversation.Position;
import dev.weft.chat.conversation.Scope;
import dev.weft.chat.core.people.PersonConversations;
import dev.weft.chat.text.Addition;
import dev.weft.chat.text.Mentions;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.program.http.Problem;
import dev.weft.program.http.RequestBody;
import dev.weft.program.json.Json;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The daemon's main HTTP routes. */
final class Routes {
    static final int MAX_BODY_BYTES = 256 * 1024;
    static final int MAX_LIMIT = 500;
    /** Maximum number of texts per request. */
    static final int MAX_TEXTS = 100;

    static final int USUAL_LIMIT = 50;

    private static final NodeId NOBODY = new NodeId(0, 0);

    private final ChatDaemon daemon;
    private final String version;
    private final EventRoute events;

    /** Cached so that requests handled together share one instance. Owner thread only. */
    private @Nullable Names names;

    Routes(ChatDaemon daemon, String version, EventRoute events) {
        this.daemon = daemon;
        this.version = version;
        this.events = events;
    }

    void register(RoutesConfig routes) {
        routes.get("/v1/status", context -> answer(context, 200, chat -> PeopleJson.status(chat, version)));
        routes.get("/v1/members", context -> answer(context, 200, PeopleJson::members));
        routes.get("/v1/conversation", this::conversation);
        routes.get("/v1/search", this::search);
        routes.get("/v1/messages/{id}/explain", this::explain);
        routes.post("/v1/messages", this::send);
        routes.post("/v1/direct", this::sendDirect);
        routes.post(
                "/v1/messages/{id}/edit",
                context -> amend(context, Addition.EDITED + said(text(body(context), "text"))));
        routes.post("/v1/messages/{id}/delete", context -> amend(context, Addition.TAKEN_BACK));
        routes.post("/v1/read", this::markRead);
        routes.get("/v1/events", events::listen);
    }

    private void answer(Context context, int status, Inquiry<ObjectNode> inquiry) {
        Answers.give(context, status, daemon.ask(inquiry));
    }

    private void conversation(Context context) {
        String with = context.queryParam("with");
        boolean isPerson = with != null && with.startsWith(Mentions.SIGN);
        Scope named = isPerson ? Scope.ALL : scope(with);
        Position before = parsed(context.queryParam("before"), "before", Position::parse);
        Position after = parsed(context.queryParam("after"), "after", Position::parse);
        int limit = limit(context);
        answer(context, 200, chat -> {
            Scope scope = with != null && isPerson ? talk(chat, with) : named;
            return ConversationJson.of(chat, scope, before, after, limit);
        });
    }

    /** The conversation with a person across all machines; it is empty before the first message. */
    private static Scope talk(ChatAccess chat, String typed) {
        ChatView view = chat.view();
        return new Names(view)
                .otherPerson(typed)
                .flatMap(person -> new PersonConversations(view.self(), view.rooms(), view.people()).with(person))
                .map(room -> Scope.with(room.id()))
                .orElse(Scope.with(NOBODY));
    }

    private void search(Context context) {
        String words = context.queryParam("q");
        if (words == null) {
            throw new Problem(400, "say what to look for: q=WORDS");
        }
        int limit = limit(context);
        answer(context, 200, chat -> {
            ObjectNode found = Json.object();
            ArrayNode items = found.putArray("items");
            ItemJson json = new ItemJson(chat);
            for (ConversationItem item : chat.store().search(words, limit)) {
                items.add(json.of(item));
            }
            return found;
        });
    }

    private void explain(Context context) {
        MessageId id = parsed(context.pathParam("id"), "id", MessageId::parse);
        if (id == null) {
            throw new Problem(404, "name a message");
        }
        answer(context, 200, chat -> ExplainJson.of(chat, id));
    }

    private void send(Context context) throws IOException {
        JsonNode body = body(context);
        List<String> texts = texts(body);
        answer(context, 201, chat -> {
            List<String> parts = parts(chat, body, texts, Scope.GROUP);
            return written(chat, chat.core().sendGroup(parts, chat.now()));
        });
    }

    /** The texts to send: one, or a batch, which costs little more than one. */
    private static List<String> texts(JsonNode body) {
        JsonNode several = body.path("texts");
        if (several.isMissingNode()) {
            return List.of(said(text(body, "text")));
        }
        if (!several.isArray() || several.isEmpty() || several.size() > MAX_TEXTS || body.has("text")) {
            throw new Problem(400, "'texts' is a list of 1 to " + MAX_TEXTS + " texts, and takes the place of 'text'");
        }
        List<String> texts = new ArrayList<>();
        for (JsonNode each : several) {
            if (!each.isTextual()) {
                throw new Problem(400, "'texts' may hold only texts");
            }
            texts.add(said(each.asText()));
        }
        return texts;
    }

    /** Splits the texts into messages, which are written all or not at all. */
    private static List<String> parts(ChatAccess chat, JsonNode body, List<String> texts, Scope with) {
        List<String> parts = new ArrayList<>();
        for (String text : texts) {
            parts.addAll(parts(Replies.text(chat, body, text, with)));
        }
        return parts;
    }

    private static String said(String text) {
        if (text.codePoints().allMatch(Routes::isInvisible)) {
            throw new Problem(400, "cannot send an empty message");
        }
        return text;
    }

    /** Splits a text that is too long for one message. */
    private static List<String> parts(String text) {
        List<String> parts = TextParts.of(text);
        if (parts.size() > TextParts.MAX_PARTS) {
            throw new Problem(
                    413,
                    "the text is too long: at most " + TextParts.MAX_PARTS + " messages of " + ChatLimits.MAX_TEXT_BYTES
                            + " bytes can be sent at once; nothing was sent. Send it as a file");
        }
        return parts;
    }

    private static boolean isInvisible(int point) {
        return Character.isWhitespace(point)
                || Character.isSpaceChar(point)
                || Character.getType(point) == Character.FORMAT
                || Character.getType(point) == Character.CONTROL;
    }

    /** The first item as JSON, with the ids of all items if there are several. */
    private ObjectNode written(ChatAccess chat, List<? extends ConversationItem> items) {
        names = names == null ? new Names(chat.view()) : names.updatedTo(chat.view());
        ObjectNode first = new ItemJson(chat, names).of(items.get(0));
        if (items.size() > 1) {
            ArrayNode ids = first.putArray("parts");
            items.forEach(item -> ids.add(item.key()));
        }
        return first;
    }

    private void sendDirect(Context context) throws IOException {
        JsonNode body = body(context);
        String to = text(body, "to");
        List<String> texts = texts(body);
        answer(context, 201, chat -> {
            NodeId receiver = receiver(chat, to);
            List<String> parts = parts(chat, body, texts, Scope.with(receiver));
            return written(chat, sent(chat, receiver, parts));
        });
    }

    /** Resolves the recipient. A person's machines are reached through a room, which the first message creates. */
    private static NodeId receiver(ChatAccess chat, String to) throws ChatRefusedException {
        ChatView before = chat.core().view();
        PersonConversations talks = new PersonConversations(before.self(), before.rooms(), before.people());
        // Look up the person even when given the room's id: a machine may have been linked since.
        Optional<Person> person = new Names(before)
                .otherPerson(to)
                .or(() -> before.people().stream()
                        .filter(each -> talks.with(each)
                                .filter(room -> room.id().toString().equals(to))
                                .isPresent())
                        .findFirst());
        return person.isPresent()
                ? chat.core().rooms().talkWith(person.get(), before.people(), chat.now())
                : RoomLabels.receiver(chat.view(), to);
    }

    /** Sends to a room or to a single chat. */
    private static List<ConversationItem.Direct> sent(ChatAccess chat, NodeId receiver, List<String> parts)
            throws ChatRefusedException {
        return new RoomLabels(chat.view()).get(receiver).isPresent()
                ? chat.core().sendToRoom(receiver, parts, chat.now())
                : chat.core().sendDirect(receiver, parts, chat.now());
    }

    /** Edits or deletes one of this chat's messages, by replying in the same conversation. */
    private void amend(Context context, String words) {
        MessageId id = parsed(context.pathParam("id"), "id", MessageId::parse);
        if (id == null) {
            throw new Problem(404, "name a message");
        }
        answer(context, 201, chat -> {
            ConversationItem item = chat.store()
                    .item(id)
                    .orElseThrow(() -> new Problem(404, "there is no message " + id + " here, or it was dropped"));
            if (!item.position().author().equals(chat.view().self())
                    || chat.core().additions().isOne(item)) {
                throw new Problem(409, "only messages that were written here can be changed");
            }
            List<String> text = List.of(Replies.to(chat, item, id, words));
            NodeId peer = Scope.of(item).peer();
            return written(chat, peer == null ? chat.core().sendGroup(text, chat.now()) : sent(chat, peer, text));
        });
    }

    private void markRead(Context context) throws IOException {
        JsonNode body = body(context);
        Position upTo = parsed(text(body, "upTo"), "upTo", Position::parse);
        Scope scope = scope(body.path("with").isTextual() ? body.path("with").asText() : null);
        if (upTo == null) {
            throw new Problem(400, "give the position to mark as read: upTo");
        }
        boolean unused = Answers.await(daemon.ask(chat -> {
            chat.core().markRead(scope, upTo, chat.now());
            return true;
        }));
        context.status(204);
    }

    private static Scope scope(@Nullable String with) {
        if (with == null || with.isEmpty()) {
            return Scope.ALL;
        }
        if (with.equals("group")) {
            return Scope.GROUP;
        }
        NodeId peer = parsed(with, "with", NodeId::parse);
        return peer == null ? Scope.ALL : Scope.with(peer);
    }

    private static <T> @Nullable T parsed(@Nullable String text, String name, Function<String, T> parser) {
        if (text == null || text.isEmpty()) {
            return null;
        }
        try {
            return parser.apply(text);
        } catch (IllegalArgumentException e) {
            throw new Problem(400, name + ": " + e.getMessage());
        }
    }

    private static int limit(Context context) {
        String text = context.queryParam("limit");
        try {
            int limit = text == null ? USUAL_LIMIT : Integer.parseInt(text);
            if (limit >= 1 && limit <= MAX_LIMIT) {
                return limit;
            }
        } catch (NumberFormatException e) {
            throw new Problem(400, "limit: '" + text + "' is not a number");
        }
        throw new Problem(400, "limit: 1 to " + MAX_LIMIT);
    }

    static JsonNode body(Context context) throws IOException {
        if (context.contentType() == null) {
            throw new Problem(415, "send JSON, with Content-Type: application/json");
        }
        return RequestBody.read(context, JsonNode.class, MAX_BODY_BYTES);
    }

    static String text(JsonNode body, String field) {
        JsonNode value = body.path(field);
        if (!value.isTextual()) {
            throw new Problem(400, "the body needs the string field '" + field + "'");
        }
        return value.asText();
    }
}
