package dev.weft.simulator.chat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.chat.conversation.ChatLimits;
import dev.weft.chat.conversation.ChatRefusedException;
import dev.weft.chat.conversation.ConversationItem;
import dev.weft.chat.conversation.DirectState;
import dev.weft.chat.conversation.FileId;
import dev.weft.chat.conversation.Person;
import dev.weft.chat.conversation.Room;
import dev.weft.chat.conversation.Scope;
import dev.weft.chat.core.Announcement;
import dev.weft.chat.core.Roster;
import dev.weft.chat.core.frame.Frame;
import dev.weft.chat.core.frame.FrameCodec;
import dev.weft.chat.text.FileLink;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.identity.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a chat gets when its machine, gamma, was revoked and comes back as the new member visitor. */
class RevocationTest {
    private static final NodeId VISITOR = new NodeId(5, 99);
    private static final long A_WHILE_MILLIS = 15_000;

    private final Circle circle = Circle.of("alpha", "beta", "gamma", "delta");
    private final Circle.Chat alpha = circle.get("alpha");
    private final Circle.Chat beta = circle.get("beta");
    private final Circle.Chat gamma = circle.get("gamma");
    private final Circle.Chat delta = circle.get("delta");
    /** What the agents say about gamma's machine and its later selves. */
    private final List<Roster.Member> lives = new ArrayList<>();

    private NodeId ops = new NodeId(0, 0);

    @BeforeEach
    void makeRoom() throws ChatRefusedException {
        circle.chats.values().forEach(chat -> chat.disk = new FileDisk());
        connect(alpha, beta, gamma, delta);
        ops = alpha.core
                .rooms()
                .make("ops", List.of(beta.id(), gamma.id()), circle.time())
                .id();
        done(alpha);
        say(alpha, "before");
        circle.pass(1_000);
    }

    @Test
    void returningMachineIsOutOfTheRoomAndKnowsIt() throws ChatRefusedException {
        goes(MemberStatus.REVOKED, alpha, beta, delta);
        say(alpha, "meanwhile");
        returns(alpha, beta, gamma, delta);
        say(beta, "afterwards");
        circle.pass(A_WHILE_MILLIS);
        assertThat(texts(gamma)).containsExactly("before");
        assertThat(room(gamma).isRemoved(gamma.id())).isTrue();
        assertThat(texts(beta)).containsExactly("before", "meanwhile", "afterwards");
    }

    @Test
    void addedAgainItReadsOnlyFromThenOn() throws ChatRefusedException {
        // Beta does not know of the revocation when it writes.
        circle.disconnect(alpha, beta);
        goes(MemberStatus.REVOKED);
        say(beta, "meanwhile");
        circle.pass(1_000);
        returns(alpha, beta, gamma, delta);
        add(alpha, gamma);
        say(beta, "welcome");
        circle.pass(A_WHILE_MILLIS);
        assertThat(texts(gamma)).containsExactly("before", "welcome");
    }

    @Test
    void chatThatWasOffAllTheTimeGivesItNothing() throws ChatRefusedException {
        goes(MemberStatus.REVOKED);
        say(beta, "meanwhile");
        ConversationItem.Direct queued = circle.sendDirect(beta, gamma, "psst");
        beta.restart();
        returns(beta, gamma);
        say(beta, "afterwards");
        circle.pass(A_WHILE_MILLIS);
        assertThat(texts(gamma)).containsExactly("before");
        assertThat(beta.state(queued)).isEqualTo(DirectState.EXPIRED);
        assertThat(gamma.store.direct(queued.message().id())).isEmpty();
        assertThat(beta.state(circle.sendDirect(beta, gamma, "hello, visitor"))).isEqualTo(DirectState.DELIVERED);
    }

    @Test
    void chatThatHearsLateLeavesAKnowingAdditionAlone() throws ChatRefusedException {
        beta.restart();
        goes(MemberStatus.REVOKED, alpha);
        returns(alpha, gamma);
        add(alpha, gamma);
        circle.pass(A_WHILE_MILLIS);
        tell(beta);
        connect(alpha, beta, gamma);
        say(beta, "welcome");
        circle.pass(A_WHILE_MILLIS);
        assertThat(texts(gamma)).containsExactly("before", "welcome");
    }

    @Test
    void additionThatDidNotKnowOfTheRevocationEndsToo() throws ChatRefusedException {
        goes(MemberStatus.REVOKED);
        ops = delta.core
                .rooms()
                .make("late", List.of(gamma.id()), circle.time())
                .id();
        say(delta, "meanwhile");
        delta.restart();
        returns(delta, gamma);
        circle.pass(A_WHILE_MILLIS);
        assertThat(texts(gamma)).isEmpty();
        assertThat(room(delta).members()).containsExactly(delta.id());
    }

    @Test
    void roomThatARestartedChatLearnsFromTheVisitorIsClosedToIt() throws ChatRefusedException {
        delta.restart();
        add(alpha, delta);
        circle.pass(1_000);
        goes(MemberStatus.REVOKED);
        returns(delta);
        delta.restart();
        tell(delta, gamma);
        connect(delta, gamma);
        say(delta, "afterwards");
        circle.pass(A_WHILE_MILLIS);
        assertThat(texts(gamma)).containsExactly("before");
    }

    /** Beta stands for a chat of an earlier version: it draws no conclusion from the revocation. */
    @Test
    void oneRemovalIsSignedUnaskedAndBindsTheOthers() throws ChatRefusedException {
        add(alpha, delta);
        int before = beta.store.rooms().changes().size();
        goes(MemberStatus.REVOKED, alpha, delta);
        circle.pass(A_WHILE_MILLIS);
        assertThat(room(beta).isRemoved(gamma.id())).isTrue();
        assertThat(beta.store.rooms().changes()).hasSize(before + 1);
    }

    @Test
    void whatTheMachineDidToTheRoomCountsOnlyUpToItsRevocation() throws ChatRefusedException {
        beta.restart();
        add(gamma, delta);
        circle.pass(1_000);
        goes(MemberStatus.REVOKED);
        gamma.core.rooms().remove(ops, alpha.id(), circle.time());
        done(gamma);
        circle.pass(1_000);
        tell(beta);
        circle.pass(A_WHILE_MILLIS);
        connect(alpha, beta, gamma, delta);
        assertThat(room(alpha).members()).containsExactlyInAnyOrder(alpha.id(), beta.id(), delta.id());
    }

    @Test
    void keyThatTheMachineHadPutAsideIsOutToo() throws ChatRefusedException {
        Announcement other = new Announcement(circle.identity().key(), gamma.identity.seal());
        lives.add(new Roster.Member(gamma.member, "gamma", MemberStatus.ALIVE, "", "", other));
        tell(alpha, beta);
        goes(MemberStatus.REVOKED, alpha, beta);
        say(alpha, "meanwhile");
        returns(alpha, beta, gamma);
        circle.pass(A_WHILE_MILLIS);
        assertThat(texts(gamma)).containsExactly("before");
    }

    @Test
    void machineThatTheAgentHasForgottenCountsAsRevoked() throws ChatRefusedException {
        goes(MemberStatus.REVOKED);
        say(alpha, "meanwhile");
        lives.clear();
        returns(alpha, gamma);
        say(alpha, "afterwards");
        circle.pass(A_WHILE_MILLIS);
        assertThat(texts(gamma)).containsExactly("before");
    }

    @Test
    void roomThatTakesNoMoreChangesIsClosedAllTheSame() throws ChatRefusedException {
        List<Circle.Chat> members = List.of(alpha, beta);
        members.forEach(Circle.Chat::restart);
        for (Circle.Chat chat : members) {
            for (int i = 0; i < ChatLimits.MAX_ROOM_CHANGES / 2 - (chat.equals(alpha) ? 1 : 0); i++) {
                chat.core.rooms().rename(ops, chat.name + i, circle.time());
                done(chat);
            }
        }
        connect(alpha, beta);
        assertThat(alpha.store.rooms().changes()).hasSize(ChatLimits.MAX_ROOM_CHANGES);
        goes(MemberStatus.REVOKED, alpha, beta);
        say(alpha, "meanwhile");
        returns(alpha, beta, gamma);
        say(alpha, "afterwards");
        circle.pass(A_WHILE_MILLIS);
        assertThat(texts(gamma)).containsExactly("before");
    }

    @Test
    void filesThatWaitedForItAreNotOffered() throws ChatRefusedException, MalformedException {
        goes(MemberStatus.REVOKED);
        circle.sendDirect(alpha, gamma, file((byte) 1));
        say(alpha, file((byte) 2));
        alpha.sent.clear();
        returns(alpha, gamma);
        circle.pass(A_WHILE_MILLIS);
        assertThat(Objects.requireNonNull(gamma.disk).whole).isEmpty();
        for (byte[] frame : alpha.sent) {
            assertThat(FrameCodec.decode(frame).frame()).isNotInstanceOf(Frame.Files.class);
        }
        circle.sendDirect(alpha, gamma, file((byte) 3));
        circle.pass(A_WHILE_MILLIS);
        assertThat(Objects.requireNonNull(gamma.disk).whole).containsOnlyKeys(FileDisk.idOf(new byte[] {3}));
    }

    @Test
    void itIsNoLongerAPersonsMachineUntilThatPersonLinksItAgain() throws ChatRefusedException {
        link(beta, gamma);
        link(gamma, beta);
        sayToAnn("one");
        circle.pass(1_000);
        goes(MemberStatus.REVOKED, alpha, beta);
        // A claim that is signed anew must not renew the link.
        beta.core.people().setName("ann", circle.time());
        done(beta);
        returns(alpha, beta, gamma);
        sayToAnn("two");
        circle.pass(A_WHILE_MILLIS);
        assertThat(ann().machines()).containsExactly(beta.id());
        link(beta, gamma);
        sayToAnn("three");
        circle.pass(1_000);
        assertThat(texts(gamma, Scope.ALL)).containsExactly("before", "one", "three");
        assertThat(texts(beta, Scope.ALL)).containsExactly("before", "one", "two", "three");
    }

    @Test
    void linkEndsAlsoWhileThePersonsOtherMachineIsOff() throws ChatRefusedException {
        link(beta, gamma);
        link(gamma, beta);
        circle.pass(1_000);
        goes(MemberStatus.REVOKED, alpha);
        returns(alpha, gamma);
        alpha.restart();
        assertThat(ann().machines()).containsExactly(beta.id());
    }

    @Test
    void machineThatLeftByItselfKeepsItsRooms() throws ChatRefusedException {
        goes(MemberStatus.LEFT, alpha, beta, delta);
        say(alpha, "meanwhile");
        returns(alpha, beta, gamma, delta);
        circle.pass(A_WHILE_MILLIS);
        assertThat(texts(gamma)).containsExactly("before", "meanwhile");
    }

    @Test
    void revokingTheMemberThatItWasBeforeItLeftEndsItsRooms() throws ChatRefusedException {
        goes(MemberStatus.LEFT, alpha);
        returns(alpha, gamma);
        Announcement chat = lives.get(0).chat();
        long now = circle.time().wallMillis();
        lives.set(1, new Roster.Member(gamma.member, "gamma", MemberStatus.REVOKED, now, "", "", chat));
        tell(alpha);
        say(alpha, "afterwards");
        assertThat(texts(gamma)).containsExactly("before");
    }

    /** Gamma's machine is cut off, and these chats hear why. */
    private void goes(MemberStatus status, Circle.Chat... told) {
        gamma.restart();
        lives.clear();
        lives.add(new Roster.Member(gamma.member, "gamma", status, circle.time().wallMillis(), "", "", null));
        tell(told);
        circle.pass(250);
    }

    /** It joins again with its chat's state; these chats hear of it and connect to each other. */
    private void returns(Circle.Chat... told) {
        lives.add(0, alive(VISITOR, "visitor", gamma));
        tell(told);
        connect(told);
    }

    private void tell(Circle.Chat... told) {
        List<Roster.Member> all = new ArrayList<>(lives);
        Stream.of(alpha, beta, delta).forEach(chat -> all.add(alive(chat.member, chat.name, chat)));
        for (Circle.Chat chat : told) {
            chat.core.roster(new Roster(true, all), circle.time());
            done(chat);
        }
    }

    private static Roster.Member alive(NodeId member, String name, Circle.Chat chat) {
        Announcement announced = new Announcement(chat.identity.key(), chat.identity.seal());
        return new Roster.Member(member, name, MemberStatus.ALIVE, "", "", announced);
    }

    private void connect(Circle.Chat... chats) {
        for (Circle.Chat one : chats) {
            Stream.of(chats)
                    .filter(other -> !other.equals(one) && !one.others.containsValue(other))
                    .forEach(other -> circle.join(one, other));
        }
    }

    private void done(Circle.Chat chat) {
        circle.carryOut(chat);
        circle.settle();
    }

    private void say(Circle.Chat author, String text) throws ChatRefusedException {
        author.core.sendDirect(ops, text, circle.time());
        done(author);
    }

    private void add(Circle.Chat by, Circle.Chat added) throws ChatRefusedException {
        by.core.rooms().add(ops, List.of(added.id()), circle.time());
        done(by);
    }

    private void link(Circle.Chat at, Circle.Chat other) throws ChatRefusedException {
        at.core.people().link(other.id(), "ann", circle.time());
        done(at);
    }

    private Person ann() {
        return alpha.core.people().all().stream()
                .filter(person -> person.machines().contains(beta.id()))
                .findFirst()
                .orElseThrow();
    }

    private void sayToAnn(String text) throws ChatRefusedException {
        NodeId to = alpha.core.rooms().recipientFor(ann(), alpha.core.people().all(), circle.time());
        alpha.core.sendDirect(to, text, circle.time());
        done(alpha);
    }

    /** Puts a file on alpha's disk, and returns the text that offers it. */
    private String file(byte content) {
        FileId file = FileDisk.idOf(new byte[] {content});
        Objects.requireNonNull(alpha.disk).whole.put(file, new byte[] {content});
        alpha.core.files().added(file, 1, circle.time());
        return new FileLink("file", file.hex(), 1).toString();
    }

    private Room room(Circle.Chat chat) {
        return chat.core.rooms().all().stream()
                .filter(each -> each.id().equals(ops))
                .findFirst()
                .orElseThrow();
    }

    private List<String> texts(Circle.Chat chat) {
        return texts(chat, Scope.with(ops));
    }

    private static List<String> texts(Circle.Chat chat, Scope scope) {
        return chat.store.all(scope).stream()
                .filter(ConversationItem.Direct.class::isInstance)
                .map(item -> ((ConversationItem.Direct) item).message().text())
                .toList();
    }
}
