package dev.weft.agent.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.hosts.GivenNames;
import dev.weft.agent.hosts.NamedHost;
import dev.weft.agent.testing.MadeUpMesh;
import dev.weft.agent.testing.SampleLedger;
import dev.weft.agent.testing.Samples;
import dev.weft.controlplane.FeatureLevel;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.identity.JoinTerms;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.routing.Offer;
import java.util.List;
import org.junit.jupiter.api.Test;

/** node3 runs version 0.3, and is named only if the network holds a decision that it reads differently. */
class DisagreementsTest {
    private final MadeUpMesh mesh = new MadeUpMesh("lab", "node1", SampleLedger.START);
    private final int second = mesh.join("node2");
    private final int old = mesh.join("node3");

    DisagreementsTest() {
        mesh.run(FeatureLevel.CURRENT, 1, second);
        mesh.run(FeatureLevel.OWNERS, old);
    }

    private String note() {
        return Disagreements.note(mesh.view(), member -> true).orElse("");
    }

    private void disagreesUntilUpgradedAfter(Runnable decision, String difference) {
        assertThat(note()).isEmpty();
        decision.run();
        assertThat(note()).startsWith("upgrade Weft on node3:").contains(difference);
        mesh.run(FeatureLevel.CURRENT, old);
        assertThat(note()).isEmpty();
    }

    @Test
    void oldExitLeavesTheRestOpen() {
        mesh.route(second, Offer.EXIT);
        mesh.applyRules("allow node1 to 44.0.0.9");

        disagreesUntilUpgradedAfter(() -> mesh.route(old, Offer.EXIT), "leave the rest of an exit open");
    }

    @Test
    void renewedGuestLosesItsRights() {
        Guest phone = new Guest("phone", Samples.key(9), 7, mesh.id(second), null, List.of(), false);
        mesh.add(phone);
        mesh.applyRules("allow phone to node3");

        disagreesUntilUpgradedAfter(
                () -> mesh.add(
                        new Guest("phone", Samples.key(8), 7, phone.gateway(), null, List.of(), false, phone.key())),
                "a renewed guest");
    }

    @Test
    void inheritedRouteIsNotUsed() {
        mesh.route(second, Offer.EXIT);
        mesh.sign(new TrustChange.Revoke(mesh.id(second)));

        int successor = mesh.join("new", JoinTerms.replacing(mesh.id(second), List.of()));

        // Its agent repeats the offer; the approval passes on by itself.
        disagreesUntilUpgradedAfter(
                () -> mesh.state(successor, Offer.OFFERED, Offer.EXIT_KEY, Offer.EXIT), "a successor has inherited");
    }

    @Test
    void memberTakesAGivenName() {
        mesh.state(1, GivenNames.TOPIC, "nas", new NamedHost("nas", GivenNames.addresses(List.of("192.168.1.20"))));

        disagreesUntilUpgradedAfter(() -> mesh.announce(second, "nas"), "take a name that an owner has given");
    }
}
