package dev.weft.simulator.chat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.chat.conversation.DirectState;
import dev.weft.chat.conversation.MessageId;
import dev.weft.chat.conversation.StoredDirect;
import dev.weft.chat.core.Announcement;
import dev.weft.chat.core.Roster;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.identity.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How the conversation shows members that join, leave and rejoin with a new identity. */
class MembershipTest {
    private static final NodeId OTHER = new NodeId(5, 99);

    private final Circle circle = Circle.of("alpha", "beta");
    private final Circle.Chat alpha = circle.get("alpha");
    private final Circle.Chat beta = circle.get("beta");

    private void reportRoster(Roster.Member... members) {
        List<Roster.Member> all = new ArrayList<>(List.of(member(alpha, MemberStatus.ALIVE)));
        all.addAll(List.of(members));
        alpha.core.roster(new Roster(true, all), circle.time());
        circle.carryOut(alpha);
    }

    private static Roster.Member member(Circle.Chat chat, MemberStatus status) {
        return new Roster.Member(
                chat.member, chat.name, status, "", "", new Announcement(chat.identity.key(), chat.identity.seal()));
    }

    private static Roster.Member other(String name, MemberStatus status) {
        return new Roster.Member(OTHER, name, status, "it joined, invited by alpha", "", null);
    }

    private List<String> shownChanges() {
        return alpha.store.memberships(0, Long.MAX_VALUE, 10).stream()
                .map(item -> item.name() + " " + item.change().word())
                .toList();
    }

    @Test
    void joinIsShownOnceTheMembersNameIsKnown() {
        reportRoster(member(beta, MemberStatus.ALIVE), other(OTHER.shortText(), MemberStatus.ALIVE));
        assertThat(shownChanges()).isEmpty();
        reportRoster(member(beta, MemberStatus.ALIVE), other("delta", MemberStatus.ALIVE));
        reportRoster(member(beta, MemberStatus.ALIVE), other("delta", MemberStatus.DEAD));
        reportRoster(member(beta, MemberStatus.ALIVE), other("delta", MemberStatus.ALIVE));
        assertThat(shownChanges()).containsExactly("delta joined", "delta failed", "delta back");
    }

    @Test
    void aRestartThatTakesAMinuteIsShownAsAnAbsence() {
        reportRoster(new Roster.Member(
                beta.member,
                "beta",
                MemberStatus.DEAD,
                0,
                "",
                "",
                member(beta, MemberStatus.DEAD).chat(),
                true));
        circle.pass(55_000);
        assertThat(shownChanges()).isEmpty();
        circle.pass(15_000);
        reportRoster(member(beta, MemberStatus.ALIVE));
        assertThat(shownChanges()).containsExactly("beta failed", "beta back");
    }

    @Test
    void aMachineThatLeftAndJoinedAgainKeepsItsChat() {
        reportRoster(member(beta, MemberStatus.LEFT));
        assertThatThrownBy(() -> alpha.core.sendDirect(beta.id(), "psst", circle.time()))
                .hasMessageContaining("its machine left the network");
        Roster.Member again = new Roster.Member(
                OTHER,
                "beta",
                MemberStatus.ALIVE,
                "",
                "",
                member(beta, MemberStatus.ALIVE).chat());
        reportRoster(member(beta, MemberStatus.LEFT), again);
        circle.join(alpha, beta);
        assertThat(alpha.state(circle.sendDirect(alpha, beta, "welcome back"))).isEqualTo(DirectState.DELIVERED);
        assertThat(alpha.counted("peers.key-of-another")).isZero();
        // While the first one is there, a second one with its chat is a copy, and is not believed.
        reportRoster(again, new Roster.Member(new NodeId(5, 98), "copy", MemberStatus.ALIVE, "", "", again.chat()));
        assertThat(alpha.counted("peers.key-of-another")).isEqualTo(1);
    }

    @Test
    void messageQueuedForADeadMachineWarnsOfANamesake() {
        MessageId.Direct id = circle.sendDirect(alpha, beta, "psst").message().id();
        reportRoster(member(beta, MemberStatus.DEAD));
        assertThat(alpha.store.direct(id).orElseThrow().reason()).isEmpty();
        reportRoster(member(beta, MemberStatus.DEAD), other("beta", MemberStatus.ALIVE));
        reportRoster(member(beta, MemberStatus.DEAD), other("beta", MemberStatus.SUSPECT));
        StoredDirect waiting = alpha.store.direct(id).orElseThrow();
        assertThat(waiting.state()).isEqualTo(DirectState.QUEUED);
        assertThat(waiting.reason()).containsOnlyOnce("another one has its name now");

        // It was only away after all.
        reportRoster(member(beta, MemberStatus.ALIVE), other("beta", MemberStatus.ALIVE));
        circle.join(alpha, beta);
        StoredDirect delivered = alpha.store.direct(id).orElseThrow();
        assertThat(delivered.state()).isEqualTo(DirectState.DELIVERED);
        assertThat(delivered.reason()).isEmpty();
    }
}
