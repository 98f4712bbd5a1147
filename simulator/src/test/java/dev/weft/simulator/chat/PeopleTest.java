package dev.weft.simulator.chat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.chat.conversation.ChatRefusedException;
import dev.weft.chat.conversation.ConversationItem;
import dev.weft.chat.conversation.Person;
import dev.weft.chat.conversation.Scope;
import dev.weft.chat.core.attention.Notifier;
import dev.weft.chat.core.frame.Frame;
import dev.weft.chat.core.frame.FrameCodec;
import dev.weft.chat.core.frame.PersonClaim;
import dev.weft.chat.core.step.Notice;
import dev.weft.chat.store.MemoryChatStore;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** People with several machines: which machines count as one person, and the effects on them. */
class PeopleTest {
    private final Circle circle = Circle.of("laptop", "desktop", "phone", "mallory");
    private final Circle.Chat laptop = circle.get("laptop");
    private final Circle.Chat desktop = circle.get("desktop");
    private final Circle.Chat phone = circle.get("phone");
    private final Circle.Chat mallory = circle.get("mallory");

    @BeforeEach
    void connect() {
        joinAll();
    }

    private void joinAll() {
        List<Circle.Chat> all = List.copyOf(circle.chats.values());
        all.forEach(one -> all.stream()
                .filter(other -> one.name.compareTo(other.name) < 0 && !one.others.containsValue(other))
                .forEach(other -> circle.join(one, other)));
    }

    private void link(Circle.Chat here, Circle.Chat there, String name) throws ChatRefusedException {
        here.core.people().link(there.id(), name, circle.time());
        circle.carryOut(here);
        circle.settle();
    }

    private void unlink(Circle.Chat here, Circle.Chat there) throws ChatRefusedException {
        here.core.people().unlink(there.id(), circle.time());
        circle.carryOut(here);
        circle.settle();
    }

    private static Person person(String name, Circle.Chat... machines) {
        return new Person(name, Stream.of(machines).map(Circle.Chat::id).collect(Collectors.toSet()));
    }

    private void everybodySees(Person... people) {
        circle.chats
                .values()
                .forEach(chat ->
                        assertThat(chat.core.view().people()).as(chat.name).containsExactlyInAnyOrder(people));
    }

    @Test
    void linkHoldsOnlyWhileBothMachinesClaimIt() throws ChatRefusedException {
        link(laptop, desktop, "ann");
        link(mallory, desktop, "ann");
        everybodySees();
        assertThat(laptop.core.people().awaited()).containsExactly(desktop.id());
        assertThat(desktop.core.people().asking())
                .containsOnlyKeys(laptop.id(), mallory.id())
                .containsValues("ann");
        link(desktop, laptop, "");
        everybodySees(person("ann", laptop, desktop));
        link(phone, desktop, "Änne-2");
        link(desktop, phone, "");
        everybodySees(person("ann", laptop, desktop, phone));
        unlink(laptop, desktop);
        everybodySees(person("ann", desktop, phone));
        laptop.core.people().setName("laptop-user", circle.time());
        circle.carryOut(laptop);
        circle.settle();
        everybodySees(person("ann", desktop, phone), person("laptop-user", laptop));
    }

    @Test
    void returningChatLearnsClaimsFromAnyPeer() throws ChatRefusedException {
        List.of(desktop, phone, mallory).forEach(other -> circle.disconnect(laptop, other));
        link(laptop, desktop, "ann");
        link(desktop, laptop, "ann");
        everybodySees();
        circle.join(laptop, mallory);
        everybodySees(person("ann", laptop, desktop));
        for (Circle.Chat chat : circle.chats.values()) {
            chat.restart();
            assertThat(chat.core.view().people()).as("after a restart").hasSize(1);
        }
        MemoryChatStore backup = phone.store.copy();
        unlink(laptop, desktop);
        joinAll();
        everybodySees();
        phone.store = backup;
        phone.restart();
        circle.rosters();
        joinAll();
        everybodySees();
    }

    @Test
    void mentionsOfAPersonNotifyAllTheirMachines() throws ChatRefusedException {
        link(laptop, desktop, "ann");
        link(desktop, laptop, "ann");
        circle.say(laptop, "from my laptop");
        circle.say(phone, "@ann lunch?");
        circle.say(phone, "> ann (" + laptop.id().shortText() + "/1): from my laptop\nreally?");
        circle.say(phone, "@laptop is that you?");
        circle.pass(Notifier.UNREAD_MILLIS);
        for (Circle.Chat machine : List.of(laptop, desktop)) {
            assertThat(machine.core.unreadMentions()).as(machine.name).isEqualTo(3);
            assertThat(machine.notices)
                    .filteredOn(Notice.Notified.class::isInstance)
                    .singleElement()
                    .satisfies(told ->
                            assertThat(((Notice.Notified) told).isMention()).isTrue());
        }
        assertThat(mallory.core.unreadMentions()).isZero();
        assertThat(desktop.store.all(Scope.GROUP))
                .filteredOn(item -> item instanceof ConversationItem.Group group && group.isUnread())
                .hasSize(3);
    }

    @Test
    void withoutSpacesTheLongestNameIsMeant() throws ChatRefusedException {
        link(laptop, desktop, "田中");
        link(desktop, laptop, "田中");
        link(phone, mallory, "田中太郎");
        link(mallory, phone, "田中太郎");
        circle.say(phone, "@田中太郎さん");
        assertThat(laptop.core.unreadMentions()).isZero();
        circle.say(phone, "@田中さん");
        circle.say(phone, "请@laptop" + "看".repeat(200));
        assertThat(laptop.core.unreadMentions()).isEqualTo(2);
    }

    @Test
    void forgedClaimsAndClaimsByStrangersAreRejected() {
        PersonClaim forged =
                PersonClaim.sign(Circle.CRYPTO, mallory.identity, Circle.NETWORK, 5, "ann", List.of(laptop.id()));
        PersonClaim ofLaptop =
                new PersonClaim(laptop.identity.key(), 5, "mallory", List.of(mallory.id()), forged.signature());
        PersonClaim ofNobody =
                PersonClaim.sign(Circle.CRYPTO, circle.identity(), Circle.NETWORK, 5, "ghost", List.of());
        long connection = desktop.others.entrySet().stream()
                .filter(entry -> entry.getValue().equals(mallory))
                .findFirst()
                .orElseThrow()
                .getKey();
        Frame frame = new Frame.Claims(0, List.of(ofLaptop.encode(), ofNobody.encode()));
        desktop.hear(connection, FrameCodec.encode(mallory.core.startNumber(), frame));
        assertThat(desktop.counted("people.bad-signature")).isEqualTo(1);
        assertThat(desktop.counted("people.not-known")).isEqualTo(1);
        everybodySees();
    }

    @Test
    void invalidLinkIsRefusedWithAReason() throws ChatRefusedException {
        assertThatThrownBy(() -> link(laptop, laptop, "ann")).hasMessageContaining("this is the machine itself");
        assertThatThrownBy(() -> link(laptop, desktop, "")).hasMessageContaining("give the name of the person");
        for (String name : Set.of("all", "Ann Smith", "-", "ann.smith", "x".repeat(33), "a@b")) {
            assertThatThrownBy(() -> link(laptop, desktop, name)).hasMessageContaining("letters, digits and '-'");
        }
        assertThatThrownBy(() -> unlink(laptop, desktop)).hasMessageContaining("is not linked with desktop");
        link(laptop, desktop, "@李雷");
        link(desktop, laptop, "");
        everybodySees(person("李雷", laptop, desktop));
    }

    @Test
    void rapidClaimsAreRateLimited() throws ChatRefusedException {
        for (int number = 1; number <= 100; number++) {
            mallory.core.people().setName("name-" + number, circle.time());
            circle.carryOut(mallory);
            circle.settle();
        }
        assertThat(laptop.counted("people.too-often")).isPositive();
        circle.pass(20_000);
        circle.rosters();
        everybodySees(person("name-100", mallory));
    }

    @Test
    void chatWithoutClaimsSendsNoClaimsFrame() {
        assertThat(laptop.sent).noneMatch(frame -> frame[0] == 28);
    }
}
