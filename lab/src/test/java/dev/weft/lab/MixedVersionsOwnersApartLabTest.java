package dev.weft.lab;

import static dev.weft.lab.Office.DEVICE;
import static dev.weft.lab.Office.OWNER;
import static dev.weft.lab.Office.ROUTER;
import static dev.weft.lab.Office.SERVER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.EarlierVersion;
import dev.weft.controlplane.LongForm;
import dev.weft.lab.process.Launcher;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The owners node1 and node2 decide while they cannot hear each other. node1 and the phone's gateway, node3, run the
 * previous version.
 */
@Tag("lab")
@Timeout(300)
@LongForm
class MixedVersionsOwnersApartLabTest {
    @Test
    void aRemovedPhoneAndADemotedAdminStayThatWayAfterTheHeal(@TempDir Path scratch) throws IOException {
        Launcher old = new Launcher(EarlierVersion.previous());
        try (Office office = new Office("apart", scratch, old)) {
            office.network.stop(OWNER);
            office.network.runFromNowOn(old);
            office.network.start(OWNER);
            office.network.runFromNowOn(Launcher.find());
            office.type(OWNER, "weft role set node2 owner");
            office.type(OWNER, "weft role set node3 admin");
            office.connectDevice("weft guest add phone --via node3", SERVER);
            office.awaitReach(DEVICE, office.address(SERVER));
            office.settle();

            office.network.lab.changeFaults(
                    faults -> faults.withGroups(List.of(List.of(OWNER, SERVER, DEVICE), List.of(ROUTER))));
            office.type(ROUTER, "weft guest set phone --expires 30d");
            office.type(ROUTER, "weft guest set phone --expires 60d");
            office.type(ROUTER, "weft role set node3 member");
            office.type(ROUTER, "weft role set node3 admin");
            assertThat(office.refused(OWNER, "weft revoke phone")).contains("too old for this command");
            office.type(OWNER, EarlierVersion.previous() + " revoke phone");
            office.type(OWNER, "weft role set node3 member");
            office.awaitClosed(DEVICE, office.address(SERVER));
            office.network.heal();
            office.network.await(OWNER, "all are alive", () -> office.network.mesh.allAlive(Office.MEMBERS));
            office.settle();

            // The removal ended the phone's session, and by itself it would wait 15 s before a new handshake.
            office.sites.connectGuest(DEVICE, office.sites.sh(OWNER, "cat /run/device.conf"));
            assertThat(office.network.mesh.pings(DEVICE, office.address(SERVER)))
                    .as("the removed phone's ping is answered")
                    .isFalse();
            for (int node : Office.MEMBERS) {
                assertThat(office.list(node, "guests"))
                        .as("guests on node%d", node)
                        .isEmpty();
                assertThat(office.list(node, "members"))
                        .filteredOn(member -> member.path("name").asString().equals("node3"))
                        .extracting(member -> member.path("role").asString())
                        .as("role on node%d", node)
                        .containsExactly("member");
            }
            Eventually.holds(() -> assertThat(
                            office.attempt(ROUTER, "weft status").output().replaceAll("\\s+", " "))
                    .contains("the guest phone was changed twice", "the lesser role holds"));
        }
    }
}
