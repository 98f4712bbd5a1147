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

/** Which messages trigger a notification, and when. */
class AttentionTest {
    private final Circle circle = Circle.of("alpha", "beta", "gamma");
    private final Circle.Chat alpha = circle.get("alpha");
    private final Circle.Chat beta = circle.get("beta");

    @BeforeEach
    void join() {
        circle.join(alpha, beta);
        circle.pass(1_000);
    }

    private List<Notice.Notified> notifications() {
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
    void unreadMessagesOfAConversationShareOneNotification() {
        circle.say(beta, "one");
        circle.say(beta, "two");
        assertThat(notifications()).isEmpty();
        circle.pass(Notifier.UNREAD_MILLIS);
        assertThat(notifications()).singleElement().satisfies(notifications -> {
            assertThat(notifications.with()).isEqualTo(Scope.GROUP);
            assertThat(notifications.count()).isEqualTo(2);
            assertThat(notifications.item().key()).isEqualTo(beta.id() + "/2");
            assertThat(notifications.isMention()).isFalse();
        });
        circle.say(beta, "three");
        circle.say(beta, "four");
        circle.pass(Notifier.MIN_INTERVAL_MILLIS - 500);
        assertThat(notifications()).hasSize(1);
        circle.pass(1_000);
        assertThat(notifications()).extracting(Notice.Notified::count).containsExactly(2, 2);
    }

    @Test
    void readMessagesAndOwnMessagesDoNotNotify() {
        circle.say(alpha, "my own");
        circle.say(beta, "hello");
        circle.sendDirect(beta, alpha, "psst");
        read(Scope.ALL);
        circle.pass(10_000);
        assertThat(notifications()).isEmpty();
        circle.sendDirect(beta, alpha, "psst again");
        circle.say(beta, "read by somebody");
        read(Scope.GROUP);
        circle.pass(10_000);
        assertThat(notifications()).extracting(Notice.Notified::with).containsExactly(Scope.with(beta.id()));
    }

    @Test
    void mutedConversationNotifiesOnlyOnMentions() {
        prefer(Preferences.NONE.muting(Scope.GROUP, true));
        circle.say(beta, "lunch?");
        circle.pass(10_000);
        assertThat(notifications()).isEmpty();
        circle.say(beta, "@Alpha: lunch?");
        circle.say(beta, "or later");
        circle.pass(10_000);
        assertThat(notifications()).singleElement().satisfies(notifications -> {
            assertThat(notifications.isMention()).isTrue();
            assertThat(notifications.item().key()).isEqualTo(beta.id() + "/2");
        });
        prefer(alpha.core.preferences().muting(Scope.GROUP, false));
        circle.say(beta, "well?");
        circle.pass(10_000);
        assertThat(notifications()).hasSize(2);
    }

    @Test
    void replyCountsAsAMention() {
        prefer(Preferences.NONE.muting(Scope.GROUP, true));
        circle.say(alpha, "lunch?");
        circle.say(beta, QuotingChat.reply("alpha", alpha.id().shortText() + "/1", "lunch?", "yes"));
        circle.say(beta, QuotingChat.reply("beta", beta.id().shortText() + "/1", "yes", "or no"));
        circle.pass(10_000);
        assertThat(notifications())
                .singleElement()
                .satisfies(notifications -> assertThat(notifications.count()).isEqualTo(1));
        assertThat(alpha.core.unreadMentions()).isEqualTo(1);
    }

    @Test
    void quietModeSuppressesNotifications() {
        prefer(Preferences.NONE.quietUntil(circle.time().wallMillis() + 20_000));
        circle.say(beta, "@alpha @all");
        circle.pass(25_000);
        assertThat(notifications()).isEmpty();
        assertThat(alpha.core.unreadMentions()).isEqualTo(1);
        circle.say(beta, "now");
        circle.pass(5_000);
        assertThat(notifications()).hasSize(1);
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
