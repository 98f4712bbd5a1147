package dev.weft.chat.cli.text;

import dev.weft.chat.terminal.DaemonClient;
import dev.weft.chat.terminal.DaemonException;
import dev.weft.chat.terminal.model.Member;
import dev.weft.chat.text.SafeText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** Formats notification preferences as text. */
public final class PreferencesText {
    private PreferencesText() {}

    public static JsonNode ask(DaemonClient daemon) throws DaemonException {
        return daemon.get("/v1/status").path("preferences");
    }

    public static String quiet(JsonNode preferences) {
        if (!preferences.path("quiet").asBoolean()) {
            return "notifications are on";
        }
        return preferences.has("quietUntil")
                ? "notifications are paused until "
                        + ItemLine.time(preferences.path("quietUntil").asString())
                : "notifications are paused until 'weft-chat quiet off'";
    }

    public static String muted(JsonNode preferences, DaemonClient daemon) throws DaemonException {
        Map<String, String> names = new HashMap<>(Map.of("group", "Everyone"));
        daemon.get("/v1/members")
                .path("members")
                .forEach(member -> names.put(member.path("chatId").asString(), Member.nameOf(member)));
        daemon.get("/v1/rooms")
                .path("rooms")
                .forEach(room -> names.put(
                        room.path("id").asString(),
                        room.path("with").asString("#" + room.path("label").asString())));
        List<String> muted = new ArrayList<>();
        preferences.path("muted").forEach(with -> muted.add(names.getOrDefault(with.asString(), with.asString())));
        return muted.isEmpty() ? "nothing is muted" : SafeText.line("muted: " + String.join(", ", muted));
    }
}
