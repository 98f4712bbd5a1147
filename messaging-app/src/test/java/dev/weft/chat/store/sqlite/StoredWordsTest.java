package dev.weft.chat.store.sqlite;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.chat.conversation.ConversationItem.Change;
import dev.weft.chat.conversation.DirectState;
import dev.weft.chat.conversation.Evidence;
import dev.weft.chat.conversation.Origin;
import dev.weft.controlplane.MemberStatus;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Stores hold the names of these constants: one that is renamed could not be read any more. */
class StoredWordsTest {
    @Test
    void storedConstantNamesStayReadable() {
        assertThat(words(DirectState.values())).contains("queued", "sent", "delivered", "unknown", "expired");
        assertThat(words(Origin.values())).contains("written", "live", "recovered");
        assertThat(words(Change.values())).contains("joined", "left", "failed", "back", "revoked", "replaced");
        assertThat(words(MemberStatus.values())).contains("alive", "suspect", "dead", "left", "revoked", "unknown");
        assertThat(words(Evidence.What.values()))
                .contains(
                        "written",
                        "sent",
                        "link_broke",
                        "restarted",
                        "received",
                        "receipt_given",
                        "repeated",
                        "receipt",
                        "asked",
                        "expired",
                        "contradicted");
    }

    private static List<String> words(Enum<?>... constants) {
        return Arrays.stream(constants).map(Columns::word).toList();
    }
}
