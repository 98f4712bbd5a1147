package dev.weft.agent.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.decision.json.GatewaysJson;
import dev.weft.agent.http.AgentServer;
import dev.weft.agent.http.client.AgentClient;
import dev.weft.agent.routing.Inbound;
import dev.weft.agent.testing.FakeAgentNode;
import dev.weft.agent.testing.MadeUpMesh;
import dev.weft.agent.testing.SampleLedger;
import dev.weft.agent.testing.Samples;
import dev.weft.controlplane.Fact;
import dev.weft.controlplane.FeatureLevel;
import dev.weft.controlplane.GuestContact;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.identity.JoinTerms;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.routing.Gateway;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.routing.Offer;
import dev.weft.controlplane.routing.Ranges;
import dev.weft.controlplane.rules.RulesInForce;
import dev.weft.program.command.ExitCode;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code weft guest} on the owner node1, with a real ledger. */
class GuestCommandsTest {
    private final FakeAgentNode agent = new FakeAgentNode();
    private final MadeUpMesh mesh = new MadeUpMesh("lab", "node1", SampleLedger.START);
    private final int second = mesh.join("node2");
    private final int third = mesh.join("node3");
    private final Guest phone =
            new Guest("phone", Samples.key(9), 7, mesh.id(second), null, List.of("visitors"), false);
    private final Path folder;

    @AutoClose
    final AgentServer server;

    GuestCommandsTest(@TempDir Path folder) {
        this.folder = folder;
        List.of(1, second, third).forEach(this::opensItsPort);
        mesh.add(phone);
        server = AgentServer.start(agent, folder.resolve("run/weft.sock"));
    }

    private void opensItsPort(int node) {
        mesh.run(FeatureLevel.CURRENT, node);
        mesh.state(node, Gateway.TOPIC, Gateway.KEY, new Gateway(Samples.key(20 + node), 51825, Samples.EVERY_GUEST));
    }

    private CommandRun run(String line) {
        agent.controlPlane.follow(mesh);
        return CommandRun.in(folder, line.split(" ", -1));
    }

    private String print(String line) {
        CommandRun run = run(line);
        assertThat(run.exitCode()).as(run.err()).isZero();
        return run.out();
    }

    private List<Guest> guests() {
        return Guest.in(mesh.view()).stream().map(Fact::value).toList();
    }

    private Guest only() {
        assertThat(guests()).hasSize(1);
        return guests().get(0);
    }

    private boolean mayReach(NodeId sender, int receiver) {
        return !new RulesInForce()
                .at(mesh.view(), 0, 0)
                .into(mesh.id(receiver))
                .from(sender)
                .isEmpty();
    }

    @Test
    void withdrawnApprovalNamesTheRouterThatHasNotConfirmed() {
        mesh.route(second, Offer.EXIT);
        mesh.kill(1, second);

        assertThat(print("exit remove node2")).contains("Withdrawn. In force on", "node2 (offline");
    }

    @Test
    void mistypedTagIsRefusedForGuestsAndInvitesAlike() {
        mesh.applyRules("deny tag:visitors to node3");

        for (String line : List.of("guest add tablet", "guest set phone", "guest renew phone", "invite")) {
            assertThat(run(line + " --tag visitor").err())
                    .as(line)
                    .contains("the rules have no tag 'visitor', only visitors");
        }
        assertThat(guests()).containsExactly(phone);
    }

    @Test
    void tagThatNoRuleCouldKnowIsAcceptedWithANote() {
        assertThat(print("guest set phone --tag family")).contains("its tags restrict nothing");
        assertThat(run("guest add tablet --tag family --output -").err()).contains("its tags restrict nothing");
    }

    @Test
    void removingTheLastHolderOfATagRestrictsNobodyElse() {
        mesh.applyRules("deny tag:visitors to node3");
        assertThat(mayReach(phone.id(), third)).isFalse();

        print("guest remove phone");

        assertThat(mayReach(mesh.id(1), third)).isTrue();
    }

    @Test
    void undeclaredTagOfVersion03IsDeclaredBeforeItsLastHolderLosesIt() {
        mesh.signRules("deny tag:visitors to " + mesh.id(third) + "\n");

        print("guest set phone --no-tags");

        assertThat(only().tags()).isEmpty();
        assertThat(mayReach(mesh.id(1), third)).isTrue();
    }

    @Test
    void guestCannotTakeAGivenName() {
        print("name add nas 192.168.1.20");

        assertThat(run("guest add nas").err()).contains("an owner has given the name 'nas' to a host");
        assertThat(run("name add phone 192.168.1.21").err()).contains("keeps that name");
        assertThat(guests()).containsExactly(phone);
    }

    @Test
    void theOnlyMemberThatCanBeReachedIsARisk() {
        int cloud = mesh.join("cloud");
        int laptop = mesh.join("laptop");
        IntStream.rangeClosed(1, laptop)
                .forEach(node -> announces(node, node == cloud ? Inbound.PUBLIC : Inbound.CLOSED));
        agent.controlPlane.follow(mesh);
        assertThat(CommandRun.in(folder, "doctor").out())
                .contains("only node" + cloud + " can be reached", "[only-reachable]");

        announces(laptop, Inbound.MAPPED);
        agent.controlPlane.follow(mesh);
        assertThat(CommandRun.in(folder, "doctor").out()).doesNotContain("[only-reachable]");
    }

    private void announces(int node, Inbound inbound) {
        Map<String, String> attributes =
                Map.of(FeatureLevel.ATTRIBUTE, String.valueOf(FeatureLevel.CURRENT), Inbound.ATTRIBUTE, inbound.word());
        mesh.announce(node, "node" + node, List.of(new Service(Service.MESH, 51820, attributes)));
    }

    private String bestGateway() {
        agent.controlPlane.follow(mesh);
        return new AgentClient(folder.resolve("run/weft.sock"))
                .get("/v1/gateways", GatewaysJson.class)
                .gateways()
                .get(0)
                .name();
    }

    @Test
    void anotherGatewayIsOfferedOnlyOnEvidence() {
        announces(second, Inbound.PUBLIC);
        assertThat(bestGateway()).as("nothing is known against this machine").isEqualTo("node1");
        announces(1, Inbound.CLOSED);
        assertThat(bestGateway()).isEqualTo("node2");
        announces(third, Inbound.MAPPED);
        mesh.setRole(mesh.id(third), Role.OWNER);
        assertThat(bestGateway()).as("an owner goes first").isEqualTo("node3");
        mesh.kill(1, third);
        mesh.kill(1, second);
        assertThat(bestGateway()).isEqualTo("node1");
    }

    @Test
    void thisMachineIsNotToldWhereItIs() {
        announces(1, Inbound.PUBLIC);

        assertThat(run("guest add one --output -").err())
                .contains("node1 can read all of this guest's traffic")
                .doesNotContain("its gateway is");
    }

    @Test
    void scriptKeepsItsGatewayAndIsWarned() {
        announces(1, Inbound.CLOSED);
        assertThat(run("guest add one --output -").err())
                .contains("Warning: node1 is behind a router", "no member is known to be reachable from outside");

        announces(second, Inbound.PUBLIC);
        CommandRun added = run("guest add two --output -");
        assertThat(added.out()).contains("Endpoint = 198.18.0.2:");
        assertThat(added.err()).contains("node2 has a public address", "'sudo weft guest move two --via node2'");

        assertThat(run("guest move two --via node2 --output -").err())
                .contains("its gateway is node2, which has a public address")
                .doesNotContain("Warning");
        assertThat(run("guest add three --endpoint home.example.org --output -").err())
                .doesNotContain("Warning");
    }

    @Test
    void guestThatMayReachNothingComesWithTheLineThatLetsItIn() {
        mesh.applyRules("allow node1 to all");
        assertThat(run("guest add tablet --output -").err())
                .contains("Warning: the rules let tablet reach nothing", "allow tablet to node1");

        mesh.applyRules("allow node1 to all\nallow tablet to node1");
        assertThat(run("guest renew tablet --output -").err()).doesNotContain("reach nothing");
    }

    @Test
    void scriptCanWaitUntilTheDeviceIsConnected() {
        agent.routing.guestContacts = Map.of(Samples.key(30), new GuestContact(1_800_000_000, true));

        CommandRun added = run("guest add tablet --wait --public-key " + Samples.key(30));

        assertThat(added.err()).contains("tablet is connected.");
        assertThat(print("guest")).containsPattern("phone .* unknown\n").containsPattern("tablet .* yes\n");
    }

    @Test
    void ephemeralMemberIsNoGateway() {
        opensItsPort(mesh.join("runner", new JoinTerms(List.of(), 600)));

        assertThat(run("guest add tablet --via runner").err()).contains("runner is ephemeral");
        assertThat(run("guest move phone --via runner").err()).contains("runner is ephemeral");
        assertThat(guests()).containsExactly(phone);
    }

    @Test
    void movedGuestKeepsItsAddressItsTagsAndItsPlaceInTheRules() {
        mesh.applyRules("allow phone to node1");

        assertThat(print("guest move phone --via node3 --output -"))
                .contains(Samples.key(20 + third).toString());

        Guest moved = only();
        assertThat(moved.key()).isNotEqualTo(phone.key());
        assertThat(moved.configured(null, null))
                .isEqualTo(new Guest("phone", moved.key(), 7, mesh.id(third), null, phone.tags(), false, phone.key()));
        assertThat(mayReach(moved.id(), 1)).isTrue();
        assertThat(mayReach(mesh.id(second), 1)).isFalse();
    }

    @Test
    void renewalChangesTheExitOnlyWhenAsked() {
        mesh.route(second, Offer.EXIT);

        print("guest renew phone --exit --output -");
        assertThat(only().exit()).isTrue();
        print("guest renew phone --output -");
        assertThat(only().exit()).isTrue();
        print("guest renew phone --no-exit --output -");
        assertThat(only().exit()).isFalse();
    }

    @Test
    void listNamesTheGuestsRangesAlsoWithoutGuests() {
        String range = Ranges.text(Ranges.guests(mesh.view()).get(0));
        assertThat(print("guest list")).contains("Guests get their addresses from " + range + " and fd");
        print("guest remove phone");
        assertThat(print("guest")).contains("There are no guests", range);
    }

    @Test
    void orphanedGuestIsListedWithItsRemedyAndMovesToTheSuccessor() {
        print("revoke node2");
        assertThat(print("guest")).contains("gateway is gone", "weft guest renew phone --via GATEWAY");
        assertThat(run("guest renew phone").err()).contains("choose another with --via");

        int successor = mesh.join("new", JoinTerms.replacing(mesh.id(second), List.of()));
        opensItsPort(successor);
        assertThat(print("guest")).contains("weft guest renew phone\n");
        print("guest renew phone --output -");

        assertThat(only().gateway()).isEqualTo(mesh.id(successor));
    }

    @Test
    void expiryChangesWithoutANewKey() {
        print("guest set phone --expires 1h");
        assertThat(only().expires()).isEqualTo(Instant.ofEpochSecond(agent.routing.epochSeconds() + 3_600));

        print("guest set phone --no-expiry");
        assertThat(only()).isEqualTo(phone);
        assertThat(run("guest set phone").exitCode()).isEqualTo(ExitCode.WRONG_USAGE);
    }

    @Test
    void removalSaysThatAStoppedGatewayStillLetsTheGuestIn() {
        mesh.confirm(FeatureLevel.CURRENT, second);
        mesh.kill(1, second);

        assertThat(print("guest remove phone"))
                .contains("node2 (offline", "Until its gateway node2 has applied that, phone may reach")
                .doesNotContain("There are no guests");
    }
}
