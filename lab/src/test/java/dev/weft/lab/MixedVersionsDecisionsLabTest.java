package dev.weft.lab;

import static dev.weft.lab.Office.DEVICE;
import static dev.weft.lab.Office.LAN;
import static dev.weft.lab.Office.NAS;
import static dev.weft.lab.Office.OWNER;
import static dev.weft.lab.Office.ROUTER;
import static dev.weft.lab.Office.SERVER;
import static dev.weft.lab.Office.SPARE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.EarlierVersion;
import dev.weft.controlplane.LongForm;
import dev.weft.lab.process.Launcher;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An {@link Office} whose node3 runs version 0.3: it agrees with the others, or the commands name it. */
@Tag("lab")
@Timeout(300)
@LongForm
class MixedVersionsDecisionsLabTest {
    private static final String UPGRADE = "upgrade Weft on node3";

    @Test
    void agentOfVersion03FollowsAKeptRemovalAReplacementAndARenewal(@TempDir Path scratch) throws IOException {
        try (Office office = new Office("decisions03", scratch, new Launcher(EarlierVersion.weft("0.3")))) {
            office.joinSpare(office.type(OWNER, "weft invite"), "node4");
            office.routing.offer(SPARE, LAN, true);
            office.routing.addGuest("phone", SPARE);
            office.connectDevice("weft guest add anna --via node4", SPARE);
            office.awaitReach(DEVICE, office.address(SERVER));
            office.awaitReach(SERVER, NAS);
            assertThat(office.type(OWNER, "weft role set node2 owner")).contains("waiting for: node3");
            assertAgreement(office, ROUTER);

            Instant stolenAt = Instant.now();
            office.type(ROUTER, "weft guest remove anna");
            office.settle();
            office.type(OWNER, "weft revoke node2 --since " + stolenAt);
            office.network.powerOff(ROUTER);
            assertAgreement(office, SPARE);
            assertThat(office.list(SERVER, "guests")).hasSize(1);
            assertThat(office.reaches(DEVICE, office.address(SERVER)))
                    .as("the removed guest gets in")
                    .isFalse();

            office.applyRules(OWNER, "allow phone to node3 port 7001", "allow all to node3 port 7002");
            String address = office.address(SPARE);
            office.network.powerOff(SPARE);
            String invitation = office.type(OWNER, "weft invite --replace node4 --admin");
            assertThat(invitation).contains(UPGRADE, "routes");
            office.joinSpare(invitation, "reinstalled");
            assertAgreement(office, SPARE);
            assertThat(office.address(SPARE)).isEqualTo(address);
            office.network.awaitOpen(SPARE, SERVER, "7002/tcp", "7002/udp");

            assertThat(office.connectDevice("weft guest renew phone", SPARE)).contains(UPGRADE, "renewed guest");
            assertAgreement(office, SPARE);
            office.awaitReach(DEVICE, office.address(OWNER), NAS);
            assertThat(office.attempt(OWNER, "weft status").output()).contains(UPGRADE, "inherited", "renewed guest");

            office.network.stop(SERVER);
            office.network.start(SERVER);
            office.awaitReach(SERVER, NAS);
            office.awaitReach(DEVICE, office.address(SERVER));
            Eventually.holds(
                    () -> assertThat(office.network.status(OWNER).toString()).doesNotContain(UPGRADE));
        }
    }

    private static void assertAgreement(Office office, int other) {
        office.settle();
        Eventually.holds(() -> assertThat(List.of(SERVER, other))
                .allSatisfy(node -> assertThat(facts(office, node))
                        .as("node" + node)
                        .containsExactlyInAnyOrderElementsOf(facts(office, OWNER))));
    }

    private static List<String> facts(Office office, int node) {
        return Stream.concat(
                        fields(office, node, "members", "id", "name", "status", "role", "meshIp4", "meshIp6"),
                        fields(office, node, "guests", "name", "publicKey", "addresses", "gateway", "state"))
                .toList();
    }

    private static Stream<String> fields(Office office, int node, String list, String... names) {
        return office.list(node, list).stream()
                .map(element -> Stream.of(names).map(element::required).toList().toString());
    }
}
