package dev.weft.simulator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.GuestContact;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.nodeplane.reach.GuestSurvey;
import dev.weft.controlplane.routing.Guest;
import dev.weft.simulator.mesh.SimulatedNode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A gateway tells the owners which of its guests are connected, and only when they ask. */
class GuestSurveyTest {
    private final VirtualMesh mesh = new VirtualMesh(12, 3, 0);
    private final SimulatedNode owner = mesh.nodes.get(0);
    private final SimulatedNode gateway = mesh.nodes.get(1);
    private final SimulatedNode member = mesh.nodes.get(2);
    private final Map<PublicKey32, GuestContact> contacts = new HashMap<>();

    private void addGuests(int count) {
        mesh.nodes.forEach(node -> node.announcesLevel = true);
        mesh.bootAll();
        assertThat(mesh.runUntil(() -> mesh.allShowAlive(3), 10_000)).isLessThan(10_000);
        for (int number = 1; number <= count; number++) {
            byte[] bytes = new byte[PublicKey32.BYTES];
            Arrays.fill(bytes, (byte) number);
            Guest guest =
                    new Guest("g" + number, PublicKey32.fromBytes(bytes), number, gateway.id, null, List.of(), false);
            mesh.command(owner, (core, at) -> core.sign(new TrustChange.State<>(Guest.TOPIC, guest.name(), guest), at));
            mesh.run(1_000);
            contacts.put(guest.key(), new GuestContact(1_800_000_000L + number, number % 2 == 1));
        }
        gateway.core().reachability().guests().answerFrom(() -> contacts);
    }

    private GuestSurvey.Known survey(SimulatedNode asking) {
        List<GuestSurvey.Known> known = new ArrayList<>();
        mesh.command(asking, (core, at) -> known.add(core.reachability().surveyGuests(true, at)));
        mesh.run(100);
        return known.get(0);
    }

    @Test
    void ownerLearnsOfAsManyGuestsAsANetworkCanHave() {
        addGuests(Guest.MAX_GUESTS);
        assertThat(mesh.counted("sent.guests-request")).isZero();
        long digest = owner.core().ledger().digest();

        assertThat(survey(owner)).isEqualTo(new GuestSurvey.Known(Map.of(), true));

        assertThat(survey(owner)).isEqualTo(new GuestSurvey.Known(contacts, false));
        assertThat(mesh.counted("sent.guests-request")).isOne();
        assertThat(owner.core().ledger().digest()).isEqualTo(digest);
    }

    @Test
    void plainMemberIsToldNothing() {
        addGuests(1);

        assertThat(survey(member)).isEqualTo(new GuestSurvey.Known(Map.of(), false));
        mesh.command(gateway, (core, at) -> core.reachability().askedAboutGuests(member.id));

        assertThat(mesh.counted("sent.guests")).isZero();
    }

    @Test
    void answerOfAGatewayThatFallsSilentIsForgotten() {
        addGuests(1);
        survey(owner);
        assertThat(survey(owner).contacts()).hasSize(1);
        mesh.run(GuestSurvey.ASK_AGAIN_MILLIS);
        assertThat(survey(owner).isAwaited()).as("a newer answer").isTrue();

        mesh.breakLink(owner, gateway);
        mesh.run(GuestSurvey.KEPT_MILLIS);

        assertThat(survey(owner).contacts()).isEmpty();
    }
}
