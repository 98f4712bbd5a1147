package dev.weft.chat.terminal;

import dev.weft.chat.terminal.model.Item;
import dev.weft.chat.terminal.model.Overlay;
import dev.weft.chat.terminal.model.ScreenState;
import dev.weft.chat.terminal.model.Times;
import dev.weft.chat.terminal.model.Wording;
import dev.weft.chat.text.SafeText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Search results and a message's details, which are shown over the conversation. */
final class Lookups {
    static final int MAX_RESULTS = 2_000;

    private static final int PAGE_RESULTS = 50;

    private final ScreenState screenState;
    private final Requests requests;
    private @Nullable Overlay shown;
    private @Nullable Runnable again;
    private @Nullable Runnable more;

    Lookups(ScreenState screenState, Requests requests) {
        this.screenState = screenState;
        this.requests = requests;
    }

    /** Asks anew for what is shown, because it may hold a deleted text. */
    void again() {
        if (again != null && isShown()) {
            screenState.show(null);
            again.run();
        }
    }

    /** Adds the next page to the search results, if they are shown. */
    void more() {
        Runnable next = more;
        more = null;
        if (next != null && isShown()) {
            next.run();
        }
    }

    private boolean isShown() {
        return shown != null && Objects.equals(shown, screenState.overlay);
    }

    void search(String words) {
        search(words, "", List.of());
    }

    private void search(String words, String before, List<Overlay.Line> earlier) {
        requests.get(
                "/v1/search",
                Map.of("q", words, "before", before, "limit", Integer.toString(PAGE_RESULTS)),
                json -> {
                    if (before.isEmpty() || isShown()) {
                        int scrolled = before.isEmpty() ? 0 : screenState.scrolled;
                        found(words, json, new ArrayList<>(earlier));
                        screenState.scrolled = scrolled;
                    }
                },
                why -> screenState.notice = "the search failed: " + why);
    }

    private void found(String words, JsonNode json, List<Overlay.Line> lines) {
        json.path("items").forEach(node -> {
            Item item = Item.read(node);
            String to = item.receiver().isEmpty() ? "" : " to " + item.receiver();
            lines.add(new Overlay.Line(Times.text(item.at()) + " " + item.author() + to, item.text()));
        });
        String next = json.path("next").asString();
        String count = !next.isEmpty() ? "The newest " + lines.size() : lines.isEmpty() ? "Nothing" : "" + lines.size();
        boolean goesOn = !next.isEmpty() && lines.size() < MAX_RESULTS;
        show(
                new Overlay(count + " found for: " + SafeText.line(words) + (goesOn ? "; PgDn shows more" : ""), lines),
                () -> search(words));
        more = goesOn ? () -> search(words, next, lines) : null;
    }

    private void show(Overlay overlay, Runnable asking) {
        shown = overlay;
        again = asking;
        more = null;
        screenState.show(overlay);
    }

    void explain(String id) {
        requests.get(
                DaemonClient.messagePath(id, "explain"),
                Map.of(),
                json -> show(explained(json), () -> explain(id)),
                why -> screenState.notice = why);
    }

    private static Overlay explained(JsonNode json) {
        Item item = Item.read(json.path("item"));
        List<Overlay.Line> lines = new ArrayList<>();
        lines.add(new Overlay.Line("text", item.text()));
        if (!item.note().isEmpty()) {
            lines.add(new Overlay.Line("state", item.note()));
        }
        lines.add(new Overlay.Line("id", SafeText.line(item.id())));
        json.path("events").forEach(event -> lines.add(step(event)));
        return new Overlay("Details of " + item.author() + "'s message", lines);
    }

    private static Overlay.Line step(JsonNode event) {
        String at = Times.text(Item.time(event.path("at").asString()));
        return new Overlay.Line(at, SafeText.line(Wording.step(event)));
    }
}
