package dev.weft.simulator.chat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.chat.conversation.ChatLimits;
import dev.weft.chat.conversation.ChatRefusedException;
import dev.weft.chat.conversation.ConversationItem;
import dev.weft.chat.conversation.Evidence;
import dev.weft.chat.conversation.Gap;
import dev.weft.chat.conversation.Room;
import dev.weft.chat.conversation.Scope;
import dev.weft.chat.core.frame.RoomFrame;
import dev.weft.chat.store.MemoryChatStore;
import dev.weft.controlplane.identity.NodeId;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rooms among a few chats: who gets what, and what everybody sees of it. */
class RoomTest {
    private final Circle circle = Circle.of("alpha", "beta", "gamma", "delta");
    private final Circle.Chat alpha = circle.get("alpha");
    private final Circle.Chat beta = circle.get("beta");
    private final Circle.Chat gamma = circle.get("gamma");
    private final Circle.Chat delta = circle.get("delta");
    private NodeId room = new NodeId(0, 0);

    @BeforeEach
    void connect() throws ChatRefusedException {
        joinAll();
        room = make(alpha, "Küche 🍲", beta, gamma);
    }

    private void joinAll() {
        List<Circle.Chat> all = List.copyOf(circle.chats.values());
        all.forEach(one -> all.stream()
                .filter(other -> one.name.compareTo(other.name) < 0 && !one.others.containsValue(other))
                .forEach(other -> circle.join(one, other)));
    }

    private NodeId make(Circle.Chat maker, String name, Circle.Chat... members) throws ChatRefusedException {
        Room made = maker.core.rooms().make(name, ids(members), circle.time());
        circle.carryOut(maker);
        circle.settle();
        return made.id();
    }

    private static List<NodeId> ids(Circle.Chat... chats) {
        return Stream.of(chats).map(Circle.Chat::id).toList();
    }

    private void add(Circle.Chat by, Circle.Chat... added) throws ChatRefusedException {
        by.core.rooms().add(room, ids(added), circle.time());
        circle.carryOut(by);
        circle.settle();
    }

    private ConversationItem.Direct say(Circle.Chat author, String text) throws ChatRefusedException {
        ConversationItem.Direct item = author.core.sendDirect(room, text, circle.time());
        circle.carryOut(author);
        circle.settle();
        return item;
    }

    private List<String> texts(Circle.Chat chat) {
        return chat.store.all(Scope.with(room)).stream()
                .map(item -> ((ConversationItem.Direct) item).message().text())
                .toList();
    }

    private Room seenBy(Circle.Chat chat) {
        return chat.core.rooms().all().stream()
                .filter(each -> each.id().equals(room))
                .findFirst()
                .orElseThrow();
    }

    private List<String> storedBy(Circle.Chat author, ConversationItem.Direct item) {
        return author.store.evidence(item.message().id()).stream()
                .filter(line -> line.what() == Evidence.What.STORED_BY)
                .map(line -> circle.chats.values().stream()
                        .filter(chat -> chat.id().equals(line.peer()))
                        .findFirst()
                        .orElseThrow()
                        .name)
                .sorted()
                .toList();
    }

    @Test
    void onlyMembersReceiveARoomsMessages() throws ChatRefusedException {
        ConversationItem.Direct said = say(alpha, "soup is ready");
        say(beta, "coming");
        circle.pass(70_000);
        for (Circle.Chat member : List.of(alpha, beta, gamma)) {
            assertThat(texts(member)).containsExactly("soup is ready", "coming");
            assertThat(seenBy(member).members()).containsExactlyInAnyOrderElementsOf(ids(alpha, beta, gamma));
        }
        assertThat(storedBy(alpha, said)).containsExactly("beta", "gamma");
        assertThat(delta.core.rooms().all()).isEmpty();
        assertThat(delta.store.all(Scope.ALL)).isEmpty();
        assertThat(alpha.texts()).as("messages to all").isEmpty();
    }

    @Test
    void roomLimitOfOneCreatorDoesNotBlockOthers() throws ChatRefusedException {
        for (int number = 1; number < ChatLimits.MAX_ROOMS_PER_CREATOR; number++) {
            alpha.core.rooms().make("room " + number, List.of(delta.id()), circle.time());
        }
        circle.carryOut(alpha);
        circle.settle();
        assertThat(delta.core.rooms().all()).hasSize(ChatLimits.MAX_ROOMS_PER_CREATOR - 1);
        assertThatThrownBy(() -> alpha.core.rooms().make("one more", List.of(), circle.time()))
                .isInstanceOf(ChatRefusedException.class)
                .hasMessageContaining("made 50 rooms already");
        delta.core.rooms().make("of delta", List.of(alpha.id()), circle.time());
    }

    @Test
    void addedMemberReadsOnlyLaterMessages() throws ChatRefusedException {
        say(alpha, "a secret");
        add(beta, delta);
        say(gamma, "welcome");
        circle.pass(70_000);
        assertThat(texts(delta)).containsExactly("welcome");
        assertThat(seenBy(delta)).isEqualTo(seenBy(alpha)).isEqualTo(seenBy(gamma));
        assertThat(delta.core.view().gaps()).isEmpty();
        Room.Event added = seenBy(gamma).events().get(1);
        assertThat(added.kind()).isEqualTo(Room.Kind.ADDED);
        assertThat(added.by()).isEqualTo(beta.id());
        assertThat(added.whom()).containsExactly(delta.id());
    }

    @Test
    void memberAddedDuringAPartitionIsSeenByAllAfterwards() throws ChatRefusedException {
        circle.disconnect(alpha, beta);
        circle.disconnect(alpha, gamma);
        circle.disconnect(alpha, delta);
        add(beta, delta);
        say(alpha, "from one side");
        say(delta, "from the other side");
        assertThat(seenBy(alpha).isMember(delta.id())).isFalse();
        circle.pass(1_000);
        // Alpha reconnects only to the new member, which it does not know to be in the room.
        circle.join(alpha, delta);
        circle.pass(10_000);
        assertThat(seenBy(alpha)).isEqualTo(seenBy(delta));
        assertThat(texts(alpha)).containsExactlyInAnyOrder("from one side", "from the other side");
        joinAll();
        circle.pass(10_000);
        for (Circle.Chat member : List.of(beta, gamma)) {
            assertThat(seenBy(member)).isEqualTo(seenBy(alpha));
            assertThat(texts(member)).isEqualTo(texts(alpha));
        }
    }

    @Test
    void returningMemberRecoversMessagesFromAnyMember() throws ChatRefusedException {
        List.of(alpha, beta, delta).forEach(other -> circle.disconnect(gamma, other));
        ConversationItem.Direct said = say(alpha, "while gamma was away");
        assertThat(storedBy(alpha, said)).containsExactly("beta");
        List.of(beta, delta).forEach(other -> circle.disconnect(alpha, other));
        circle.join(gamma, delta);
        circle.pass(5_000);
        assertThat(texts(gamma)).as("delta has nothing to give").isEmpty();
        circle.join(gamma, beta);
        circle.pass(5_000);
        assertThat(texts(gamma)).containsExactly("while gamma was away");
        circle.join(gamma, alpha);
        assertThat(storedBy(alpha, said)).containsExactly("beta", "gamma");
    }

    @Test
    void chatThatWasOffForMoreMessagesThanAreComparedGetsThemAll() throws ChatRefusedException {
        List.of(alpha, beta, delta).forEach(other -> circle.disconnect(gamma, other));
        say(beta, "no later message refers to this one");
        circle.disconnect(alpha, beta);
        for (int number = 1; number <= 5_300; number++) {
            say(alpha, "message " + number);
        }

        circle.join(gamma, alpha);
        circle.pass(30_000);
        assertThat(texts(gamma)).hasSize(5_301).isEqualTo(texts(alpha));
        assertThat(gamma.core.view().gaps()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {30, 60, 200})
    void memberIsAddedToARoomWhoseChangesTakeSeveralFrames(int changes) throws ChatRefusedException {
        for (int number = 1; number <= changes; number++) {
            alpha.core.rooms().rename(room, "name " + number, circle.time());
            circle.carryOut(alpha);
        }
        circle.settle();
        add(alpha, delta);
        say(gamma, "welcome");
        circle.pass(5_000);
        assertThat(texts(delta)).containsExactly("welcome");
        assertThat(seenBy(delta)).isEqualTo(seenBy(alpha));
    }

    @Test
    void gapIsShownUntilTheMissingMessageArrives() throws ChatRefusedException {
        say(alpha, "one");
        List.of(alpha, beta, delta).forEach(other -> circle.disconnect(gamma, other));
        say(alpha, "two");
        deliver(gamma, say(alpha, "three").message().wire());
        assertThat(texts(gamma)).containsExactly("one", "three");
        assertThat(gamma.core.view().gaps()).singleElement().satisfies(gap -> {
            assertThat(gap.with()).isEqualTo(Scope.with(room));
            assertThat(gap.author()).isEqualTo(alpha.id());
            assertThat(gap.first()).isEqualTo(gap.last()).isEqualTo(2);
            assertThat(gap.state()).isEqualTo(Gap.State.RECOVERING);
            assertThat(gap.reason()).isEqualTo("waiting for alpha, beta");
        });
        circle.pass(70_000);
        assertThat(gamma.core.view().gaps())
                .singleElement()
                .satisfies(gap -> assertThat(gap.reason()).isEqualTo("offline: alpha, beta"));
        joinAll();
        circle.pass(10_000);
        assertThat(texts(gamma)).containsExactly("one", "two", "three");
        assertThat(gamma.core.view().gaps()).isEmpty();
    }

    /** As if somebody had passed on this one message alone. */
    private void deliver(Circle.Chat to, byte[] wire) {
        beta.isMuted = true;
        long connection = circle.join(beta, to);
        to.hear(connection, new Letters(beta, to).messages(wire));
        circle.disconnect(beta, to);
        beta.isMuted = false;
    }

    @Test
    void memberRestoredFromABackupRecoversAllMessages() throws ChatRefusedException {
        say(beta, "before the backup");
        MemoryChatStore backup = beta.store.copy();
        say(beta, "after the backup");
        say(alpha, "an answer");
        beta.store = backup;
        beta.restart();
        beta.roster(alpha, beta, gamma, delta);
        circle.pass(1_000);
        say(beta, "written before anybody was asked");
        joinAll();
        circle.pass(70_000);
        for (Circle.Chat member : List.of(alpha, beta, gamma)) {
            assertThat(texts(member))
                    .containsExactly(
                            "before the backup", "after the backup", "an answer", "written before anybody was asked");
        }
    }

    @Test
    void gapDoesNotWaitForEverForAMemberThatDoesNotAnswer() throws ChatRefusedException {
        say(alpha, "one");
        List.of(alpha, beta, delta).forEach(other -> circle.disconnect(gamma, other));
        say(alpha, "two");
        deliver(gamma, say(alpha, "three").message().wire());
        for (Circle.Chat other : List.of(alpha, beta)) {
            other.isMuted = true;
            RoomFrame state = new RoomFrame.State(room, List.of(), 0, true);
            gamma.hear(circle.join(other, gamma), new Letters(other, gamma).frame(state));
        }
        circle.pass(50_000);
        assertThat(gamma.core.view().gaps()).extracting(Gap::reason).containsExactly("waiting for alpha, beta");
        circle.pass(20_000);
        assertThat(gamma.core.view().gaps()).extracting(Gap::reason).containsExactly("no answer from alpha, beta");
    }

    @Test
    void authorLearnsWhoHoldsAMessageAlsoIfThatMemberCatchesUpDuringTheComparison() throws ChatRefusedException {
        circle.disconnect(gamma, alpha);
        ConversationItem.Direct item = say(alpha, "passed on by beta");
        circle.pass(5_000);
        assertThat(storedBy(alpha, item)).containsExactly("beta");
        gamma.isMuted = true;
        long connection = circle.join(gamma, alpha);
        gamma.isMuted = false;

        alpha.hear(connection, new Letters(gamma, alpha).frame(new RoomFrame.State(room, List.of(), 1, false)));
        circle.pass(1_000);

        assertThat(storedBy(alpha, item)).containsExactly("beta", "gamma");
    }

    @Test
    void lostMessageStaysLostWhileAMemberIsAskedAgain() throws ChatRefusedException {
        say(alpha, "one");
        List.of(alpha, beta, delta).forEach(other -> circle.disconnect(gamma, other));
        say(alpha, "two");
        deliver(gamma, say(alpha, "three").message().wire());
        for (Circle.Chat other : List.of(alpha, beta)) {
            other.isMuted = true;
            long connection = circle.join(other, gamma);
            RoomFrame state = new RoomFrame.State(room, List.of(), 0, true);
            Stream.of(state, new RoomFrame.Offer(room, List.of()), state)
                    .forEach(frame -> gamma.hear(connection, new Letters(other, gamma).frame(frame)));
        }
        circle.pass(1_000);

        assertThat(gamma.core.view().gaps()).extracting(Gap::state).containsExactly(Gap.State.EXPIRED);
    }

    @Test
    void memberThatLeavesReceivesNoLaterMessages() throws ChatRefusedException {
        gamma.core.rooms().leave(room, circle.time());
        circle.carryOut(gamma);
        circle.settle();
        say(alpha, "gamma is gone");
        circle.pass(70_000);
        assertThat(texts(gamma)).isEmpty();
        assertThat(seenBy(alpha).members()).containsExactlyInAnyOrderElementsOf(ids(alpha, beta));
        assertThatThrownBy(() -> say(gamma, "am I?")).hasMessageContaining("has left 'Küche 🍲'");
        add(alpha, gamma);
        say(gamma, "back again");
        circle.pass(70_000);
        assertThat(texts(gamma)).containsExactly("back again");
        assertThat(texts(beta)).containsExactly("gamma is gone", "back again");
        assertThat(gamma.core.view().gaps()).isEmpty();
    }

    @Test
    void removedMemberKeepsEarlierMessagesAndGetsNoLaterOnes() throws ChatRefusedException {
        say(alpha, "before");
        alpha.core.rooms().remove(room, gamma.id(), circle.time());
        circle.carryOut(alpha);
        circle.settle();
        say(beta, "after");
        circle.pass(70_000);
        assertThat(texts(gamma)).containsExactly("before");
        assertThat(texts(alpha)).containsExactly("before", "after");
        assertThat(seenBy(gamma).isRemoved(gamma.id())).isTrue();
        assertThat(seenBy(beta).members()).containsExactlyInAnyOrderElementsOf(ids(alpha, beta));
        assertThatThrownBy(() -> say(gamma, "am I?")).hasMessageContaining("was removed from 'Küche 🍲'");
        assertThatThrownBy(() -> alpha.core.rooms().remove(room, delta.id(), circle.time()))
                .hasMessage("delta is not in 'Küche 🍲'");
        add(beta, gamma);
        say(gamma, "back again");
        circle.pass(70_000);
        assertThat(texts(gamma)).containsExactly("before", "back again");
        assertThat(gamma.core.view().gaps()).isEmpty();
    }

    @Test
    void concurrentRoomChangesConverge() throws ChatRefusedException {
        List.of(alpha, beta, gamma, delta)
                .forEach(one -> List.of(alpha, beta, gamma, delta).forEach(other -> circle.disconnect(one, other)));
        Room byAlpha = alpha.core.rooms().rename(room, "Kitchen", circle.time());
        Room alsoByAlpha = alpha.core.rooms().remove(room, beta.id(), circle.time());
        circle.carryOut(alpha);
        circle.now++;
        Room byBeta = beta.core.rooms().rename(room, "Cuisine", circle.time());
        Room alsoByBeta = beta.core.rooms().remove(room, alpha.id(), circle.time());
        circle.carryOut(beta);
        Room byGamma = gamma.core.rooms().rename(room, "Cucina", circle.time());
        circle.carryOut(gamma);
        assertThat(List.of(byAlpha, alsoByAlpha, byBeta, alsoByBeta, byGamma))
                .extracting(Room::name)
                .containsExactly("Kitchen", "Kitchen", "Cuisine", "Cuisine", "Cucina");
        joinAll();
        circle.pass(70_000);
        assertThat(seenBy(alpha)).isEqualTo(seenBy(gamma));
        assertThat(seenBy(alpha).name()).isEqualTo("Cucina");
        assertThat(seenBy(alpha).members())
                .as("what beta signed after it was removed does not count")
                .containsExactlyInAnyOrderElementsOf(ids(alpha, gamma));
        assertThat(seenBy(beta).isRemoved(beta.id())).isTrue();
    }

    @Test
    void namesAreTakenAsPeopleTypeThem() throws ChatRefusedException {
        assertThat(seenBy(gamma).name()).isEqualTo("Küche 🍲");
        room = make(alpha, "  <b>two\n words</b> ");
        assertThat(seenBy(alpha).name()).isEqualTo("<b>two words</b>");
        assertThatThrownBy(() -> make(beta, "küche 🍲"))
                .hasMessageContaining("there is a room called 'küche 🍲' already");
        assertThatThrownBy(() -> make(beta, " \u200b ")).hasMessageContaining("needs a name");
        assertThatThrownBy(() -> make(beta, "x".repeat(ChatLimits.MAX_ROOM_NAME_CHARACTERS + 1)))
                .hasMessage("the name of a room has at most 60 characters; this one has 61");
        NodeId emoji = make(beta, "🍲".repeat(ChatLimits.MAX_ROOM_NAME_CHARACTERS), gamma);
        assertThat(gamma.core.rooms().all().stream().map(Room::id)).contains(emoji);
    }

    @Test
    void aRestartForgetsNothing() throws ChatRefusedException {
        say(beta, "one");
        beta.restart();
        beta.roster(alpha, beta, gamma, delta);
        say(beta, "two");
        joinAll();
        circle.pass(5_000);
        assertThat(seenBy(beta)).isEqualTo(seenBy(alpha));
        assertThat(texts(gamma)).containsExactly("one", "two");
        assertThat(gamma.core.view().gaps()).isEmpty();
    }
}
