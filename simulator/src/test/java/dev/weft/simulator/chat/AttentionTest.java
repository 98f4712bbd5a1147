package dev.weft.simulator.chat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.chat.conversation.Position;
import dev.weft.chat.conversation.Preferences;
import dev.weft.chat.conversation.Scope;
import dev.weft.chat.core.attention.Notifier;
import dev.weft.chat.core.step.Notice;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Of which messages a person is told, and when. */
class AttentionTest {
    private final Circle circle = Circle.of("alpha", "beta", "gamma");
    private final Circle.Chat alpha = circle.get("alpha");
    private final Circle.Chat beta = circle.get("beta");

    @BeforeEach
    void join() {
        circle.join(alpha, beta);
        circle.pass(1_000);
    }

    private List<Notice.Notified> told() {
        return alpha.notices.stream()
                .filter(Notice.Notified.class::isInstance)
                .map(Notice.Notified.class::cast)
                .toList();
    }

    private void prefer(Preferences preferences) {
        alpha.core.prefer(preferences, circle.time());
        circle.carryOut(alpha);
    }

    private void read(Scope scope) {
        Position newest =
                alpha.store.all(scope).get(alpha.store.all(scope).size() - 1).position();
        alpha.core.markRead(scope, newest, circle.time());
        circle.carryOut(alpha);
    }

    @Test
    void whatNobodyReadsIsToldOnceForAllOfAConversation() {
        circle.say(beta, "one");
        circle.say(beta, "two");
        assertThat(told()).isEmpty();
        circle.pass(Notifier.UNREAD_MILLIS);
        assertThat(told()).singleElement().satisfies(told -> {
            assertThat(told.with()).isEqualTo(Scope.GROUP);
            assertThat(told.count()).isEqualTo(2);
            assertThat(told.item().key()).isEqualTo(beta.id() + "/2");
            assertThat(told.isMention()).isFalse();
        });
        circle.say(beta, "three");
        circle.say(beta, "four");
        circle.pass(Notifier.APART_MILLIS - 500);
        assertThat(told()).hasSize(1);
        circle.pass(1_000);
        assertThat(told()).extracting(Notice.Notified::count).containsExactly(2, 2);
    }

    @Test
    void whoReadsIsNotCalledAndNeitherIsTheAuthor() {
        circle.say(alpha, "my own");
        circle.say(beta, "hello");
        circle.tell(beta, alpha, "psst");
        read(Scope.ALL);
        circle.pass(10_000);
        assertThat(told()).isEmpty();
        circle.tell(beta, alpha, "psst again");
        circle.say(beta, "read by somebody");
        read(Scope.GROUP);
        circle.pass(10_000);
        assertThat(told()).extracting(Notice.Notified::with).containsExactly(Scope.with(beta.id()));
    }

    @Test
    void ofAMutedConversationMentionsAreTold() {
        prefer(Preferences.NONE.muting(Scope.GROUP, true));
        circle.say(beta, "lunch?");
        circle.pass(10_000);
        assertThat(told()).isEmpty();
        circle.say(beta, "@Alpha: lunch?");
        circle.say(beta, "or later");
        circle.pass(10_000);
        assertThat(told()).singleElement().satisfies(told -> {
            assertThat(told.isMention()).isTrue();
            assertThat(told.item().key()).isEqualTo(beta.id() + "/2");
        });
        prefer(alpha.core.preferences().muting(Scope.GROUP, false));
        circle.say(beta, "well?");
        circle.pass(10_000);
        assertThat(told()).hasSize(2);
    }

    @Test
    void whoIsAnsweredIsCalled() {
        prefer(Preferences.NONE.muting(Scope.GROUP, true));
        circle.say(alpha, "lunch?");
        circle.say(beta, QuotingChat.reply("alpha", alpha.id().shortText() + "/1", "lunch?", "yes"));
        circle.say(beta, QuotingChat.reply("beta", beta.id().shortText() + "/1", "yes", "or no"));
        circle.pass(10_000);
        assertThat(told())
                .singleElement()
                .satisfies(told -> assertThat(told.count()).isEqualTo(1));
        assertThat(alpha.core.unreadMentions()).isEqualTo(1);
    }

    @Test
    void nothingIsToldWhileItIsToBeQuiet() {
        prefer(Preferences.NONE.quietUntil(circle.time().wallMillis() + 20_000));
        circle.say(beta, "@alpha @all");
        circle.pass(25_000);
        assertThat(told()).isEmpty();
        assertThat(alpha.core.unreadMentions()).isEqualTo(1);
        circle.say(beta, "now");
        circle.pass(5_000);
        assertThat(told()).hasSize(1);
    }

    @Test
    void mentionsAndPreferencesOutliveARestart() {
        prefer(Preferences.NONE.muting(Scope.with(beta.id()), true));
        circle.say(beta, "mail@alpha.example is no mention, @alphabet neither");
        circle.say(beta, "(@alpha) is one");
        circle.say(beta, "@everyone is one, too");
        circle.say(beta, "> @alpha quoted, and `@alpha` is code\nno mention");
        assertThat(alpha.core.unreadMentions()).isEqualTo(2);
        alpha.restart();
        circle.rosters();
        assertThat(alpha.core.unreadMentions()).isEqualTo(2);
        assertThat(alpha.core.preferences().isMuted(Scope.with(beta.id()))).isTrue();
        read(Scope.GROUP);
        assertThat(alpha.core.unreadMentions()).isZero();
    }
}
