package dev.weft.chat.web;

import dev.weft.chat.ChatAccess;
import dev.weft.chat.ChatDaemon;
import dev.weft.chat.conversation.Preferences;
import dev.weft.chat.conversation.Scope;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.program.http.Problem;
import dev.weft.program.json.Json;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Routes for notification preferences, which all pages and terminals share. */
final class PreferencesRoutes {
    private static final String EVERYONE = "everyone";
    /** Almost ten years. */
    private static final int MAX_MINUTES = 5_000_000;

    private final ChatDaemon daemon;

    PreferencesRoutes(ChatDaemon daemon) {
        this.daemon = daemon;
    }

    void register(RoutesConfig routes) {
        routes.post("/v1/mute", this::mute);
        routes.post("/v1/quiet", this::quiet);
    }

    private void mute(Context context) throws IOException {
        JsonNode body = Routes.body(context);
        String with = Routes.text(body, "with");
        boolean isMuted = flag(body, "muted");
        change(context, chat -> chat.core().preferences().muting(conversation(chat, with), isMuted));
    }

    private static Scope conversation(ChatAccess chat, String with) {
        return with.equals(Scope.GROUP.text()) || with.equalsIgnoreCase(EVERYONE)
                ? Scope.GROUP
                : Scope.with(receiver(chat, with));
    }

    /** Also resolves members that are gone, since their conversations remain. */
    private static NodeId receiver(ChatAccess chat, String with) {
        return chat.view().members().stream()
                .map(member -> member.chatId())
                .filter(id -> with.equals(String.valueOf(id)))
                .findFirst()
                .orElseGet(() -> RoomLabels.receiver(chat.view(), with));
    }

    private void quiet(Context context) throws IOException {
        JsonNode body = Routes.body(context);
        boolean isQuiet = flag(body, "quiet");
        JsonNode minutes = body.path("minutes");
        if (!minutes.isMissingNode() && (!minutes.isInt() || minutes.asInt() < 1 || minutes.asInt() > MAX_MINUTES)) {
            throw new Problem(400, "minutes: 1 to " + MAX_MINUTES);
        }
        change(context, chat -> {
            long until = minutes.isMissingNode()
                    ? Preferences.UNTIL_ENDED
                    : chat.now().wallMillis() + TimeUnit.MINUTES.toMillis(minutes.asInt());
            return chat.core().preferences().quietUntil(isQuiet ? until : 0);
        });
    }

    private static boolean flag(JsonNode body, String name) {
        if (!body.path(name).isBoolean()) {
            throw new Problem(400, "the body needs '" + name + "': true or false");
        }
        return body.path(name).asBoolean();
    }

    private void change(Context context, Function<ChatAccess, Preferences> change) {
        Answers.give(context, 200, daemon.ask(chat -> {
            chat.core().prefer(change.apply(chat), chat.now());
            return json(chat);
        }));
    }

    static ObjectNode json(ChatAccess chat) {
        Preferences preferences = chat.core().preferences();
        ObjectNode json =
                Json.object().put("quiet", preferences.isQuiet(chat.now().wallMillis()));
        if (json.path("quiet").asBoolean() && preferences.quietUntilMillis() != Preferences.UNTIL_ENDED) {
            json.put("quietUntil", Json.time(preferences.quietUntilMillis()));
        }
        preferences.muted().forEach(json.putArray("muted")::add);
        return json;
    }
}
