package dev.weft.chat.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.chat.terminal.model.Member;
import dev.weft.chat.terminal.model.ScreenState;
import dev.weft.chat.text.Content;
import dev.weft.chat.web.Scene;
import dev.weft.program.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

class SessionTest {
    private record Asked(String what, Consumer<JsonNode> then, Consumer<String> otherwise) {}

    private final List<Asked> asked = new ArrayList<>();
    private final TestTalk test = new TestTalk().apart(true);
    private final Session session = new Session(test.screenState, new Recorder());

    private final class Recorder implements Requests {
        @Override
        public void get(String path, Map<String, String> query, Consumer<JsonNode> then, Consumer<String> otherwise) {
            asked.add(new Asked("GET " + path, then, otherwise));
        }

        @Override
        public void post(String path, ObjectNode body, Consumer<JsonNode> then, Consumer<String> otherwise) {
            asked.add(new Asked("POST " + path + " " + body, then, otherwise));
        }

        @Override
        public void upload(String name, Content content, Consumer<String> then, Consumer<String> otherwise) {
            asked.add(new Asked("upload " + name, json -> then.accept(json.asString()), otherwise));
        }

        @Override
        public void save(String message, Consumer<String> then, Consumer<String> otherwise) {
            asked.add(new Asked("save " + message, json -> then.accept(json.asString()), otherwise));
        }
    }

    @Test
    void aFileIsSentAndSaved() {
        enter("/to beta");
        enter("/file /tmp/a b.txt");
        assertThat(last().what()).isEqualTo("upload a b.txt");
        last().then().accept(new StringNode("[a b.txt](weft-file:…)"));
        assertThat(last().what()).startsWith("POST /v1/direct {\"text\":\"[a b.txt](weft-file:…)\"");
        enter("x".repeat(40_000));
        assertThat(last().what()).isEqualTo("upload text.txt");
        session.pressed(Key.PASTE, "y".repeat(200_000));
        assertThat(last().what()).isEqualTo("upload text.txt");
        last().then().accept(new StringNode("[text.txt](weft-file:…)"));
        assertThat(test.screenState.editor.text()).isEqualTo("[text.txt](weft-file:…)");
        session.interrupted();
        session.onEvent("item", TestTalk.message(1, "beta", "lunch?"));
        enter("/get");
        assertThat(last().what()).isEqualTo("save id-beta/1");
    }

    @Test
    void roomIsCreatedWrittenToAndLeft() {
        enter("/room Küche 1: beta, @gamma");
        assertThat(last().what()).isEqualTo("POST /v1/rooms {\"members\":[\"beta\",\"gamma\"],\"name\":\"Küche 1\"}");
        ObjectNode room = Scene.room("Küche 1", "beta", "gamma");
        last().then().accept(room);
        ObjectNode rooms = Json.object();
        rooms.putArray("rooms").add(room);
        session.onEvent("rooms", rooms);
        session.pressed(Key.HOME, "");
        assertThat(test.screen(100, 24)).contains("to #Küche 1 (you, beta, gamma)");
        enter("soup!");
        assertThat(last().what()).isEqualTo("POST /v1/direct {\"text\":\"soup!\",\"to\":\"room-Küche 1\"}");
        ObjectNode answer = TestTalk.message(1, "beta", "coming").put("kind", "room");
        answer.set("room", room);
        session.onEvent("item", answer);
        assertThat(test.screen(100, 24)).contains("beta #Küche 1 coming");
        enter("/reply 1 good");
        assertThat(last().what()).contains("\"to\":\"room-Küche 1\"");
        enter("/room #küche 1: delta");
        assertThat(last().what()).isEqualTo("POST /v1/rooms/room-Küche 1/members {\"members\":[\"delta\"]}");
        enter("/remove #Küche 1: gamma");
        assertThat(last().what()).isEqualTo("POST /v1/rooms/room-Küche 1/remove {\"member\":\"gamma\"}");
        enter("/rename #Küche 1: Keller");
        assertThat(last().what()).isEqualTo("POST /v1/rooms/room-Küche 1/name {\"name\":\"Keller\"}");
        enter("/leave #Küche 1");
        assertThat(last().what()).isEqualTo("POST /v1/rooms/room-Küche 1/leave {}");
        last().then().accept(room.put("left", true));
        assertThat(test.screen(100, 24)).contains("you have left #Küche 1");
        enter("/room ops");
        assertThat(test.screen(100, 24)).contains("/room ops: beta gamma");
    }

    @Test
    void ownMessageIsEditedAndShowsItsReactions() {
        session.onEvent("item", TestTalk.message(1, Scene.SELF, "luch?"));
        enter("/edit 1 lunch?");
        assertThat(last().what()).isEqualTo("POST /v1/messages/id-alpha%2F1/edit {\"text\":\"lunch?\"}");
        ObjectNode edited = TestTalk.message(1, Scene.SELF, "lunch?").put("edited", true);
        edited.putArray("reactions")
                .addObject()
                .put("emoji", "👍")
                .putArray("by")
                .add("beta");
        session.onEvent("item", edited);
        session.onEvent("item", TestTalk.message(2, "beta", "👍").put("addition", true));
        session.pressed(Key.HOME, "");
        assertThat(test.lines(100, 24))
                .filteredOn(line -> line.contains("alpha lunch?"))
                .singleElement()
                .asString()
                .contains("edited; 👍 beta");
        assertThat(test.screen(100, 24)).doesNotContain("beta  👍", "luch?");
        enter("/delete 1");
        assertThat(last().what()).isEqualTo("POST /v1/messages/id-alpha%2F1/delete {}");
        enter("/delete it");
        assertThat(test.screen(100, 24)).contains("/delete needs a number");
    }

    @Test
    void aLineGoesToEveryone() {
        enter("hello");
        assertThat(last().what()).isEqualTo("POST /v1/messages {\"text\":\"hello\"}");
        last().then().accept(TestTalk.message(1, Scene.SELF, "hello"));
        assertThat(test.screen(80, 24)).contains("alpha hello");
    }

    @Test
    void sendResponseDoesNotOverwriteANewerEvent() {
        enter("hello");
        session.onEvent("item", Scene.marks(TestTalk.message(1, Scene.SELF, "hello"), 3, 3));
        last().then().accept(Scene.marks(TestTalk.message(1, Scene.SELF, "hello"), 0, 3));
        assertThat(test.screen(80, 24)).contains("✓ delivered").doesNotContain("0 of 3");
    }

    @Test
    void refusedMessageReturnsToTheEditor() {
        enter("/dm beta hello");
        assertThat(last().what()).isEqualTo("POST /v1/direct {\"text\":\"hello\",\"to\":\"id-beta\"}");
        last().otherwise().accept("the disk is full");
        assertThat(test.screenState.editor.text()).isEqualTo("/dm beta hello");
        assertThat(test.screen(80, 24)).contains("not sent: the disk is full");
    }

    @Test
    void messageReadInAnotherClientIsNotNewHere() {
        session.onEvent("item", TestTalk.message(1, "beta", "to all").put("unread", true));
        session.onEvent("item", TestTalk.message(2, "beta", "to all, later").put("unread", true));
        String first = test.screenState.items().get(0).order();
        session.onEvent("read", Json.object().put("upTo", first).put("with", "id-beta"));
        assertThat(test.screenState.firstUnread().orElseThrow().order()).isEqualTo(first);
        session.onEvent("read", Json.object().put("upTo", first).put("with", "group"));
        assertThat(test.screenState.firstUnread().orElseThrow().order()).isGreaterThan(first);
        assertThat(test.screenState.newFrom).isGreaterThan(first);
    }

    @Test
    void terminalRingsUnlessItHasFocus() {
        session.onEvent("notification", Json.object());
        assertThat(session.takeRing()).isTrue();
        assertThat(session.takeRing()).isFalse();
        session.pressed(Key.FOCUS_CAME, "");
        session.onEvent("notification", Json.object());
        assertThat(session.takeRing()).isFalse();
        session.pressed(Key.FOCUS_WENT, "");
        session.onEvent("notification", Json.object());
        assertThat(session.takeRing()).isTrue();
    }

    @Test
    void replyGoesToTheOriginalsConversation() {
        session.onEvent("item", TestTalk.message(1, "beta", "lunch?"));
        session.onEvent("item", Scene.to(TestTalk.message(2, "gamma", "psst").put("kind", "direct"), "alpha"));
        enter("/reply 1 yes");
        assertThat(last().what())
                .isEqualTo("POST /v1/messages {\"text\":\"yes\",\"replyTo\":\"id-beta/1\",\"literal\":true}");
        enter("/reply 2 no");
        assertThat(last().what()).contains("POST /v1/direct", "\"to\":\"id-gamma\"");
        enter("/reply no");
        assertThat(test.screenState.notice).contains("/reply needs a number");
    }

    @Test
    void aPrivateReplyStaysPrivateWhateverArrivesBeforeEnter() {
        ObjectNode direct =
                Scene.to(TestTalk.message(5, "gamma", "are you leaving?").put("kind", "direct"), "alpha");
        session.onEvent("item", direct);
        assertThat(test.screen(80, 24)).contains("1 18:05 gamma→you are you leaving?");
        type("/reply 1 yes, I quit");
        ObjectNode later = TestTalk.message(6, "beta", "lunch?");
        session.onEvent("item", later);
        // A reload renumbers nothing, even if it brings an earlier message.
        session.onEvent("reset", Json.object());
        ObjectNode page = Json.object();
        page.putArray("items")
                .add(TestTalk.message(4, "beta", "recovered"))
                .add(direct)
                .add(later);
        answer("GET /v1/conversation", page);
        assertThat(test.screen(80, 24))
                .containsSubsequence(
                        "3 18:04",
                        "1 18:05",
                        "2 18:06",
                        "reply to gamma: are you leaving?",
                        "gamma ❯ /reply 1 yes, I quit");
        session.pressed(Key.ENTER, "\r");
        assertThat(last().what()).contains("POST /v1/direct", "\"to\":\"id-gamma\"", "\"replyTo\":\"id-gamma/5\"");
    }

    @Test
    void thePromptAlwaysShowsWhoWillGetTheLine() {
        session.onEvent("item", TestTalk.message(1, "gamma", "lunch?"));
        enter("/to beta");
        Map.of(
                        "hello",
                        "beta ❯",
                        "/file notes.txt",
                        "beta ❯",
                        "/dm gamma",
                        "gamma ❯",
                        "/reply 1",
                        "Everyone ❯",
                        "/react 1 👍",
                        "Everyone ❯",
                        "/reply 7 yes",
                        "❯",
                        "/search key",
                        "❯")
                .forEach((line, prompt) -> {
                    test.screenState.editor.replace(line);
                    test.screenState.notice = "a notice covers the line above the prompt";
                    assertThat(test.lines(80, 24).get(23)).isEqualTo(prompt + " " + line);
                });
        test.screenState.editor.replace("");
        enter("/reply 7 yes");
        assertThat(asked).noneMatch(request -> request.what().contains("yes"));
        assertThat(test.screenState.editor.text()).isEqualTo("/reply 7 yes");
    }

    @Test
    void muteAndQuietCommandsReachTheDaemon() {
        enter("/mute beta");
        assertThat(last().what()).isEqualTo("POST /v1/mute {\"with\":\"id-beta\",\"muted\":true}");
        enter("/unmute");
        assertThat(last().what()).isEqualTo("POST /v1/mute {\"with\":\"group\",\"muted\":false}");
        enter("/quiet 2h");
        assertThat(last().what()).isEqualTo("POST /v1/quiet {\"quiet\":true,\"minutes\":120}");
        enter("/quiet soon");
        assertThat(test.screenState.notice).contains("30m, 2h or 1d");
    }

    @Test
    void messageToAnUnknownNameIsRefused() {
        enter("/dm zeta hello");
        assertThat(asked).isEmpty();
        assertThat(test.screenState.notice).contains("zeta");
    }

    @Test
    void ambiguousNameIsRefused() {
        ObjectNode members = Scene.members(false);
        for (String label : List.of("beta-aaaaaaaa", "beta-bbbbbbbb")) {
            ((ArrayNode) members.path("members"))
                    .addObject()
                    .put("chatId", "id-" + label)
                    .put("name", "beta")
                    .put("label", label)
                    .put("status", "alive")
                    .put("chat", "connected");
        }
        ((ArrayNode) members.path("members")).remove(1);
        test.screenState.members = Member.readAll(members.path("members"));
        for (String line : List.of("/dm beta hello", "/to beta")) {
            enter(line);
            assertThat(asked).isEmpty();
            assertThat(test.screenState.recipient).isNull();
            assertThat(test.screenState.editor.text()).isEqualTo(line);
            assertThat(test.screen(80, 24)).contains("which beta? beta-aaaaaaaa or beta-bbbbbbbb");
            session.interrupted();
        }
        enter("/dm beta-bbbbbbbb hello");
        assertThat(last().what()).isEqualTo("POST /v1/direct {\"text\":\"hello\",\"to\":\"id-beta-bbbbbbbb\"}");
    }

    @Test
    void messageToADepartedMemberIsRefused() {
        enter("/dm epsilon hello");
        assertThat(asked).isEmpty();
        assertThat(test.screen(80, 24)).contains("nothing can be delivered to epsilon any more (left)");
    }

    @Test
    void toCommandSetsTheRecipient() {
        enter("/to beta");
        assertThat(test.screen(80, 24)).contains("to beta only (online)");
        enter("hello");
        assertThat(last().what()).startsWith("POST /v1/direct").contains("id-beta");
        enter("/to everyone");
        enter("hello");
        assertThat(last().what()).startsWith("POST /v1/messages");
    }

    @Test
    void lineStaysInTheEditorWhileTheDaemonIsDown() {
        session.lost("it refuses the connection");
        enter("hello");
        assertThat(asked).isEmpty();
        assertThat(test.screenState.editor.text()).isEqualTo("hello");
    }

    @Test
    void keyPressMarksVisibleMessagesAsRead() {
        session.onEvent("item", TestTalk.message(1, "beta", "fresh").put("unread", true));
        session.pressed(Key.TYPED, "w");
        assertThat(asked).as("it was not drawn yet").isEmpty();
        assertThat(test.screen(80, 24)).contains("fresh");
        session.pressed(Key.TYPED, "x");
        session.pressed(Key.TYPED, "y");
        assertThat(asked).hasSize(1);
        assertThat(last().what()).isEqualTo("POST /v1/read {\"ids\":[\"id-beta/1\"]}");
        last().then().accept(Json.object());
        assertThat(test.screen(80, 24)).as("what was new stays marked").contains(" new ");
        session.interrupted();
        enter("");
        enter("an answer");
        assertThat(test.screen(80, 24)).doesNotContain(" new ");
    }

    private void openWithSixtyUnread() {
        session.opened(false);
        ObjectNode page = Json.object().put("more", false).put("firstUnread", "000001");
        for (int number = 1; number <= 60; number++) {
            page.withArray("items")
                    .add(TestTalk.message(number, "beta", "number " + number + ".")
                            .put("unread", true));
        }
        answer("GET /v1/conversation", page);
    }

    /** The numbers of the messages that the daemon was told to mark as read. */
    private List<Integer> marked() throws Exception {
        Set<Integer> numbers = new TreeSet<>();
        for (Asked one : asked) {
            if (one.what().startsWith("POST /v1/read ")) {
                JsonNode body = Json.tree(one.what().substring("POST /v1/read ".length()));
                body.path("ids")
                        .forEach(id -> numbers.add(Integer.valueOf(id.asString().replaceFirst(".*/", ""))));
                IntStream.rangeClosed(1, 60)
                        .filter(number -> "%06d"
                                        .formatted(number)
                                        .compareTo(body.path("upTo").asString())
                                <= 0)
                        .forEach(numbers::add);
            }
        }
        return List.copyOf(numbers);
    }

    /** Its reader was away: sixty messages came, of which the screen shows a third. */
    @Test
    void messagesNeverShownStayUnread() throws Exception {
        openWithSixtyUnread();
        session.pageLines(12);
        assertThat(test.screen(80, 24)).contains(" new ", "number 1.").doesNotContain("number 60.");
        session.pressed(Key.TYPED, "x");
        assertThat(marked()).startsWith(1).hasSizeBetween(15, 22);

        for (int i = 0; i < 5; i++) {
            session.pressed(Key.PAGE_DOWN, "");
            assertThat(test.screen(80, 24)).contains("number ");
        }
        session.pressed(Key.TYPED, "y");
        assertThat(marked()).hasSize(60);
    }

    @Test
    void jumpToTheEndLeavesWhatItPassesUnreadUntilAllIsMarked() throws Exception {
        openWithSixtyUnread();
        assertThat(test.screen(80, 24)).contains("End shows them");
        session.pressed(Key.END, "");
        String screen = test.screen(80, 24);
        session.pressed(Key.HOME, "");
        assertThat(marked()).contains(1, 60).doesNotContain(30);
        assertThat(screen).contains("number 60.", "unread messages above: /unread, or /read for all");
        enter("/read");
        assertThat(marked()).hasSize(60);
    }

    @Test
    void mentionAboveTheScreenIsPointedToAndShownOnRequest() throws Exception {
        IntStream.rangeClosed(201, 240).forEach(number -> test.put(TestTalk.message(number, Scene.SELF, "mine")));
        test.screenState.moreOlder = true;
        session.onEvent(
                "status", Scene.status(false).put("firstUnread", "000002").put("firstMention", "000030"));
        assertThat(test.screen(80, 24)).contains("you were mentioned above");
        enter("/unread");
        ObjectNode page = Json.object().put("more", false);
        for (int number = 1; number <= 60; number++) {
            page.withArray("items")
                    .add(TestTalk.message(number, "beta", "number " + number + ".")
                            .put("unread", number == 2 || number == 30)
                            .put("mentionsYou", number == 30));
        }
        answer("GET /v1/conversation", page);
        assertThat(test.screen(80, 24)).contains("number 30.", "unread messages above");
        session.pressed(Key.HOME, "");
        assertThat(marked()).containsExactly(30);
    }

    @Test
    void messageThatLandsAboveTheScreenIsPointedTo() throws Exception {
        IntStream.rangeClosed(2, 40).forEach(number -> test.put(TestTalk.message(number, Scene.SELF, "mine")));
        session.onEvent(
                "item",
                TestTalk.message(1, "beta", "@alpha").put("unread", true).put("mentionsYou", true));
        assertThat(test.screen(80, 24)).contains("you were mentioned above");
        session.pressed(Key.HOME, "");
        assertThat(marked()).isEmpty();
    }

    @Test
    void undeliveredReactionsDoNotStayUnread() throws Exception {
        IntStream.rangeClosed(0, ScreenState.PAGE_ITEMS)
                .forEach(number -> session.onEvent(
                        "item",
                        TestTalk.message(number, Scene.SELF, "👍")
                                .put("addition", true)
                                .put("unread", true)));
        session.pressed(Key.HOME, "");
        assertThat(marked()).hasSize(ScreenState.PAGE_ITEMS);
    }

    @Test
    void mentionInAMutedRoomIsMarkedInTheList() {
        ObjectNode rooms = Json.object();
        rooms.putArray("rooms")
                .add(Scene.room("ops", "beta")
                        .put("muted", true)
                        .put("unread", 3)
                        .put("mentions", 1));
        session.onEvent("rooms", rooms);
        assertThat(test.screen(100, 24)).contains("#ops @ 3 new");
    }

    @Test
    void conversationThatFailsToLoadDoesNotLookEmpty() {
        session.opened(false);
        last().otherwise().accept("it timed out");
        session.pressed(Key.HOME, "");
        assertThat(test.screen(100, 24))
                .doesNotContain("No messages yet")
                .contains("Could not load the conversation: it timed out");
        session.pressed(Key.PAGE_UP, "");
        last().then().accept(Json.object());
        assertThat(test.screen(100, 24)).contains("No messages yet");
    }

    private static ObjectNode results(int count, String text) {
        ObjectNode page = Json.object();
        IntStream.rangeClosed(1, count)
                .forEach(number -> page.withArray("items").add(TestTalk.message(number, "beta", text)));
        return page;
    }

    @Test
    void searchGoesOnWithEachPageDownUpToItsLimit() {
        enter("/search backup");
        last().then().accept(results(1_000, "backup").put("next", "1"));
        assertThat(test.screen(100, 24)).contains("The newest 1000 found for: backup; PgDn shows more");
        session.pressed(Key.PAGE_DOWN, "");
        last().then().accept(results(1_000, "backup").put("next", "2"));
        session.pressed(Key.PAGE_DOWN, "");
        assertThat(asked).hasSize(2);
        assertThat(test.screenState.overlay.title()).isEqualTo("The newest 2000 found for: backup");
    }

    @Test
    void openSearchResultsLoseADeletedText() {
        enter("/search password");
        last().then().accept(results(1, "the password is hunter2"));
        session.onEvent("item", TestTalk.message(1, "beta", "(deleted)").put("takenBack", true));
        assertThat(test.screen(100, 24)).doesNotContain("hunter2");
        last().then().accept(results(0, ""));
        assertThat(test.screen(100, 24)).contains("Nothing found for: password");
    }

    @Test
    void upArrowDoesNotBringBackADeletedText() {
        enter("the password is hunter2");
        ObjectNode deleted = TestTalk.message(1, "alpha", "(deleted)").put("takenBack", true);
        deleted.withObject("/author").put("self", true);
        session.onEvent("item", deleted);
        session.pressed(Key.UP, "");
        assertThat(test.screenState.editor.text()).isEmpty();
    }

    private void answer(String question, ObjectNode json) {
        List.copyOf(asked).stream()
                .filter(one -> one.what().equals(question))
                .forEach(one -> one.then().accept(json));
    }

    @Test
    void loadingPageDoesNotOverwriteANewerEvent() {
        session.opened(false);
        session.onEvent("item", TestTalk.message(1, "beta", "changed"));
        ObjectNode page = Json.object().put("more", false);
        page.putArray("items").add(TestTalk.message(1, "beta", "as it was"));
        asked.stream()
                .filter(one -> one.what().equals("GET /v1/conversation"))
                .forEach(one -> one.then().accept(page));
        assertThat(test.screen(80, 24)).contains("changed").doesNotContain("as it was");
    }

    @Test
    void filledGapDisappears() {
        session.onEvent("item", Scene.gap("000001", "gap", "recovering"));
        assertThat(test.screen(80, 24)).contains("41–43");
        session.onEvent("item-gone", Json.object().put("id", "gap"));
        assertThat(test.screen(80, 24)).doesNotContain("41–43");
    }

    @Test
    void explainCommandFindsAMessageByItsNumber() {
        test.put(TestTalk.message(1, Scene.SELF, "first")).put(TestTalk.message(2, Scene.SELF, "second"));
        enter("/explain 1");
        assertThat(last().what()).isEqualTo("GET /v1/messages/id-alpha%2F1/explain");
        ObjectNode told = Json.object();
        told.set("item", TestTalk.message(1, Scene.SELF, "first"));
        told.putArray("events").addObject().put("at", "2026-11-21T18:00:00Z").put("what", "written");
        last().then().accept(told);
        assertThat(test.screen(80, 24)).contains("Details of alpha's message", "written");
        session.pressed(Key.ESCAPE, "");
        assertThat(test.screen(80, 24)).contains("second");
    }

    @Test
    void completionListsTheCandidates() {
        type("/");
        session.pressed(Key.COMPLETE, "");
        assertThat(test.screenState.notice).contains("/dm", "/search", "/quit");
        type("dm g");
        session.pressed(Key.COMPLETE, "");
        assertThat(test.screenState.editor.text()).isEqualTo("/dm gamma ");
    }

    @Test
    void ctrlCClearsTheLineAndThenQuits() {
        type("half a line");
        session.interrupted();
        assertThat(session.ended()).isFalse();
        assertThat(test.screenState.editor.text()).isEmpty();
        session.interrupted();
        assertThat(session.ended()).isTrue();
    }

    @Test
    void aPasteIsOneMessageWithoutControls() {
        session.pressed(Key.PASTE, "two\rlines\u001b[2J\r");
        session.pressed(Key.ENTER, "\r");
        assertThat(last().what()).isEqualTo("POST /v1/messages {\"text\":\"two\\nlines\ufffd[2J\"}");
    }

    private void type(String text) {
        text.codePoints().forEach(point -> session.pressed(Key.TYPED, Character.toString(point)));
    }

    private void enter(String line) {
        type(line);
        session.pressed(Key.ENTER, "\r");
    }

    private Asked last() {
        return asked.get(asked.size() - 1);
    }
}
