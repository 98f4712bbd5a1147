package dev.weft.agent.access;

import static dev.weft.agent.access.Machines.SERVER;
import static dev.weft.agent.access.PacketCases.SSH;
import static dev.weft.agent.access.PacketCases.WEB;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.decision.json.InviteJson;
import dev.weft.agent.decision.json.InviteRequestJson;
import dev.weft.agent.story.Machine;
import dev.weft.agent.story.Stage;
import dev.weft.agent.story.Stories;
import dev.weft.agent.story.WorldStage;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What an owner has closed stays closed when it is lost, demoted or restored. A lab plays these with packets. */
@Stories
public class LostOwnerTest {
    private static final String OWNER = "anna";

    /** More entries than a machine signs without a checkpoint while it has met nobody. */
    private static final int INVITES_FOR_A_CHECKPOINT = 910;

    private static Network office(Stage stage) {
        Network network = new Network(new Machines(stage));
        network.found(OWNER);
        List.of(SERVER, "bob", "eve").forEach(member -> network.add(member, OWNER, ""));
        return network;
    }

    private static void close(Network network, String owner) {
        network.run(owner, "rules apply --yes " + network.file("deny bob to server port " + SSH));
        network.run(owner, "revoke eve --yes");
        assertClosed(network, SERVER);
    }

    private static void assertClosed(Network network, String machine) {
        assertThat(network.comesToReach("bob", machine, WEB))
                .as(network::transcript)
                .isTrue();
        assertThat(network.reaches("bob", machine, SSH)).as(network::transcript).isFalse();
        assertThat(network.isAdmitted("eve", machine)).as(network::transcript).isFalse();
        assertThat(network.reaches("eve", machine, WEB)).as(network::transcript).isFalse();
    }

    /** The machine is off meanwhile, and then starts where it reaches nobody. */
    private static void loseBehindTheBackOf(Network network, String machine, String lost) {
        network.stop(machine);
        close(network, lost);
        network.stop(lost);
        network.cutOff(machine);
        network.start(machine, machine);
    }

    @Test
    public void aReplacementByALaptopThatWasOffOpensNothing(Stage stage) {
        Network network = office(stage);
        network.add("laptop", OWNER, "");
        loseBehindTheBackOf(network, "laptop", OWNER);
        network.pass(Duration.ofSeconds(20));

        String token = network.run("laptop", "replace anna --yes").out();
        network.heal();

        assertClosed(network, SERVER);
        assertThat(network.join("successor", OWNER, token)).isTrue();
        assertThat(network.comesToReach("bob", "successor", WEB))
                .as(network::transcript)
                .isTrue();
        assertThat(network.isAdmitted("eve", "successor"))
                .as(network::transcript)
                .isFalse();
        assertThat(network.run("laptop", "ledger --author laptop").out()).contains("revoked eve");
    }

    @Test
    public void aSecondOwnersRevocationOpensNothing(Stage stage) {
        Network network = office(stage);
        network.add("dora", OWNER, "--owner");
        loseBehindTheBackOf(network, OWNER, "dora");

        network.run(OWNER, "revoke dora --yes");
        network.heal();

        assertClosed(network, SERVER);
    }

    @Test
    void theMembersKeepItClosedWhileNoOwnerIsOnline(WorldStage stage) {
        Network network = office(stage);
        network.add("dora", OWNER, "--owner");
        network.add("laptop", OWNER, "");
        network.stop("laptop");
        loseBehindTheBackOf(network, OWNER, "dora");
        network.run(OWNER, "revoke dora --yes");
        network.cutOff(OWNER, "laptop");
        network.start("laptop", "laptop");
        network.stop(OWNER);

        network.heal();

        assertThat(network.get(SERVER, "/v1/members/dora").path("status").asString())
                .isEqualTo("revoked");
        assertClosed(network, SERVER);
        assertThat(network.isAdmitted("eve", "laptop")).isFalse();
        network.start(SERVER, SERVER);
        assertClosed(network, SERVER);
    }

    @Test
    void afterATheftWhatThePreviewCouldNotShowIsAFindingWithItsCommand(WorldStage stage) {
        Network network = office(stage);
        network.add("dora", OWNER, "--owner");
        network.connect("phone", OWNER, "guest add phone --via server");
        String theft = network.moment();
        network.stop(OWNER);
        network.run("dora", "guest remove phone");
        network.start(OWNER, OWNER);
        network.run(OWNER, "guest add tablet --via server");
        network.stop(OWNER);
        network.run("dora", "guest remove tablet");
        close(network, "dora");
        network.stop("dora");
        network.cutOff(OWNER);
        network.start(OWNER, OWNER);
        network.run(OWNER, "revoke dora --since " + theft + " --restore phone --yes");

        network.heal();

        String revocation = "revoke " + network.id("eve");
        assertThat(conflicts(network))
                .contains("weft " + revocation, "deny bob to server port " + SSH, "weft rules edit")
                .doesNotContain("phone");
        network.run(OWNER, revocation + " --yes");
        assertThat(conflicts(network)).doesNotContain(revocation);
    }

    private static String conflicts(Network network) {
        return String.join("\n", network.status(OWNER).path("findings").findValuesAsString("evidence"));
    }

    @Test
    public void aPromotionGivesNoForceToWhatWasSignedWithoutTheRight(Stage stage) {
        Network network = office(stage);
        network.add("dora", OWNER, "--owner");
        close(network, OWNER);
        network.cutOff("dora");
        network.run(OWNER, "role set dora member --yes");
        network.run("dora", "rules apply --yes " + network.file("allow bob to server"));
        network.run(OWNER, "role set dora owner --yes");

        network.heal();

        assertClosed(network, SERVER);
        network.run("dora", "rules apply --yes " + network.file("allow bob to server"));
        assertThat(network.comesToReach("bob", SERVER, SSH))
                .as(network::transcript)
                .isTrue();
    }

    @Test
    public void aRestoredOwnersCheckpointReleasesNoRules(Stage stage) {
        Network network = office(stage);
        network.backUp(OWNER);
        // The entries at the fork itself always count.
        network.run(OWNER, "name add nas 192.168.1.20");
        close(network, OWNER);
        network.cutOff(OWNER);
        network.restore(OWNER);
        // So the number of the rules goes to an entry that no checkpoint names.
        IntStream.range(0, 3).forEach(_ -> network.start(OWNER, OWNER));
        Machine owner = network.machines().get(OWNER);
        for (int i = 0; i < INVITES_FOR_A_CHECKPOINT && !hasCheckpoint(network, i); i++) {
            owner.ask(agent -> agent.post("/v1/invites", new InviteRequestJson(600L, 1, false), InviteJson.class));
        }
        assertThat(hasCheckpoint(network, 0)).as(network::transcript).isTrue();

        network.heal();

        assertClosed(network, SERVER);
    }

    private static boolean hasCheckpoint(Network network, int round) {
        return round % 50 == 0
                && network.machines()
                        .weft(OWNER, "", List.of("ledger", "--author", OWNER, "--kind", "checkpoint"))
                        .out()
                        .contains("wrote a checkpoint");
    }
}
