package dev.weft.chat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.chat.browser.Browser;
import dev.weft.chat.web.Await;
import dev.weft.program.json.Json;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A message is read when the page has shown it, or when the user marks all as read. */
@Tag("lab")
class PageUnreadTest extends PageOfDaemon {
    private boolean isUnread(String text) {
        return at(alpha).messages().values().stream()
                .filter(item -> item.path("text").asString().equals(text))
                .findFirst()
                .orElseThrow()
                .path("unread")
                .asBoolean();
    }

    private void awaitRead(String text) {
        browser.awaitText("#items", text);
        Await.until("'" + text + "' is read", () -> !isUnread(text));
    }

    private void awaitCalls(String whose, int count) {
        String badge = "[data-whose='" + whose + "'] .badge.calls";
        Await.until(
                () -> count + " mentions in the list: "
                        + browser.text("#people").replace('\n', ' '),
                () -> count == 0
                        ? browser.count(badge) == 0
                        : browser.text(badge).contains(count + " mention"));
    }

    @Test
    void mentionThatLandsAboveTheViewStaysUnreadAndIsPointedTo() throws Exception {
        alpha.stop();
        beta.send("@alpha the server is down");
        beta.stop();
        alpha.start();
        write(alpha, "line", 14);
        open(alpha);
        browser.awaitText("#items", "line 14.");
        beta.start();
        browser.awaitText("#items", "the server is down");
        beta.send("in view");
        awaitRead("in view");
        assertThat(isInView("the server is down")).isFalse();
        assertThat(isUnread("@alpha the server is down"))
                .as("the mention is unread")
                .isTrue();
        browser.awaitText("#earlier", "You were mentioned above");
        awaitCalls("group", 1);
        browser.picture("unread-above");
        browser.click("#earlier");
        Await.until("it is in view", () -> isInView("the server is down"));
        awaitStatus(alpha, "unread", 0);
        Await.until("nothing points to it", () -> browser.count("#earlier[hidden], #all-read[hidden]") == 2);
    }

    @Test
    void jumpsLeaveWhatTheyPassUnreadUntilAllIsMarked() throws Exception {
        write(beta, "early", 100);
        beta.send("@alpha first call");
        write(beta, "middle", 198);
        beta.send("a needle");
        write(beta, "late", 99);
        beta.send("@alpha second call");
        awaitStatus(alpha, "unread", 400);
        open(alpha);
        awaitRead("early 1.");
        browser.awaitText("#newest", "new messages");
        search("needle");
        browser.click(".result");
        awaitRead("a needle");
        assertThat(List.of(status(alpha, "unread"), status(alpha, "mentions")))
                .as("unread, and mentions")
                .matches(counts -> counts.get(0) > 350 && counts.get(1) == 2);
        browser.awaitText("#earlier", "You were mentioned above");
        browser.picture("unread-after-jump");
        browser.click("#earlier");
        awaitRead("@alpha first call");
        browser.awaitText("#earlier", "Unread messages above");
        browser.click("#newest");
        awaitRead("@alpha second call");
        assertThat(status(alpha, "unread")).isGreaterThan(300);
        browser.click("#all-read");
        awaitStatus(alpha, "unread", 0);
        Await.until("nothing points to any", () -> browser.count("#earlier[hidden], #all-read[hidden]") == 2);
    }

    @Test
    void sendingAMessageLeavesUnseenMessagesUnread() throws Exception {
        write(beta, "line", 50);
        awaitStatus(alpha, "unread", 50);
        open(alpha);
        awaitRead("line 1.");
        browser.type("an answer" + Browser.ENTER);
        awaitRead("line 50.");
        assertThat(isUnread("line 25.")).isTrue();
    }

    @Test
    void mentionInAMutedRoomGetsTheBadgeAndTheTitle() throws Exception {
        String room = room("ops");
        at(alpha).daemon().post("/v1/mute", Json.object().put("with", room).put("muted", true));
        open(alpha);
        at(beta).say(room, "small talk", "");
        at(beta).say(room, "@alpha look", "");
        awaitCalls(room, 1);
        awaitCalls("group", 0);
        Await.until(
                "the title calls",
                () -> browser.run("return document.title").asString().startsWith("(@1) "));
        browser.picture("mention-in-muted-room");
    }

    @Test
    void deletedMentionLosesItsBadge() throws Exception {
        open(alpha, beta.chatId().toString());
        beta.send("something else");
        String id = at(beta).say("", "@alpha look", "");
        awaitCalls("group", 1);
        at(beta).operate(id, "delete");
        awaitCalls("group", 0);
    }

    @Test
    void editThatAddsAMentionGetsTheBadge() throws Exception {
        String id = at(beta).say("", "look", "");
        open(alpha);
        awaitRead("look");
        open(alpha, beta.chatId().toString());
        at(beta).operate(id, "edit", "text", "@alpha look");
        awaitCalls("group", 1);
    }

    @Test
    void longTextCountsAsOne() throws Exception {
        at(beta).say("", "@alpha a long story. ".repeat(500), "");
        Await.until("its parts have come", () -> alpha.texts().size() == 3);
        open(alpha, beta.chatId().toString());
        browser.awaitText("[data-whose=group] .badge:not(.calls)", "unread");
        assertThat(browser.text("[data-whose=group]").replaceAll("\\s+", " ")).contains("1 mention of you", "1 unread");
    }
}
