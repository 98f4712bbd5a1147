package dev.weft.agent.routing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.testing.MadeUpMesh;
import dev.weft.agent.testing.SampleLedger;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.routing.Offer;
import dev.weft.controlplane.routing.Ranges;
import dev.weft.controlplane.routing.Resident;
import dev.weft.controlplane.rules.RoutedMembers;
import dev.weft.controlplane.rules.RulesInForce;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What a router states of the members in its network, and when the others warn. node3 announces 198.18.0.4. */
class ResidentTest {
    private final MadeUpMesh mesh = new MadeUpMesh("lab", "node1", SampleLedger.START);
    private final int router = mesh.join("node2");
    private final int server = mesh.join("node3");

    private List<Resident> state(List<Resident> found) {
        Resident.toState(found, mesh.id(router), mesh.view())
                .forEach((key, some) -> mesh.state(router, Resident.TOPIC, key, some.isEmpty() ? null : some));
        assertThat(Resident.toState(found, mesh.id(router), mesh.view()))
                .as("what is left to state")
                .isEmpty();
        return Resident.statedBy(mesh.id(router), mesh.view());
    }

    private static List<Resident> residents(int first, int last) {
        return IntStream.rangeClosed(first, last)
                .mapToObj(number -> new Resident(
                        new NodeId(1, number),
                        Ranges.parse("192.168." + (100 + number / 100) + "." + (100 + number % 100))))
                .toList();
    }

    @Test
    void fullStatementsDropNobodyForANewcomer() {
        assertThat(state(residents(101, 356))).containsExactlyInAnyOrderElementsOf(residents(101, 356));
        assertThat(state(residents(1, 356))).containsExactlyInAnyOrderElementsOf(residents(101, 356));
        assertThat(state(List.of())).isEmpty();
    }

    private List<String> warningsUnder(String rules) {
        mesh.applyRules(rules);
        return RoutedMembers.warnings(mesh.view(), RulesInForce.lasting(mesh.view()));
    }

    @Test
    void aWarningNeedsSomebodyWhoWouldGetPastTheMembersRules() {
        mesh.route(router, new Offer(Ranges.parse("198.18.0.0/24"), Ranges.parse("198.18.0.0/24"), true));

        assertThat(warningsUnder("allow node1 to all")).isEmpty();
        assertThat(warningsUnder("deny node2 to node3"))
                .as("the router is in that network anyway")
                .isEmpty();
        assertThat(warningsUnder("allow node1 to node3"))
                .singleElement()
                .asString()
                .contains("node3", "'deny all to 198.18.0.4'");

        state(List.of(new Resident(mesh.id(server), Ranges.parse("198.18.0.4"))));
        assertThat(warningsUnder("allow node1 to node3")).isEmpty();
    }
}
