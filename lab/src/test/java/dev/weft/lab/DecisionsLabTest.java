package dev.weft.lab;

import static dev.weft.lab.Office.DEVICE;
import static dev.weft.lab.Office.LAN;
import static dev.weft.lab.Office.MEMBERS;
import static dev.weft.lab.Office.NAS;
import static dev.weft.lab.Office.OWNER;
import static dev.weft.lab.Office.ROUTER;
import static dev.weft.lab.Office.SERVER;
import static dev.weft.lab.Office.SITE;
import static dev.weft.lab.Office.SPARE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.SoftAssertions.assertSoftly;

import dev.weft.controlplane.LongForm;
import dev.weft.controlplane.routing.Offer;
import dev.weft.lab.process.Launcher;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Owners, replacements, guests and routes, used together: the packets show that no command undoes another's decision.
 * The tests share one {@link Office}, and each begins with three members and no decisions.
 */
@Tag("lab")
@LongForm
@Timeout(180)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@SuppressWarnings("NullAway.Init") // JUnit fills the fields before it runs a test
class DecisionsLabTest {
    @TempDir
    private static Path scratch;

    private static Office office;
    private static LivingNetwork network;

    @BeforeAll
    static void build() throws IOException {
        office = new Office("decisions", scratch, Launcher.find());
        network = office.network;
    }

    @AfterAll
    static void takeDown() {
        if (office != null) {
            office.close();
        }
    }

    @BeforeEach
    void undoAllDecisions() {
        network.powerOff(SPARE);
        MEMBERS.stream().filter(node -> !network.runs(node)).forEach(network::start);
        for (JsonNode member : office.list(OWNER, "members")) {
            String id = member.path("id").asString();
            if (Set.of("revoked", "left").contains(member.path("status").asString())
                    || member.path("self").asBoolean()) {
                continue;
            }
            if (MEMBERS.stream().noneMatch(node -> network.identity(node).id().equals(id))) {
                office.post(OWNER, "/v1/revocations", Map.of("node", id));
            } else if (!member.path("role").asString().equals("member")) {
                office.post(OWNER, "/v1/roles", Map.of("node", id, "role", "member"));
            }
        }
        office.routing.removeGuests();
        office.post(OWNER, "/v1/rules", Map.of("text", "default allow"));
        MEMBERS.forEach(node -> office.post(node, "/v1/exit", Map.of()));
        office.settle();
        office.routing.withdrawOffers();
        office.settle();
    }

    @Test
    @Order(1)
    void replacementKeepsItsRestrictionsWhenItsInviterIsDemoted() throws IOException {
        office.applyRules(OWNER, "tag kiosks =", "deny tag:kiosks to node3 port 7002");
        office.joinSpare(office.type(OWNER, "weft invite --tag kiosks"), "kiosk");
        String address = office.address(SPARE);
        network.powerOff(SPARE);
        office.type(OWNER, "weft role set node2 owner");
        office.settle();
        String invitation = office.type(ROUTER, "weft invite --replace kiosk");
        office.settle();
        office.type(OWNER, "weft role set node2 member");
        office.settle();

        office.enrolSpare(invitation, "name = \"reinstalled\"");
        ClosedPortWatch watch = new ClosedPortWatch(network, SPARE, SERVER, scratch);
        network.start(SPARE);
        office.settle();
        office.awaitReach(SPARE, office.address(SERVER));

        watch.finish();
        assertThat(network.status(SPARE).node().name()).isEqualTo("kiosk");
        assertThat(network.status(SPARE).node().meshIp4()).isEqualTo(address);
    }

    @Test
    @Order(2)
    void successorInheritsRoutesAndTheUsersOfItsExit() {
        office.joinSpare(office.type(OWNER, "weft invite"), "node4");
        office.routing.offer(SPARE, LAN, true);
        office.routing.offer(SPARE, Offer.EXIT_KEY, true);
        office.routing.useExit(SERVER, SPARE);
        office.awaitReach(SERVER, NAS, SITE);
        network.powerOff(SPARE);

        office.joinSpare(office.type(OWNER, "weft invite --replace node4"), "reinstalled");

        office.awaitReach(SERVER, NAS, SITE);
        assertThat(office.type(SERVER, "weft exit"))
                .containsPattern("node4 +carrying")
                .doesNotContain("no longer");
    }

    @Test
    @Order(3)
    void guestOfAReplacedGatewayIsRenewedUnderItsNameAndAddress() {
        office.joinSpare(office.type(OWNER, "weft invite"), "gate");
        office.connectDevice("weft guest add phone --via gate", SPARE);
        office.applyRules(OWNER, "tag visitors =", "allow phone to node3", "deny tag:visitors to node1");
        office.awaitReach(DEVICE, office.address(SERVER));
        JsonNode addresses = office.list(OWNER, "guests").get(0).path("addresses");
        network.powerOff(SPARE);

        String invitation = office.type(OWNER, "weft invite --replace gate");
        office.joinSpare(invitation, "reinstalled");
        assertSoftly(all -> {
            all.assertThat(invitation).contains("weft guest renew phone");
            all.assertThat(office.attempt(OWNER, "weft explain phone --to node3:7001")
                            .output())
                    .contains("cannot reach", "weft guest renew phone");
        });
        assertThat(office.type(OWNER, "weft guest")).containsPattern("phone +gateway is gone");

        office.connectDevice("weft guest renew phone", SPARE);
        office.awaitReach(DEVICE, office.address(SERVER), office.address(OWNER));
        assertThat(office.reaches(SPARE, office.address(SERVER)))
                .as("the rule admits only the guest")
                .isFalse();

        office.type(OWNER, "weft guest set phone --tag visitors");
        office.connectDevice("weft guest move phone --via node2", ROUTER);
        office.awaitReach(DEVICE, office.address(SERVER));
        assertThat(office.reaches(DEVICE, office.address(OWNER)))
                .as("a visitor reaches node1")
                .isFalse();
        assertThat(office.list(OWNER, "guests").get(0).path("addresses")).isEqualTo(addresses);
    }

    @Test
    @Order(4)
    void explainKnowsWhatAGuestCannotReach() {
        office.routing.offer(ROUTER, Offer.EXIT_KEY, true);
        office.type(OWNER, "weft guest add brief --via node2 --expires 8s --output /run/brief.conf");
        office.connectDevice("weft guest add phone --via node2", ROUTER);
        office.awaitReach(DEVICE, office.address(SERVER));
        assertThat(office.reaches(DEVICE, SITE)).isFalse();
        network.await(
                OWNER,
                "brief expires",
                () -> office.list(OWNER, "guests").stream()
                        .anyMatch(guest -> guest.path("state").asString().equals("expired")));

        assertSoftly(all -> {
            all.assertThat(office.attempt(OWNER, "weft explain phone --to " + SITE + ":7001")
                            .output())
                    .contains("cannot reach", "uses no exit");
            all.assertThat(office.attempt(OWNER, "weft explain brief --to node3:7001")
                            .output())
                    .contains("cannot reach", "expired");
        });
    }

    @Test
    @Order(5)
    void explainAgreesWithThePacketsOnARoutersOwnAddress() {
        String own = "192.168.1." + ROUTER;
        office.routing.offer(ROUTER, LAN, true);
        office.applyRules(OWNER, "allow node1 to node2", "allow node3 to " + LAN);
        office.awaitReach(OWNER, own);
        office.awaitReach(SERVER, NAS);
        office.awaitClosed(SERVER, own);

        assertSoftly(all -> {
            all.assertThat(office.attempt(OWNER, "weft explain node1 --to " + own + ":7001")
                            .output())
                    .contains("node1 may reach");
            all.assertThat(office.attempt(OWNER, "weft explain node3 --to " + own + ":7001")
                            .output())
                    .contains("node3 may not reach");
        });
    }
}
