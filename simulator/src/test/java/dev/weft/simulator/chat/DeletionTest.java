package dev.weft.simulator.chat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.chat.conversation.ChatRefusedException;
import dev.weft.chat.conversation.ConversationItem.Message;
import dev.weft.chat.conversation.Room;
import dev.weft.chat.conversation.Scope;
import dev.weft.chat.core.Composer;
import dev.weft.chat.store.MemoryChatStore;
import dev.weft.controlplane.identity.NodeId;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Who is left with the words of a deleted message: nobody. */
class DeletionTest {
    private final Circle circle = Circle.of("alpha", "beta", "gamma");
    private final Circle.Chat alpha = circle.get("alpha");
    private final Circle.Chat beta = circle.get("beta");
    private final Circle.Chat gamma = circle.get("gamma");

    private Composer composer() {
        return alpha.core.composer(circle.time());
    }

    private <T> T done(T result) {
        circle.carryOut(alpha);
        circle.settle();
        return result;
    }

    private Message say(Scope with, String text) throws ChatRefusedException {
        return done(composer().say(with, List.of(text))).get(0);
    }

    private Scope roomOfAll() throws ChatRefusedException {
        circle.join(alpha, beta);
        circle.join(alpha, gamma);
        circle.join(beta, gamma);
        return Scope.with(done(alpha.core.rooms().make("vault", List.of(beta.id(), gamma.id()), circle.time()))
                .id());
    }

    private static NodeId id(Scope room) {
        return Objects.requireNonNull(room.peer());
    }

    private static List<String> texts(Circle.Chat chat) {
        return chat.store.all(Scope.ALL).stream()
                .filter(Message.class::isInstance)
                .map(item -> ((Message) item).text())
                .toList();
    }

    private void assertNobodyHas(String words) {
        for (Circle.Chat chat : circle.chats.values()) {
            assertThat(texts(chat)).as(chat.name).noneMatch(text -> text.contains(words));
            assertThat(chat.core.view().gaps()).as("gaps of " + chat.name).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"everyone", "room"})
    void aThirdChatPassesOnThePlaceOfADeletedMessageWithoutItsWords(String where) throws ChatRefusedException {
        Scope room = roomOfAll();
        Scope with = where.equals("room") ? room : Scope.GROUP;
        circle.disconnect(alpha, gamma);
        circle.disconnect(beta, gamma);
        Message secret = say(with, "swordfish, in a text that does not fit in one message\n".repeat(100));
        done(composer().edit(secret, "swordfish2"));
        done(composer().delete(secret));
        say(with, "sorry");
        circle.disconnect(alpha, beta);
        beta.restart();
        circle.join(beta, gamma);
        circle.pass(15_000);

        assertNobodyHas("swordfish");
        assertThat(texts(gamma)).isEqualTo(texts(alpha));
    }

    @Test
    void aRestoredChatSendsAgainWhatHasTheNumberOfADeletedMessage() throws ChatRefusedException {
        circle.pass(15_000);
        MemoryChatStore empty = alpha.store.copy();
        // Written before the lost messages, so that only their numbers conflict, and not their times.
        say(Scope.GROUP, "first");
        say(Scope.GROUP, "second");
        MemoryChatStore backup = alpha.store;
        alpha.store = empty;
        alpha.restart();
        circle.rosters();
        circle.join(alpha, beta);
        circle.pass(15_000);
        done(composer().delete(say(Scope.GROUP, "swordfish")));
        circle.disconnect(alpha, beta);
        alpha.store = backup;
        alpha.restart();
        circle.rosters();
        circle.join(alpha, beta);
        circle.pass(30_000);

        assertThat(texts(beta)).contains("first", "second");
    }

    @Test
    void aRemovedMemberErasesWhatIsDeletedWhileItIsOut() throws ChatRefusedException {
        Scope room = roomOfAll();
        Message secret = say(room, "swordfish");
        done(alpha.core.rooms().remove(id(room), gamma.id(), circle.time()));
        circle.disconnect(alpha, gamma);
        circle.disconnect(beta, gamma);
        say(room, "now that gamma is gone");
        done(composer().delete(secret));
        circle.join(beta, gamma);
        circle.pass(1_000);

        assertNobodyHas("swordfish");
        assertThat(texts(gamma)).noneMatch(text -> text.contains("gone"));
    }

    @Test
    void aMemberThatIsAddedAgainGetsNoEditOfTheMeantimeAndNoGap() throws ChatRefusedException {
        Scope room = roomOfAll();
        Message secret = say(room, "swordfish");
        Message plan = say(room, "the plan");
        done(alpha.core.rooms().remove(id(room), gamma.id(), circle.time()));
        done(composer().delete(secret));
        done(composer().edit(plan, "the plan without gamma"));
        done(alpha.core.rooms().add(id(room), List.of(gamma.id()), circle.time()));
        say(room, "welcome back");
        circle.pass(140_000);

        assertThat(texts(gamma)).contains("the plan", "welcome back").noneMatch(text -> text.contains("without"));
        assertNobodyHas("swordfish");
    }

    @Test
    void theDeletionOfADirectMessageWaitsForAReceiverThatIsOffForLong() throws ChatRefusedException {
        alpha.config = alpha.config.withDirectExpiry(5_000);
        alpha.restart();
        circle.rosters();
        circle.join(alpha, beta);
        Message secret = say(Scope.with(beta.id()), "swordfish");
        circle.disconnect(alpha, beta);
        done(composer().delete(secret));
        circle.pass(20_000);
        circle.join(alpha, beta);

        assertNobodyHas("swordfish");
    }

    @Test
    void aDeletedMessageCannotBeEdited() throws ChatRefusedException {
        Message secret = say(Scope.GROUP, "swordfish");
        done(composer().delete(secret));

        assertThatThrownBy(() -> composer().edit(secret, "swordfish2")).hasMessageContaining("was deleted");
    }

    @Test
    void aQuoteInAnOperationOfAnEarlierVersionIsErasedToo() throws ChatRefusedException {
        circle.join(alpha, beta);
        Message secret = say(Scope.GROUP, "swordfish");
        circle.say(beta, QuotingChat.reply("alpha", secret.id().shortText(), secret.text(), "oops"));
        circle.say(alpha, QuotingChat.reply("alpha", secret.id().shortText(), secret.text(), QuotingChat.DELETION));
        circle.join(alpha, gamma);
        circle.join(beta, gamma);
        circle.pass(25_000);

        assertNobodyHas("swordfish");
        assertThat(texts(gamma)).anyMatch(text -> text.endsWith("oops"));
    }

    @Test
    void whoWasAddedByARemovedMemberLearnsThatItIsNotInTheRoom() throws ChatRefusedException {
        circle.join(alpha, beta);
        NodeId room = done(alpha.core.rooms().make("vault", List.of(beta.id()), circle.time()))
                .id();
        circle.disconnect(alpha, beta);
        done(alpha.core.rooms().remove(room, beta.id(), circle.time()));
        circle.pass(1_000);
        beta.core.rooms().add(room, List.of(gamma.id()), circle.time());
        circle.carryOut(beta);
        circle.join(beta, gamma);
        circle.join(alpha, beta);

        assertThat(gamma.core.rooms().all())
                .singleElement()
                .extracting(Room::members)
                .isEqualTo(Set.of(alpha.id()));
    }

    @Test
    void membersAgreeOnWhatARemovedMemberWroteDuringASplit() throws ChatRefusedException {
        Scope room = roomOfAll();
        circle.disconnect(alpha, beta);
        circle.disconnect(alpha, gamma);
        done(alpha.core.rooms().remove(id(room), gamma.id(), circle.time()));
        circle.pass(1_000);
        gamma.core.sendDirect(id(room), "still here", circle.time());
        circle.carryOut(gamma);
        circle.settle();
        circle.join(alpha, beta);
        circle.join(alpha, gamma);
        circle.pass(140_000);

        assertThat(texts(alpha)).isEqualTo(texts(beta)).containsExactly("still here");
    }
}
