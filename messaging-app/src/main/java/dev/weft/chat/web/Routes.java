package dev.weft.chat.web;

import dev.weft.chat.ChatAccess;
import dev.weft.chat.ChatDaemon;
import dev.weft.chat.Inquiry;
import dev.weft.chat.conversation.ChatView;
import dev.weft.chat.conversation.MessageId;
import dev.weft.chat.conversation.Position;
import dev.weft.chat.conversation.Scope;
import dev.weft.chat.core.people.PersonConversations;
import dev.weft.chat.text.Mentions;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.program.http.Problem;
import dev.weft.program.http.RequestBody;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The daemon's main HTTP routes. */
final class Routes {
    static final int MAX_BODY_BYTES = 256 * 1024;
    static final int MAX_LIMIT = 500;

    static final int DEFAULT_LIMIT = 50;

    private final ChatDaemon daemon;
    private final String version;
    private final EventRoute events;

    Routes(ChatDaemon daemon, String version, EventRoute events) {
        this.daemon = daemon;
        this.version = version;
        this.events = events;
    }

    void register(RoutesConfig routes) {
        routes.get("/v1/status", this::status);
        routes.get("/v1/members", context -> answer(context, 200, PeopleJson::members));
        routes.get("/v1/conversation", this::conversation);
        routes.get("/v1/arrivals", this::arrivals);
        routes.get("/v1/search", this::search);
        routes.get("/v1/messages/{id}/explain", this::explain);
        new WritingRoutes(daemon).register(routes);
        routes.post("/v1/read", this::markRead);
        routes.get("/v1/events", events::listen);
    }

    private void answer(Context context, int status, Inquiry<ObjectNode> inquiry) {
        Answers.give(context, status, daemon.ask(inquiry));
    }

    /** The rules are consulted only on request, because the screens fetch the status after every change. */
    private void status(Context context) {
        Set<NodeId> blocked = "true".equals(context.queryParam("rules"))
                ? daemon.blocked(Answers.await(daemon.ask(PeopleJson::unconnected)))
                : Set.of();
        answer(context, 200, chat -> PeopleJson.status(chat, version, blocked));
    }

    private void conversation(Context context) {
        String with = context.queryParam("with");
        Position before = parsed(context.queryParam("before"), "before", Position::parse);
        Position after = parsed(context.queryParam("after"), "after", Position::parse);
        int limit = limit(context);
        answer(context, 200, chat -> ConversationJson.of(chat, scopes(chat, with), before, after, limit));
    }

    /**
     * The parts of a conversation. That with a person, named as {@code @ann} or by its room, includes the direct
     * messages exchanged with each of the person's machines.
     */
    private static List<Scope> scopes(ChatAccess chat, @Nullable String with) {
        ChatView view = chat.view();
        PersonConversations talks = new PersonConversations(view.self(), view.rooms(), view.people());
        if (with != null && with.startsWith(Mentions.SIGN)) {
            return new Names(view).otherPerson(with).map(talks::scopes).orElse(List.of());
        }
        Scope scope = scope(with);
        return Optional.ofNullable(scope.peer())
                .flatMap(new RoomLabels(view)::get)
                .flatMap(talks::with)
                .map(talks::scopes)
                .orElse(List.of(scope));
    }

    private void arrivals(Context context) {
        Long after = parsed(context.queryParam("after"), "after", Long::valueOf);
        int limit = limit(context);
        answer(
                context,
                200,
                chat -> ConversationJson.arrivedAfter(
                        chat, after == null ? chat.core().lastArrival() : after, limit));
    }

    private void search(Context context) {
        String words = context.queryParam("q");
        if (words == null) {
            throw new Problem(400, "say what to look for: q=WORDS");
        }
        int limit = limit(context);
        Position before = parsed(context.queryParam("before"), "before", Position::parse);
        answer(context, 200, chat -> Search.page(chat, words, before, limit));
    }

    private void explain(Context context) {
        String id = context.pathParam("id");
        answer(context, 200, chat -> ExplainJson.of(chat, id));
    }

    private void markRead(Context context) throws IOException {
        JsonNode body = body(context);
        Answers.await(daemon.ask(body.has("ids") ? markShown(body.path("ids")) : markAll(body)));
        context.status(204);
    }

    private static Inquiry<Boolean> markShown(JsonNode given) {
        if (!given.isArray() || given.size() > MAX_LIMIT) {
            throw new Problem(400, "'ids' is a list of at most " + MAX_LIMIT + " ids of messages");
        }
        List<MessageId> ids = new ArrayList<>();
        given.forEach(id -> Optional.ofNullable(parsed(id.asString(), "ids", MessageId::parse))
                .ifPresent(ids::add));
        return chat -> {
            chat.core().markShown(ids, chat.now());
            return true;
        };
    }

    private static Inquiry<Boolean> markAll(JsonNode body) {
        Position upTo = parsed(text(body, "upTo"), "upTo", Position::parse);
        String with = body.path("with").isString() ? body.path("with").asString() : null;
        if (upTo == null) {
            throw new Problem(400, "give the position to mark as read: upTo");
        }
        return chat -> {
            scopes(chat, with).forEach(scope -> chat.core().markRead(scope, upTo, chat.now()));
            return true;
        };
    }

    private static Scope scope(@Nullable String with) {
        if ("group".equals(with)) {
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
            int limit = text == null ? DEFAULT_LIMIT : Integer.parseInt(text);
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
        if (!value.isString()) {
            throw new Problem(400, "the body needs the string field '" + field + "'");
        }
        return value.asString();
    }
}
