package dev.weft.chat.terminal;

import dev.weft.chat.terminal.model.Input;
import dev.weft.chat.terminal.model.Item;
import dev.weft.chat.terminal.model.LineEditor;
import dev.weft.chat.terminal.model.Member;
import dev.weft.chat.terminal.model.ScreenState;
import dev.weft.chat.terminal.model.Status;
import dev.weft.chat.text.SafeText;
import dev.weft.program.json.Json;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Handles key presses and daemon events by updating the {@link ScreenState}. Confined to one thread. */
final class Session {
    /** Limit on events queued while a page is loading; beyond it, the conversation is reloaded. */
    static final int MAX_WAITING = 1_000;

    private final ScreenState screenState;
    private final Requests requests;
    private final Lookups lookups;
    private final Commands commands;
    private final List<Runnable> waiting = new ArrayList<>();
    /** Unread reactions, edits and deletions, such as undelivered ones. They have no line that could be shown. */
    private final Set<String> unreadAdditions = new HashSet<>();

    private int loading;
    private int pageLines = 10;
    private boolean ended;
    /** Whether the terminal has focus; some terminals never report it. */
    private boolean isInFront;

    private boolean rings;

    Session(ScreenState screenState, Requests requests) {
        this.screenState = screenState;
        this.requests = requests;
        this.lookups = new Lookups(screenState, requests);
        this.commands = new Commands(screenState, requests, lookups);
    }

    boolean ended() {
        return ended;
    }

    /** Sets the scroll distance of one page, which depends on the terminal's height. */
    void pageLines(int lines) {
        pageLines = Math.max(1, lines);
    }

    // ---- the daemon ------------------------------------------------------------------------------

    void opened(boolean resumed) {
        screenState.connected = true;
        screenState.problem = "";
        refresh();
        if (!resumed) {
            reload();
        }
    }

    void lost(String why) {
        screenState.connected = false;
        screenState.problem = why;
    }

    void onEvent(String name, JsonNode data) {
        if (loading > 0) {
            // The page being loaded may be older than this event.
            if (waiting.size() >= MAX_WAITING) {
                waiting.clear();
                waiting.add(this::reload);
            } else {
                waiting.add(() -> onEvent(name, data));
            }
            return;
        }
        switch (name) {
            case "item" -> {
                if (Item.isAddition(data)) {
                    addition(data);
                } else {
                    screenState.addPushed(Item.read(data));
                }
                if (data.path("takenBack").asBoolean()) {
                    lookups.again();
                    if (data.at("/author/self").asBoolean()) {
                        // The text may stand in any earlier line: in a command, an edit or a first try.
                        screenState.editor.forget();
                    }
                }
            }
            case "read" ->
                readElsewhere(item -> item.order().compareTo(data.path("upTo").asString()) <= 0
                        && item.isIn(data.path("with").asString()));
            case "shown" -> {
                Set<String> ids = new HashSet<>();
                data.path("ids").forEach(id -> ids.add(id.asString()));
                readElsewhere(item -> ids.contains(item.id()));
            }
            case "item-gone" -> screenState.remove(data.path("id").asString());
            case "members" -> members(data);
            case "rooms" -> rooms(data);
            case "status" -> screenState.status = Status.read(data);
            case "notification" -> rings |= !isInFront || screenState.anchor != null;
            case "reset" -> {
                refresh();
                reload();
                lookups.again();
            }
            default -> {
                // Ignore unknown events from a newer daemon.
            }
        }
    }

    private void addition(JsonNode item) {
        screenState.remove(item.path("id").asString());
        if (item.path("unread").asBoolean() && unreadAdditions.size() < ScreenState.PAGE_ITEMS) {
            unreadAdditions.add(item.path("id").asString());
        }
    }

    /** Returns and clears the pending request to ring the bell. */
    boolean takeRing() {
        boolean was = rings;
        rings = false;
        return was;
    }

    private void refresh() {
        requests.get(
                "/v1/status", Map.of("rules", "true"), json -> screenState.status = Status.read(json), this::failed);
        requests.get("/v1/members", Map.of(), this::members, this::failed);
        requests.get("/v1/rooms", Map.of(), this::rooms, this::failed);
    }

    private void members(JsonNode json) {
        known(Member::isRoom, Member.readAll(json.path("members")));
    }

    private void rooms(JsonNode json) {
        known(member -> !member.isRoom(), Member.readRooms(json.path("rooms")));
    }

    /** Keeps the members that match {@code stays} and replaces the rest with {@code others}; rooms sort first. */
    private void known(Predicate<Member> stays, List<Member> others) {
        List<Member> all = Stream.concat(screenState.members.stream().filter(stays), others.stream())
                .toList();
        screenState.members = all.stream()
                .filter(member -> all.stream().noneMatch(room -> room.isRoomOf(member)))
                .sorted(Comparator.comparing(member -> !member.isRoom()))
                .toList();
        Member aim = screenState.recipient;
        if (aim != null) {
            screenState.recipient = screenState.member(aim.chatId()).orElse(aim);
        }
    }

    /** What this terminal has marked is read here already, so its "new" line stays. */
    private void readElsewhere(Predicate<Item> isMeant) {
        if (!screenState.flag(isMeant, false).isEmpty()) {
            screenState.newFrom = screenState.firstUnread().map(Item::order).orElse(null);
        }
    }

    private void reload() {
        load("", json -> {
            if (json.has("firstUnread")) {
                seek(json.path("firstUnread").asString());
            }
        });
    }

    /** Loads back to a position, and shows it. */
    private void seek(String order) {
        if (screenState.moreOlder
                && !screenState.isFull()
                && order.compareTo(screenState.oldest().orElse("")) < 0) {
            older(() -> seek(order));
        } else {
            screenState.beginAt(order);
        }
    }

    private void older(Runnable then) {
        if (screenState.moreOlder) {
            screenState.oldest().ifPresent(before -> load(before, json -> then.run()));
        }
    }

    /** @param before empty for the newest page, which replaces all that is loaded */
    private void load(String before, Consumer<JsonNode> then) {
        loading++;
        requests.get(
                "/v1/conversation",
                Map.of("before", before, "limit", Integer.toString(ScreenState.PAGE_ITEMS)),
                json -> {
                    if (before.isEmpty()) {
                        screenState.clear();
                    }
                    screenState.loadProblem = "";
                    screenState.moreOlder = json.path("more").asBoolean();
                    json.path("items").forEach(item -> {
                        if (Item.isAddition(item)) {
                            addition(item);
                        } else {
                            screenState.put(Item.read(item));
                        }
                    });
                    then.accept(json);
                    loaded();
                },
                why -> {
                    screenState.loadProblem = why;
                    loaded();
                });
    }

    private void loaded() {
        loading--;
        if (loading == 0) {
            List<Runnable> tasks = List.copyOf(waiting);
            waiting.clear();
            tasks.forEach(Runnable::run);
        }
    }

    private void failed(String why) {
        screenState.notice = why;
    }

    // ---- keys ------------------------------------------------------------------------------------

    /** Handles a key and the text that came with it. */
    void pressed(Key key, String typed) {
        if (key == Key.FOCUS_CAME || key == Key.FOCUS_WENT) {
            isInFront = key == Key.FOCUS_CAME;
            return;
        }
        screenState.notice = "";
        markShown();
        LineEditor editor = screenState.editor;
        switch (key) {
            case TYPED -> insert(typed);
            case PASTE -> insert(SafeText.lines(typed.replace('\r', '\n')).stripTrailing());
            case NEW_LINE -> insert("\n");
            case ENTER -> editor.enter().ifPresentOrElse(this::entered, () -> screenState.show(null));
            case COMPLETE -> complete();
            case BACKSPACE -> editor.deleteBefore();
            case DELETE -> editor.deleteAfter();
            case DELETE_WORD -> editor.deleteWord();
            case DELETE_TO_START -> editor.deleteToStart();
            case DELETE_TO_END -> editor.deleteToEnd();
            case LEFT -> editor.left();
            case RIGHT -> editor.right();
            case HOME -> editor.home();
            case END -> toEnd();
            case UP -> editor.earlier();
            case DOWN -> editor.later();
            case PAGE_UP -> {
                screenState.scroll(pageLines);
                if (loading == 0 && !screenState.loadProblem.isEmpty()) {
                    reload();
                } else if (loading == 0) {
                    older(() -> {});
                }
            }
            case PAGE_DOWN -> {
                screenState.scroll(-pageLines);
                lookups.more();
            }
            case ESCAPE -> screenState.show(null);
            case END_OF_INPUT -> ended = editor.text().isEmpty();
            case REDRAW, IGNORED, FOCUS_CAME, FOCUS_WENT -> {
                // Nothing to do but redraw.
            }
        }
    }

    private void insert(String typed) {
        if (!screenState.editor.insert(typed)) {
            commands.asFile(
                    typed,
                    link -> {
                        screenState.editor.insert(link);
                        screenState.notice = "too long for a message: it will be sent as a file";
                    },
                    why -> screenState.notice = "too long, and could not be attached as a file: " + why);
        }
    }

    /** Called when the terminal's input ends. */
    void end() {
        ended = true;
    }

    /** Ctrl-C: clears the line and closes the overlay, or quits if there is neither. */
    void interrupted() {
        if (screenState.editor.text().isEmpty() && screenState.overlay == null) {
            ended = true;
        }
        screenState.editor.replace("");
        screenState.show(null);
    }

    /** Moves to the end of the line or, if the cursor is already there, to the end of the conversation. */
    private void toEnd() {
        if (screenState.editor.cursor() == screenState.editor.text().length()) {
            screenState.toNewest();
        }
        screenState.editor.end();
    }

    private void entered(String line) {
        screenState.show(null);
        if (screenState.firstUnread().isEmpty()) {
            screenState.newFrom = null;
        }
        Input input = Input.read(line);
        if (input instanceof Input.Quit) {
            ended = true;
        } else if (!screenState.connected && !(input instanceof Input.ShowHelp || input instanceof Input.Members)) {
            screenState.editor.replace(line);
            screenState.notice = "not connected to weft-chat: nothing was sent";
        } else if (input instanceof Input.ShowUnread) {
            screenState
                    .unreadAbove(true)
                    .or(() -> screenState.unreadAbove(false))
                    .or(() -> screenState.firstUnread().map(Item::order))
                    .ifPresentOrElse(this::seek, () -> screenState.notice = "there are no unread messages");
        } else {
            commands.run(input, line);
        }
    }

    private void complete() {
        LineEditor editor = screenState.editor;
        String before = editor.text().substring(0, editor.cursor());
        String after = editor.text().substring(editor.cursor());
        Optional<String> completed = Completion.complete(before, screenState.names());
        if (completed.isPresent()) {
            editor.replace(completed.get() + after);
            for (int place = editor.text().length(); place > completed.get().length(); place = editor.cursor()) {
                editor.left();
            }
        } else {
            screenState.notice = String.join("  ", Completion.candidates(before, screenState.names()));
        }
    }

    /** A key press proves that somebody is there, and so has been shown what is on the screen. */
    private void markShown() {
        Set<String> shown = screenState.onScreen.stream().map(Item::id).collect(Collectors.toSet());
        List<String> ids = screenState.flag(item -> screenState.connected && shown.contains(item.id()), false);
        if (!ids.isEmpty() || !unreadAdditions.isEmpty()) {
            ObjectNode body = Json.object();
            Stream.concat(ids.stream(), unreadAdditions.stream()).forEach(body.putArray("ids")::add);
            unreadAdditions.clear();
            requests.post("/v1/read", body, json -> {}, why -> screenState.flag(item -> ids.contains(item.id()), true));
        }
    }
}
