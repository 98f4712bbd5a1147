package dev.weft.simulator.chat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.chat.conversation.ConversationItem;
import dev.weft.chat.conversation.MessageId;
import dev.weft.chat.conversation.Scope;
import dev.weft.chat.core.attention.Additions;
import dev.weft.chat.text.Content;
import dev.weft.chat.text.ContentCodec;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Reactions, edits and deletions as version 0.2 writes them; {@link OperationsTest} has those of this version. */
class AdditionsTest {
    private final Circle circle = Circle.of("alpha", "beta");
    private final Circle.Chat alpha = circle.get("alpha");
    private final Circle.Chat beta = circle.get("beta");

    private static String answer(ConversationItem.Group to, String answer) {
        return QuotingChat.reply("alpha", to.id().shortText(), to.text(), answer);
    }

    private ConversationItem.Group lunch(Circle.Chat seenBy) {
        return (ConversationItem.Group)
                seenBy.store.item(new MessageId.Group(alpha.id(), 1)).orElseThrow();
    }

    @Test
    void reactionAttachesToItsMessageAndIsNotCountedAsUnread() {
        circle.join(alpha, beta);
        circle.say(alpha, "lunch?");
        circle.say(beta, answer(lunch(beta), "👍"));
        circle.say(beta, answer(lunch(beta), "❤"));
        circle.say(beta, answer(lunch(beta), "👍 at noon"));
        assertThat(alpha.core.additions().reactionsTo(lunch(alpha)))
                .isEqualTo(Map.of("👍", Set.of(beta.id()), "❤️", Set.of(beta.id())));
        assertThat(alpha.store.unread().group())
                .as("only the answer with words")
                .isEqualTo(1);
        assertThat(alpha.store.all(Scope.GROUP).stream().filter(alpha.core.additions()::isAddition))
                .hasSize(2);
        alpha.restart();
        assertThat(alpha.core.additions().reactionsTo(lunch(alpha))).hasSize(2);
    }

    @Test
    void repeatingAReactionWithdrawsIt() {
        circle.join(alpha, beta);
        circle.say(alpha, "lunch?");
        circle.say(beta, answer(lunch(beta), "👍"));
        circle.say(alpha, answer(lunch(alpha), "👍"));
        circle.say(beta, answer(lunch(beta), "👍"));
        assertThat(beta.core.additions().reactionsTo(lunch(beta))).isEqualTo(Map.of("👍", Set.of(alpha.id())));
    }

    @Test
    @Tag("slow")
    void othersCannotCrowdOutTheAuthorsDeletion() {
        circle.join(alpha, beta);
        circle.say(alpha, "lunch?");
        for (int i = 0; i < 500; i++) {
            circle.say(beta, answer(lunch(beta), "👍"));
            circle.say(beta, answer(lunch(beta), QuotingChat.EDIT + "never"));
        }
        circle.say(alpha, answer(lunch(alpha), QuotingChat.DELETION));
        assertThat(alpha.core.additions().changesOf(lunch(alpha)))
                .extracting(Additions.Change::text)
                .containsExactly("");
    }

    @Test
    void onlySupportedEmojiCountAsReactions() {
        assertThat(ContentCodec.decode("👍").isAddition()).isFalse();
        assertThat(ContentCodec.decode("> alpha (aaaaaaaa/1): lunch?\n🍲").isAddition())
                .isFalse();
        assertThat(ContentCodec.decode("> alpha (aaaaaaaa/1): lunch?\n ❤️ "))
                .isEqualTo(new Content(Content.Kind.REACTION, new Content.Target("alpha", "aaaaaaaa/1"), "❤️"));
    }

    @Test
    void onlyTheAuthorCanEditAMessage() {
        circle.join(alpha, beta);
        circle.say(alpha, "luch?");
        circle.say(beta, answer(lunch(beta), QuotingChat.EDIT + "never"));
        assertThat(beta.core.additions().changesOf(lunch(beta))).isEmpty();
        circle.say(alpha, answer(lunch(alpha), QuotingChat.EDIT + "lunch?"));
        assertThat(beta.core.additions().changesOf(lunch(beta)))
                .extracting(Additions.Change::text)
                .containsExactly("lunch?");
        circle.say(alpha, answer(lunch(alpha), QuotingChat.DELETION));
        assertThat(beta.core.additions().changesOf(lunch(beta)))
                .extracting(Additions.Change::text)
                .containsExactly("");
        assertThat(beta.store.all(Scope.GROUP).stream().filter(beta.core.additions()::isAddition))
                .hasSize(2);
    }
}
