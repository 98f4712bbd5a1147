package dev.weft.simulator.chat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.chat.conversation.ChatRefusedException;
import dev.weft.chat.conversation.ConversationItem.Message;
import dev.weft.chat.conversation.Scope;
import dev.weft.chat.core.Composer;
import dev.weft.chat.core.attention.Additions;
import dev.weft.controlplane.identity.NodeId;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Who gets an edit in a room, and which messages an operation on a long text covers. */
class OperationsTest {
    private static final String LONG = "a line of a long text that does not fit in one message\n".repeat(150);

    private final Circle circle = Circle.of("alpha", "beta", "gamma");
    private final Circle.Chat alpha = circle.get("alpha");
    private final Circle.Chat beta = circle.get("beta");
    private final Circle.Chat gamma = circle.get("gamma");
    private NodeId room = new NodeId(0, 0);

    @BeforeEach
    void makeRoom() throws ChatRefusedException {
        circle.join(alpha, beta);
        circle.join(alpha, gamma);
        circle.join(beta, gamma);
        room = done(alpha.core.rooms().make("vault", List.of(beta.id()), circle.time()))
                .id();
    }

    private Composer composer() {
        return alpha.core.composer(circle.time());
    }

    private <T> T done(T result) {
        circle.carryOut(alpha);
        circle.settle();
        return result;
    }

    private Message say(String text) throws ChatRefusedException {
        return done(composer().say(Scope.with(room), List.of(text))).get(0);
    }

    private static List<String> changes(Circle.Chat chat, Message message) {
        return chat
                .core
                .additions()
                .changesOf((Message) chat.store.item(message.id()).orElseThrow())
                .stream()
                .map(Additions.Change::text)
                .toList();
    }

    @Test
    void aNewMemberGetsNeitherAnEditOfThePastNorAGapInItsPlace() throws ChatRefusedException {
        Message old = say("vault password is swordfish");
        done(alpha.core.rooms().add(room, List.of(gamma.id()), circle.time()));
        say("welcome");
        circle.disconnect(alpha, beta);
        done(composer().edit(old, "vault password is swordfish2"));
        done(composer().edit(old, "vault password is swordfish3"));
        alpha.restart();
        circle.join(alpha, beta);
        circle.join(alpha, gamma);
        say("bye");
        circle.pass(140_000);
        assertThat(gamma.store.all(Scope.with(room)))
                .extracting(item -> ((Message) item).text())
                .containsExactly("welcome", "bye");
        assertThat(gamma.core.view().gaps()).isEmpty();
        assertThat(changes(beta, old)).containsExactly("vault password is swordfish2", "vault password is swordfish3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"everyone", "direct", "room"})
    void anOperationOnAnyPartCoversTheWholeTextAndNoOther(String where) throws ChatRefusedException {
        Scope with = where.equals("everyone") ? Scope.GROUP : Scope.with(where.equals("room") ? room : beta.id());
        List<Message> parts = done(composer().say(with, List.of(LONG, LONG, "short")));
        assertThat(parts).hasSize(7);

        done(composer().delete(parts.get(1)));
        assertThat(parts).extracting(part -> changes(beta, part).size()).containsExactly(1, 1, 1, 0, 0, 0, 0);

        String edited = LONG.replace("long", "very long");
        done(composer().edit(parts.get(5), edited));
        assertThat(parts.subList(3, 7))
                .extracting(part -> changes(beta, part))
                .containsExactly(List.of(edited), List.of(""), List.of(""), List.of());
    }
}
