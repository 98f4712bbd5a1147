package dev.weft.agent.access;

import static dev.weft.agent.access.Machines.LAN;
import static dev.weft.agent.access.Machines.ROUTER;
import static dev.weft.agent.access.Machines.SERVER;
import static dev.weft.agent.access.PacketCases.SSH;
import static dev.weft.agent.access.PacketCases.WEB;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.os.InMemory;
import dev.weft.agent.story.WorldStage;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Owners, replacements, guests and routes, used together: no command undoes another's decision. */
@Tag("slow")
class CombinedDecisionsTest {
    @AutoClose
    final Network network;

    CombinedDecisionsTest(@TempDir(factory = InMemory.class) Path folder) {
        network = new Network(new Machines(new WorldStage(folder, 1)));
    }

    @BeforeEach
    void join() {
        network.found("anna");
        network.add(ROUTER, "anna", "");
        network.add(SERVER, "anna", "");
    }

    private void expect(boolean actual, boolean expected) {
        assertThat(actual).as(network::transcript).isEqualTo(expected);
    }

    private void routeTheLan() {
        network.run(ROUTER, "route add " + LAN);
        network.run("anna", "route approve router " + LAN);
    }

    @Test
    void whatARevokedOwnerClosedAfterTheCutStaysClosed() {
        routeTheLan();
        network.connect("phone", "anna", "guest add phone --via router");
        network.add("dora", "anna", "--owner");
        expect(network.reaches("phone", ROUTER, SSH) && network.reachesInLan("anna", SERVER, SSH), true);
        String revoke = "revoke dora --since " + network.moment();
        network.run("dora", "guest remove phone");
        network.run("dora", "route remove router " + LAN);
        network.run("dora", "rules apply --yes " + network.file("allow router to server port " + SSH));

        String preview = network.run("anna", revoke + " --dry-run").all();
        network.run("anna", revoke + " --yes");

        assertThat(preview).contains("stays removed", "guest:phone", "route:router:" + LAN, "rules");
        expect(network.reaches(ROUTER, SERVER, SSH), true);
        expect(network.reaches("phone", ROUTER, SSH) || network.reaches("anna", SERVER, SSH), false);
        assertThat(network.get("anna", "/v1/guests").path("guests")).isEmpty();
        assertThat(network.get("anna", "/v1/routes").path("routes").findValuesAsString("state"))
                .containsExactly("unapproved");
    }

    @Test
    void aGuestThatLosesItsTagWhileTheTagIsRestrictedStaysShutOut() {
        network.add("dora", "anna", "--owner");
        network.run("anna", "rules apply --yes " + network.file("tag kids =", "deny tag:kids to router"));
        network.connect("tablet", "anna", "guest add tablet --via server --tag kids");
        network.cutOff("dora");
        network.run("anna", "rules apply --yes " + network.fileWith("anna", "deny tag:kids to server"));
        network.run("dora", "guest set tablet --no-tags");

        network.heal();

        expect(network.comesToReach("tablet", SERVER, SSH), false);
        assertThat(network.status("anna").toString()).contains("weft guest set tablet");
        assertThat(network.run("anna", "guest set tablet --no-tags --expires 1d")
                        .all())
                .contains("expired", "valid");
        expect(network.comesToReach("tablet", SERVER, SSH), true);
    }

    @Test
    void revokingATagShutsOutAPersonsMachinePhoneAndInvites() {
        String rules = network.file("tag bob =", "allow tag:bob to server", "allow router to server");
        network.run("anna", "rules apply --yes " + rules);
        network.add("laptop", "anna", "--tag bob --admin --uses 2");
        network.run("laptop", "invite");
        network.connect("phone", "anna", "guest add phone --tag bob --via router");
        // Without its agent, the laptop keeps its tunnels, so it is the others that have to shut it out.
        network.machines().stop("laptop");
        assertThat(network.attempt("anna", "revoke tag:bob").err()).contains("needs --yes");
        expect(network.reaches("laptop", SERVER, SSH) && network.reaches("phone", SERVER, SSH), true);

        String answer = network.run("anna", "revoke tag:bob --yes").all();

        expect(network.reaches("laptop", SERVER, SSH) || network.reaches("phone", SERVER, SSH), false);
        expect(network.reaches(ROUTER, SERVER, SSH), true);
        assertThat(network.get(SERVER, "/v1/invites").path("invites"))
                .filteredOn(invite ->
                        answer.contains("  the invite " + invite.path("name").asString()))
                .extracting(invite -> invite.path("state").asString())
                .containsExactly("withdrawn", "withdrawn");
    }

    @Test
    void replacementKeepsItsRestrictionsWhenItsInviterIsDemoted() {
        network.run(
                "anna", "rules apply --yes " + network.file("tag kiosks =", "deny tag:kiosks to server port " + WEB));
        network.add("kiosk", "anna", "--tag kiosks");
        String address = network.address("kiosk");
        network.machines().stop("kiosk");
        network.run("anna", "role set router owner --yes");
        String token = network.run(ROUTER, "invite --replace kiosk --yes").out();
        network.run("anna", "role set router member --yes");

        network.join("new", "reinstalled", token);

        expect(network.reaches("new", SERVER, SSH), true);
        expect(network.reaches("new", SERVER, WEB), false);
        assertThat(network.status("new").at("/node/name").asString()).isEqualTo("kiosk");
        assertThat(network.address("new")).isEqualTo(address);
    }

    @Test
    void removalOfAGuestNamesTheGatewayThatHasNotConfirmed() {
        network.connect("phone", "anna", "guest add phone --via router");
        network.machines().stop(ROUTER);

        String answer = network.run("anna", "guest remove phone").all();

        assertThat(answer).contains("waiting for: ", "router", "phone may reach what it reached before");
        expect(network.reaches("phone", ROUTER, SSH), true);
        network.start(ROUTER, ROUTER);
        expect(network.reaches("phone", ROUTER, SSH), false);
    }

    @Test
    void aPreviewNamesTheTagsThatAMemberHasNowAndNotThoseOfItsInvite() {
        network.run("anna", "rules apply --yes " + network.file("tag staff =", "tag family ="));
        network.add("tom", "anna", "--tag staff");
        network.run("anna", "tag set tom family --yes");

        assertThat(network.run("anna", "revoke tom --dry-run").all())
                .contains("tagged family -> out")
                .doesNotContain("staff");
    }
}
