package dev.weft.simulator.chat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.chat.conversation.ConversationItem;
import dev.weft.chat.conversation.GroupBody;
import dev.weft.chat.conversation.Scope;
import dev.weft.chat.core.frame.Frame;
import dev.weft.chat.core.frame.FrameCodec;
import dev.weft.chat.core.group.Haves;
import dev.weft.chat.core.step.ChatStep;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.PrivateKey32;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Many messages cost little more than one, and nothing counts that its author did not sign. */
class BurstTest {
    private static final String CHECKED = "signatures.checked";

    private final Circle circle = Circle.of("alpha", "beta", "gamma");
    private final Circle.Chat alpha = circle.get("alpha");
    private final Circle.Chat beta = circle.get("beta");
    private final Circle.Chat gamma = circle.get("gamma");

    @Test
    void aBurstOfMessagesCostsOneCheck() throws Exception {
        long connection = circle.join(alpha, beta);
        List<ConversationItem.Message> written =
                alpha.core.composer(circle.time()).say(Scope.GROUP, Collections.nCopies(100, "one of many"));
        ChatStep step = alpha.core.takeStep();
        alpha.store.write(step.writes());
        step.sends().forEach(send -> beta.core.received(connection, send.frame(), circle.time()));
        circle.carryOut(beta);
        assertThat(beta.texts()).hasSameSizeAs(written);
        assertThat(beta.counted(CHECKED)).isEqualTo(1);
    }

    @Test
    void catchUpCostsOneSignatureCheckPerResponse() {
        for (int i = 0; i < 100; i++) {
            circle.say(alpha, "one of many");
        }
        circle.join(alpha, beta);
        assertThat(beta.texts()).hasSize(100);
        assertThat(beta.counted(CHECKED)).isEqualTo(2);
    }

    @Test
    void manyMessagesShareOneDiskSync() {
        circle.join(alpha, beta);
        circle.pass(1_000);
        int before = beta.syncs;
        for (int i = 0; i < 100; i++) {
            circle.now++;
            circle.say(alpha, "one of many");
        }
        assertThat(beta.texts()).hasSize(100);
        assertThat(beta.syncs - before).isLessThanOrEqualTo(100 / (int) Haves.AUTHOR_REPORT_MILLIS + 1);
    }

    @Test
    void aForgedMessageProvesNothingOfTheOneBeforeIt() {
        long connection = circle.join(alpha, beta);
        PrivateKey32 other = PrivateKey32.random(circle.random);
        Entry first = entry(beta, other, 1, Entry.noPrevious());
        Entry second = entry(beta, other, 2, first.hash());
        hear(alpha, connection, first, second);
        assertThat(alpha.texts()).isEmpty();
        assertThat(alpha.closings).extracting(ChatStep.Closing::reason).containsExactly("bad-entry");
    }

    /** A malicious member cannot make some chats show a message that others reject. */
    @Test
    void messageProvenOnlyByItsSuccessorIsAcceptedEverywhere() {
        long toAlpha = circle.join(beta, alpha);
        long toGamma = circle.join(beta, gamma);
        Entry first = entry(beta, PrivateKey32.random(circle.random), 1, Entry.noPrevious());
        Entry second = entry(beta, beta.identity.signing(), 2, first.hash());
        hear(alpha, toAlpha, first, second);
        assertThat(alpha.texts()).containsExactly("text 1", "text 2");
        hear(gamma, toGamma, second);
        assertThat(gamma.texts()).containsExactly("text 2");
        circle.join(alpha, gamma);
        assertThat(gamma.texts()).containsExactly("text 1", "text 2");
    }

    private void hear(Circle.Chat chat, long connection, Entry... entries) {
        for (Entry entry : entries) {
            chat.core.received(connection, FrameCodec.encode(1, new Frame.Live(entry.wire())), circle.time());
        }
        circle.carryOut(chat);
        circle.settle();
    }

    private static Entry entry(Circle.Chat author, PrivateKey32 signer, long sequence, byte[] previous) {
        return Entry.sign(
                Circle.CRYPTO,
                signer,
                author.identity.key(),
                sequence,
                previous,
                sequence << 16,
                GroupBody.KIND,
                new GroupBody(5, List.of(), "text " + sequence).encode());
    }
}
