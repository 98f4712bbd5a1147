package dev.weft.simulator.chat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.chat.conversation.ConversationItem;
import dev.weft.chat.conversation.MessageId;
import dev.weft.chat.conversation.Ranges;
import dev.weft.chat.conversation.Scope;
import dev.weft.chat.core.group.Haves;
import dev.weft.chat.core.step.ChatStep;
import dev.weft.chat.store.MemoryChatStore;
import dev.weft.chat.store.StoreOracles;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.time.Moment;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Alpha is restored from a copy, and writes before it hears of what it has lost. */
class RestoreTest {
    private final Circle circle = Circle.of("alpha", "beta", "gamma");
    private final Circle.Chat alpha = circle.get("alpha");
    private final Circle.Chat beta = circle.get("beta");
    private final Circle.Chat gamma = circle.get("gamma");

    private void restart(Circle.Chat chat) {
        chat.restart();
        circle.rosters();
        circle.pass(5_000);
    }

    private void lose(int messages) {
        MemoryChatStore copy = alpha.store.copy();
        meet(beta);
        for (int number = 1; number <= messages; number++) {
            circle.say(alpha, "lost " + number);
        }
        circle.disconnect(alpha, beta);
        alpha.store = copy;
        restart(alpha);
    }

    private void meet(Circle.Chat other) {
        circle.join(alpha, other);
        circle.pass(15_000);
    }

    private static List<ConversationItem.Group> shown(Circle.Chat chat) {
        return StoreOracles.groups(chat.store).stream()
                .filter(item ->
                        !item.content().isAddition() && !chat.core.targets().isDuplicate(item))
                .toList();
    }

    @Test
    void messageIsSentAgainOnceAndShownOnceByThoseWhoHadIt() {
        lose(5);
        meet(gamma);
        circle.say(alpha, "new");
        meet(beta);
        restart(alpha);
        restart(gamma);
        meet(beta);
        meet(gamma);

        assertThat(beta.texts()).hasSize(6).endsWith("lost 5", "new");
        assertThat(shown(gamma)).extracting(ConversationItem.Group::text).containsExactly("new");
        assertThat(gamma.store.unread().group()).isEqualTo(1);
        assertThat(alpha.store.heldElsewhere(1)).hasSize(2);
    }

    @Test
    void messageArrivesThoughThePeerNoLongerKeepsItsNumber() {
        beta.config = beta.config.withRetention(2, Long.MAX_VALUE / 2);
        restart(beta);
        lose(9);
        circle.say(alpha, "new");
        meet(beta);

        assertThat(beta.texts()).containsExactly("lost 9", "new");
    }

    @Test
    void deletionTakesTheNewMessageAndNotTheLostOne() throws Exception {
        lose(1);
        circle.say(alpha, "new");
        alpha.core.composer(circle.time()).delete(shown(alpha).get(0));
        circle.carryOut(alpha);
        meet(beta);

        assertThat(shown(beta))
                .extracting(item -> item.text() + ": "
                        + beta.core.additions().changesOf(item).size())
                .containsExactly("lost 1: 0");
        assertThat(alpha.texts()).doesNotContain("new");
    }

    @Test
    void roomMessageArrivesAfterARestartWithASlowClock() throws Exception {
        Moment ahead = new Moment(circle.now, circle.time().wallMillis() + 3_600_000);
        NodeId room = beta.core.rooms().make("ops", List.of(alpha.id()), ahead).id();
        circle.carryOut(beta);
        meet(beta);
        restart(alpha);
        MessageId id = alpha.core.sendDirect(room, "hello", circle.time()).id();
        circle.carryOut(alpha);
        meet(beta);

        assertThat(beta.store.item(id)).isPresent();
    }

    @Test
    void onlyRunsBeyondTheLimitOfAReportAreReadBack() throws Exception {
        long connection = circle.join(alpha, beta);
        List<ConversationItem.Message> written = alpha.core
                .composer(circle.time())
                .say(Scope.GROUP, Collections.nCopies(Haves.MAX_RUNS + 3, "one of many"));
        ChatStep step = alpha.core.takeStep();
        alpha.store.write(step.writes());
        // In reverse order, each is a run of its own.
        for (int index = written.size() - 1; index >= 0; index--) {
            beta.core.received(connection, step.sends().get(index).frame(), circle.time());
        }
        circle.carryOut(beta);
        circle.pass(1_000);

        assertThat(beta.counted("pulls.given")).isEqualTo(3);
        assertThat(alpha.store.load().heldElsewhere()).containsEntry(beta.id(), Ranges.of(1, written.size()));
    }
}
