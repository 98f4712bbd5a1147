package dev.weft.simulator.chat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.chat.conversation.ChatRefusedException;
import dev.weft.chat.conversation.ConversationItem.Message;
import dev.weft.chat.conversation.Preferences;
import dev.weft.chat.conversation.Scope;
import dev.weft.chat.core.Composer;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which unread messages count as mentions. */
class MentionsTest {
    private final Circle circle = Circle.of("alpha", "beta");
    private final Circle.Chat alpha = circle.get("alpha");
    private final Circle.Chat beta = circle.get("beta");

    @BeforeEach
    void join() {
        circle.join(alpha, beta);
        circle.pass(1_000);
    }

    private Composer composer() {
        return beta.core.composer(circle.time());
    }

    private <T> T done(T result) {
        circle.carryOut(beta);
        circle.settle();
        return result;
    }

    private Message say(Scope with, String text) throws ChatRefusedException {
        return done(composer().say(with, List.of(text))).get(0);
    }

    private void assertMentions(int count) {
        assertThat(alpha.core.unreadMentions()).isEqualTo(count);
        alpha.restart();
        circle.rosters();
        assertThat(alpha.core.unreadMentions()).as("after a restart").isEqualTo(count);
    }

    @Test
    void aMentionInAMutedRoomCounts() throws ChatRefusedException {
        Scope room = Scope.with(done(beta.core.rooms().make("ops", List.of(alpha.id()), circle.time()))
                .id());
        alpha.core.prefer(Preferences.NONE.muting(room, true), circle.time());
        circle.carryOut(alpha);
        say(room, "@alpha look");
        assertMentions(1);
    }

    @Test
    void aDeletedMentionCountsNoLonger() throws ChatRefusedException {
        Message mention = say(Scope.GROUP, "@alpha look");
        done(composer().delete(mention));
        assertMentions(0);
        assertThat(alpha.store.unread().group()).isZero();
    }

    @Test
    void anEditThatAddsAMentionMakesAReadMessageUnread() throws ChatRefusedException {
        Message message = say(Scope.GROUP, "look");
        alpha.core.markRead(Scope.ALL, message.position(), circle.time());
        circle.carryOut(alpha);
        done(composer().edit(message, "@alpha look"));
        assertMentions(1);
        assertThat(alpha.store.firstUnread(Scope.GROUP)).contains(message.position());
    }

    @Test
    void anEditThatRemovesAMentionTakesItsCountAway() throws ChatRefusedException {
        Message message = say(Scope.GROUP, "@alpha look");
        done(composer().edit(message, "look"));
        assertMentions(0);
    }

    @Test
    void aLongTextCountsOnce() throws ChatRefusedException {
        say(Scope.GROUP, "@alpha, a line of a text that does not fit in one message\n".repeat(150));
        assertMentions(1);
    }
}
