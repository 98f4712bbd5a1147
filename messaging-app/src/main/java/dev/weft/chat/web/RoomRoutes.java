package dev.weft.chat.web;

import dev.weft.chat.ChatAccess;
import dev.weft.chat.ChatDaemon;
import dev.weft.chat.Inquiry;
import dev.weft.chat.conversation.ChatLimits;
import dev.weft.chat.conversation.ChatRefusedException;
import dev.weft.chat.conversation.Room;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.program.http.Problem;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.io.IOException;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Routes that create rooms and change their members. */
final class RoomRoutes {
    private final ChatDaemon daemon;

    RoomRoutes(ChatDaemon daemon) {
        this.daemon = daemon;
    }

    void register(RoutesConfig routes) {
        routes.get("/v1/rooms", context -> answer(context, 200, RoomJson::all));
        routes.post("/v1/rooms", this::make);
        routes.post("/v1/rooms/{room}/members", this::add);
        routes.post("/v1/rooms/{room}/leave", this::leave);
        routes.post("/v1/rooms/{room}/remove", this::remove);
        routes.post("/v1/rooms/{room}/name", this::rename);
    }

    private void answer(Context context, int status, Inquiry<ObjectNode> inquiry) {
        Answers.give(context, status, daemon.ask(inquiry));
    }

    private void make(Context context) throws IOException {
        JsonNode body = Routes.body(context);
        String name = Routes.text(body, "name");
        List<String> members = members(body);
        answer(context, 201, chat -> {
            Room room = chat.core().rooms().make(name, chatIds(chat, members), chat.now());
            return new RoomJson(chat).whole(room);
        });
    }

    private void add(Context context) throws IOException {
        List<String> members = members(Routes.body(context));
        change(context, (chat, id) -> chat.core().rooms().add(id, chatIds(chat, members), chat.now()));
    }

    private void leave(Context context) {
        change(context, (chat, id) -> chat.core().rooms().leave(id, chat.now()));
    }

    private void remove(Context context) throws IOException {
        String member = Routes.text(Routes.body(context), "member");
        change(
                context,
                (chat, id) -> chat.core().rooms().remove(id, new Names(chat.view()).receiver(member), chat.now()));
    }

    private void rename(Context context) throws IOException {
        String newName = Routes.text(Routes.body(context), "name");
        change(context, (chat, id) -> chat.core().rooms().rename(id, newName, chat.now()));
    }

    private interface Change {
        Room of(ChatAccess chat, NodeId room) throws ChatRefusedException;
    }

    private void change(Context context, Change change) {
        String name = context.pathParam("room");
        answer(context, 200, chat -> {
            Room room = change.of(chat, new RoomLabels(chat.view()).named(name).id());
            return new RoomJson(chat).whole(room);
        });
    }

    private static List<String> members(JsonNode body) {
        JsonNode given = body.path("members");
        if (!given.isArray() || given.size() > ChatLimits.MAX_ROOM_MEMBERS) {
            throw new Problem(
                    400, "the body needs 'members': a list of at most " + ChatLimits.MAX_ROOM_MEMBERS + " names");
        }
        return given.valueStream().map(JsonNode::asString).toList();
    }

    private static List<NodeId> chatIds(ChatAccess chat, List<String> typed) {
        Names names = new Names(chat.view());
        return typed.stream().map(names::receiver).toList();
    }
}
