package dev.weft.simulator.chat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.chat.conversation.ChatRefusedException;
import dev.weft.chat.conversation.ConversationItem.Message;
import dev.weft.chat.conversation.Scope;
import dev.weft.chat.core.attention.UnreadTexts;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A message is read when it has been shown, wherever it stands in the conversation. */
class UnreadTest {
    private final Circle circle = Circle.of("alpha", "beta");
    private final Circle.Chat alpha = circle.get("alpha");
    private final Circle.Chat beta = circle.get("beta");

    private List<Message> say(Scope with, List<String> texts) throws ChatRefusedException {
        List<Message> said = beta.core.composer(circle.time()).say(with, texts);
        circle.carryOut(beta);
        circle.settle();
        return said;
    }

    private void show(Message message) {
        alpha.core.markShown(List.of(message.id()), circle.time());
        circle.carryOut(alpha);
    }

    @Test
    void showingAMessageLeavesThoseAboveItUnread() throws ChatRefusedException {
        circle.join(alpha, beta);
        List<Message> said = say(Scope.GROUP, List.of("@alpha one", "two", "@alpha three"));
        show(said.get(2));
        assertThat(alpha.core.unread().counts().group()).isEqualTo(2);
        assertThat(alpha.store.firstUnread(Scope.GROUP)).contains(said.get(0).position());
        assertThat(alpha.core.unread().mentions(Scope.GROUP))
                .extracting(UnreadTexts.Mention::id)
                .containsExactly(said.get(0).id());
        assertThat(alpha.core.unread().mentions(Scope.with(beta.id()))).isEmpty();
    }

    @Test
    void aLongTextIsOneUnreadMessageUntilAllItsPartsWereShown() throws ChatRefusedException {
        circle.join(alpha, beta);
        List<Message> parts =
                say(Scope.with(alpha.id()), List.of("a line of a text that does not fit in one message\n".repeat(170)));
        assertThat(parts).hasSize(3);
        for (Message part : parts) {
            assertThat(alpha.core.unread().counts().direct()).isEqualTo(Map.of(beta.id(), 1L));
            show(part);
        }
        assertThat(alpha.core.unread().counts().direct()).isEmpty();
    }

    @Test
    @Tag("slow")
    void onlyTheNewestMentionsAreCounted() throws ChatRefusedException {
        say(Scope.GROUP, Collections.nCopies(UnreadTexts.MAX_NOTED + 1, "@alpha"));
        circle.join(alpha, beta);
        circle.pass(60_000);
        assertThat(alpha.core.unread().counts().group()).isEqualTo(UnreadTexts.MAX_NOTED + 1);
        assertThat(alpha.core.unread().mentions(Scope.ALL)).hasSize(UnreadTexts.MAX_NOTED);
    }
}
