package dev.weft.simulator.chat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.chat.conversation.ChatRefusedException;
import dev.weft.chat.conversation.ConversationItem.Message;
import dev.weft.chat.conversation.Scope;
import dev.weft.chat.core.Composer;
import dev.weft.chat.core.attention.Additions;
import dev.weft.chat.text.Content;
import dev.weft.chat.text.ContentCodec;
import dev.weft.controlplane.identity.NodeId;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Private messages are answered, edited and deleted while members come and go, connections break and daemons restart.
 */
class PrivacySimulatorTest {
    private static final int STEPS = 120;
    private static final List<Content.Kind> OPERATIONS =
            List.of(Content.Kind.REPLY, Content.Kind.REACTION, Content.Kind.EDIT, Content.Kind.DELETION);

    private final Circle circle = Circle.of("a", "b", "c", "d", "e");
    private final List<Circle.Chat> chats = List.copyOf(circle.chats.values());
    private final PrivacyOracle oracle = new PrivacyOracle();
    private SplittableRandom random = new SplittableRandom();

    /** How a chat writes an operation. */
    private interface Writer {
        List<Message> write(Circle.Chat chat, Content.Kind kind, Message target, String words)
                throws ChatRefusedException;
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    @Tag("slow")
    void noTextReachesAnyoneButItsRecipients(long seed) throws ChatRefusedException {
        NodeId room = run(seed, this::typed);
        for (Circle.Chat author : chats) {
            for (Message message : messages(author)) {
                chats.stream()
                        .filter(chat -> isMember(chat, room)
                                && isMember(author, room)
                                && chat.store.item(message.id()).isPresent())
                        .forEach(chat -> assertThat(edits(chat, message, author))
                                .as("seed %d: the edits of %s at %s", seed, message.text(), chat.name)
                                .containsExactlyElementsOf(edits(author, message, chat)));
            }
        }
    }

    /** The edits that a chat has, less those that were written while the other was out of the room. */
    private static List<Additions.Change> edits(Circle.Chat chat, Message message, Circle.Chat other) {
        return chat
                .core
                .additions()
                .changesOf((Message) chat.store.item(message.id()).orElseThrow())
                .stream()
                .filter(change -> !change.isDeletion())
                .filter(change -> chat.core.rooms().all().stream()
                        .filter(room -> Scope.with(room.id()).contains(message))
                        .allMatch(room -> RoomOracle.wasIn(room, other.id(), (Message)
                                chat.store.item(change.carriers().get(0)).orElseThrow())))
                .toList();
    }

    @ParameterizedTest
    @EnumSource(names = {"REPLY", "REACTION", "EDIT", "DELETION"})
    void theOracleCatchesAnOperationThatQuotesAsVersion02Does(Content.Kind quoting) {
        assertCaught((chat, kind, target, words) -> {
            String answer = kind == Content.Kind.EDIT
                    ? QuotingChat.EDIT + "corrected"
                    : kind == Content.Kind.DELETION ? QuotingChat.DELETION : words;
            return kind == quoting
                    ? raw(
                            chat,
                            target,
                            QuotingChat.reply(
                                    "a",
                                    target.id().shortText(),
                                    target.content().words(),
                                    answer))
                    : typed(chat, kind, target, words);
        });
    }

    @Test
    void theOracleCatchesAnEditThatGoesToAllPresentMembers() {
        assertCaught((chat, kind, target, words) -> kind == Content.Kind.EDIT
                ? raw(
                        chat,
                        target,
                        ContentCodec.encode(new Content(
                                kind, new Content.Target("a", target.id().shortText()), words)))
                : typed(chat, kind, target, words));
    }

    private void assertCaught(Writer writer) {
        assertThatThrownBy(() -> run(1, writer)).hasMessageContaining(PrivacyOracle.VIOLATION);
    }

    private List<Message> raw(Circle.Chat chat, Message target, String text) throws ChatRefusedException {
        return List.of(
                chat.core.sendDirect(Objects.requireNonNull(Scope.of(target).peer()), text, circle.time()));
    }

    private List<Message> typed(Circle.Chat chat, Content.Kind kind, Message target, String words)
            throws ChatRefusedException {
        Composer composer = chat.core.composer(circle.time());
        return switch (kind) {
            case REACTION -> composer.react(target, words);
            case EDIT -> composer.edit(target, words);
            case DELETION -> composer.delete(target);
            default -> composer.reply(Scope.of(target), target, List.of(words));
        };
    }

    private NodeId run(long seed, Writer writer) throws ChatRefusedException {
        System.out.println("seed " + seed);
        random = new SplittableRandom(seed);
        joinAll();
        NodeId room = chats.get(0)
                .core
                .rooms()
                .make("vault", List.of(chats.get(1).id()), circle.time())
                .id();
        circle.carryOut(chats.get(0));
        circle.settle();
        for (int step = 0; step < STEPS; step++) {
            List<Circle.Chat> members =
                    chats.stream().filter(chat -> isMember(chat, room)).toList();
            Circle.Chat chat = any(members.isEmpty() ? chats : members);
            try {
                act(chat, room, writer);
            } catch (ChatRefusedException e) {
                assertThat(e).hasMessageNotContaining("null");
            }
            circle.carryOut(chat);
            circle.pass(250L + random.nextInt(3) * 250L);
            oracle.check(chats);
        }
        joinAll();
        circle.pass(140_000);
        oracle.check(chats);
        return room;
    }

    private void act(Circle.Chat chat, NodeId room, Writer writer) throws ChatRefusedException {
        Circle.Chat other =
                any(chats.stream().filter(each -> !each.equals(chat)).toList());
        switch (random.nextInt(20)) {
            case 0, 1, 2 -> join(chat, other);
            case 3 -> circle.disconnect(chat, other);
            case 4 -> {
                chat.restart();
                chat.roster(chats.toArray(Circle.Chat[]::new));
                join(chat, other);
            }
            case 5, 6 -> {
                chat.core.rooms().add(room, List.of(other.id()), circle.time());
            }
            case 7 -> {
                chat.core.rooms().remove(room, other.id(), circle.time());
            }
            case 8 -> say(chat, other.id());
            case 9, 10, 11 -> say(chat, room);
            default -> operate(chat, any(OPERATIONS), writer);
        }
    }

    private void say(Circle.Chat chat, NodeId to) throws ChatRefusedException {
        String secret = oracle.newSecret();
        oracle.written(
                secret,
                chat.core
                        .composer(circle.time())
                        .say(Scope.with(to), List.of(secret))
                        .get(0));
    }

    private void operate(Circle.Chat chat, Content.Kind kind, Writer writer) throws ChatRefusedException {
        boolean isForAuthors = kind == Content.Kind.EDIT || kind == Content.Kind.DELETION;
        List<Message> targets = messages(chat).stream()
                .filter(message -> !message.isErased())
                .filter(message -> !isForAuthors || message.author().equals(chat.id()))
                .toList();
        if (targets.isEmpty()) {
            return;
        }
        Message target = any(targets);
        String secret = oracle.newSecret();
        // An edit usually repeats most of the original.
        String words = kind == Content.Kind.REPLY
                ? secret
                : kind == Content.Kind.EDIT ? target.content().words() + " " + random.nextInt(100) : "👍";
        oracle.written(secret, writer.write(chat, kind, target, words).get(0));
    }

    private static List<Message> messages(Circle.Chat chat) {
        return chat.store.all(Scope.ALL).stream()
                .filter(item ->
                        item instanceof Message && !chat.core.additions().isAddition(item))
                .map(Message.class::cast)
                .toList();
    }

    private static boolean isMember(Circle.Chat chat, NodeId id) {
        return chat.core.rooms().all().stream().anyMatch(room -> room.id().equals(id) && room.isMember(chat.id()));
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private void joinAll() {
        chats.forEach(one -> chats.forEach(other -> join(one, other)));
    }

    private void join(Circle.Chat one, Circle.Chat other) {
        if (!one.equals(other) && !one.others.containsValue(other)) {
            circle.join(one, other);
        }
    }
}
