package dev.weft.simulator.chat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.chat.conversation.ConversationItem;
import dev.weft.chat.conversation.MessageId;
import dev.weft.chat.conversation.Scope;
import dev.weft.chat.core.attention.Additions;
import dev.weft.chat.text.Addition;
import dev.weft.chat.text.Reply;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Answers that are an emoji alone, or that say an own message anew. */
class AdditionsTest {
    private final Circle circle = Circle.of("alpha", "beta");
    private final Circle.Chat alpha = circle.get("alpha");
    private final Circle.Chat beta = circle.get("beta");

    private static String answer(ConversationItem.Group to, String answer) {
        return Reply.to("alpha", to.id().shortText(), to.text(), answer);
    }

    private ConversationItem.Group lunch(Circle.Chat seenBy) {
        return (ConversationItem.Group)
                seenBy.store.item(new MessageId.Group(alpha.id(), 1)).orElseThrow();
    }

    @Test
    void itStandsAtTheMessageAndCallsNobody() {
        long unused = circle.join(alpha, beta);
        circle.say(alpha, "lunch?");
        circle.say(beta, answer(lunch(beta), "👍"));
        circle.say(beta, answer(lunch(beta), "❤"));
        circle.say(beta, answer(lunch(beta), "👍 at noon"));
        assertThat(alpha.core.additions().reactionsTo(lunch(alpha)))
                .isEqualTo(Map.of("👍", Set.of(beta.id()), "❤️", Set.of(beta.id())));
        assertThat(alpha.store.unread().group())
                .as("only the answer with words")
                .isEqualTo(1);
        assertThat(alpha.store.all(Scope.GROUP).stream().filter(alpha.core.additions()::isOne))
                .hasSize(2);
        alpha.restart();
        assertThat(alpha.core.additions().reactionsTo(lunch(alpha))).hasSize(2);
    }

    @Test
    void theSameAgainTakesItBack() {
        long unused = circle.join(alpha, beta);
        circle.say(alpha, "lunch?");
        circle.say(beta, answer(lunch(beta), "👍"));
        circle.say(alpha, answer(lunch(alpha), "👍"));
        circle.say(beta, answer(lunch(beta), "👍"));
        assertThat(beta.core.additions().reactionsTo(lunch(beta))).isEqualTo(Map.of("👍", Set.of(alpha.id())));
    }

    @Test
    void othersCannotCrowdOutTheAuthorsDeletion() {
        long unused = circle.join(alpha, beta);
        circle.say(alpha, "lunch?");
        for (int i = 0; i < 500; i++) {
            circle.say(beta, answer(lunch(beta), "👍"));
            circle.say(beta, answer(lunch(beta), Addition.EDITED + "never"));
        }
        circle.say(alpha, answer(lunch(alpha), Addition.TAKEN_BACK));
        assertThat(alpha.core.additions().changesOf(lunch(alpha)))
                .extracting(Additions.Change::text)
                .containsExactly("");
    }

    @Test
    void aFewEmojiAloneAreReactions() {
        assertThat(Addition.in("👍")).isEmpty();
        assertThat(Addition.in("> alpha (aaaaaaaa/1): lunch?\n🍲")).isEmpty();
        assertThat(Addition.in("> alpha (aaaaaaaa/1): lunch?\n ❤️ "))
                .contains(new Addition(Addition.Kind.REACTION, "❤️", "aaaaaaaa/1"));
    }

    @Test
    void onlyItsAuthorSaysAMessageAnew() {
        long unused = circle.join(alpha, beta);
        circle.say(alpha, "luch?");
        circle.say(beta, answer(lunch(beta), Addition.EDITED + "never"));
        assertThat(beta.core.additions().changesOf(lunch(beta))).isEmpty();
        circle.say(alpha, answer(lunch(alpha), Addition.EDITED + "lunch?"));
        circle.say(alpha, answer(lunch(alpha), Addition.TAKEN_BACK));
        assertThat(beta.core.additions().changesOf(lunch(beta)))
                .extracting(Additions.Change::text)
                .containsExactly("lunch?", "");
        assertThat(beta.store.all(Scope.GROUP).stream().filter(beta.core.additions()::isOne))
                .hasSize(2);
    }
}
