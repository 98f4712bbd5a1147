package dev.weft.chat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.chat.conversation.ConversationItem;
import dev.weft.chat.web.Await;
import dev.weft.controlplane.MemberStatus;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An agent that restarts itself, as for a new setting, has not been offline. */
class RestartNoticeTest extends TwoDaemons {
    private void awaitBeta(MemberStatus status) {
        Await.until(
                "beta is " + status,
                () -> alpha.ask(chat -> chat.view().members().stream()
                        .anyMatch(member -> member.name().equals("beta") && member.status() == status)));
    }

    @Test
    void aRestartLeavesNoLineInTheConversation() {
        List<ConversationItem> before = alpha.items();
        beta.machine.isAbsentOnPurpose("restarting");
        awaitBeta(MemberStatus.DEAD);
        beta.becomes("alive", "");
        awaitBeta(MemberStatus.ALIVE);

        assertThat(alpha.items()).isEqualTo(before);
    }
}
