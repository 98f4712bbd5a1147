package dev.weft.agent.access;

import static dev.weft.agent.access.Machines.SERVER;
import static dev.weft.agent.access.PacketCases.SSH;
import static dev.weft.agent.access.PacketCases.WEB;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.os.InMemory;
import dev.weft.agent.story.WorldStage;
import dev.weft.agent.world.Printed;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A thief decides in the console that dora serves to a device. Everybody may reach the server's web port. */
@Tag("slow")
class StolenSessionTest {
    @AutoClose
    final Network network;

    StolenSessionTest(@TempDir(factory = InMemory.class) Path folder) {
        network = new Network(new Machines(new WorldStage(folder, 1)));
        network.found("anna");
        network.add(SERVER, "anna", "");
        network.add("dora", "anna", "--owner");
        network.add("laptop", "anna", "");
        network.run("anna", "rules apply --yes " + network.file("allow all to server port " + WEB));
    }

    private String from(String device, String line) {
        Printed printed = network.attemptFrom(device, "dora", line);
        assertThat(printed.succeeded()).as(network::transcript).isTrue();
        return printed.out();
    }

    private void letIn(String machine, String token) {
        network.join(machine, machine, token);
        assertThat(network.reaches(machine, SERVER, WEB))
                .as(network::transcript)
                .isTrue();
    }

    private void assertOut(String... devices) {
        assertThat(Stream.concat(Stream.of("anna"), Stream.of(devices)))
                .filteredOn(device -> network.reaches(device, SERVER, WEB))
                .as(network::transcript)
                .containsExactly("anna");
    }

    @ParameterizedTest
    @ValueSource(strings = {"revoke", "recover", "invite --replace"})
    void thiefsOwnerGoesWithTheLaptopAlthoughTheConsoleIsLost(String remedy) {
        String theft = network.moment();
        letIn("stranger", from("laptop", "invite --owner"));
        from("laptop", "rules apply --yes " + network.fileWith("dora", "allow all to server port " + SSH));
        network.stop("dora");

        Printed done = network.run("anna", remedy + " laptop --since " + theft + " --yes");

        assertOut("laptop", "stranger");
        assertThat(network.reaches("anna", SERVER, SSH)).as(network::transcript).isFalse();
        assertThat(done.err()).containsPattern("member +stranger");
        assertThat(done.out()).doesNotContain("Nobody else");
    }

    @Test
    void revocationWithoutATimeEndsWithTheCommandThatUndoesTheRest() {
        letIn("stranger", from("laptop", "invite --owner"));

        Printed plain = network.run("dora", "revoke laptop --yes");
        assertThat(plain.err()).containsSubsequence("decided from laptop", "stranger");
        assertThat(plain.out()).doesNotContain("Nobody else");
        String command =
                plain.out().substring(plain.out().lastIndexOf("revoke ")).strip();

        assertThat(network.run("dora", command).out()).contains("stranger");
        assertOut("laptop", "stranger");
    }

    @Test
    void phoneGoesWithWhatItDecidedSinceTheTheft() {
        network.connect("phone", "anna", "guest add phone --via server");
        letIn("friend", from("phone", "invite"));
        String theft = network.moment();
        letIn("stranger", from("phone", "invite"));
        from("phone", "role set laptop owner");

        network.run("anna", "revoke phone --since " + theft + " --yes");

        assertOut("phone", "stranger");
        assertThat(network.reaches("friend", SERVER, WEB))
                .as(network::transcript)
                .isTrue();
        assertThat(network.run("anna", "role").out()).doesNotContain("laptop");
        assertThat(network.run("anna", "revoke phone --dry-run --since " + theft)
                        .out())
                .contains("Nothing in the network changes");
    }

    @Test
    void phoneThatRemovesItselfIsNotToldThatNothingHappened() {
        network.connect("phone", "anna", "guest add phone --via server");

        Printed removal = network.attemptFrom("phone", "dora", "guest remove phone");

        assertOut("phone");
        assertThat(removal.err()).contains("it is not known");
    }

    @Test
    void commandWhoseAgentDiesAfterSigningSaysThatItMayStand() {
        Printed revocation = network.attemptUntilKilled("anna", "revoke laptop --yes");
        network.start("anna", "anna");

        assertOut("laptop");
        assertThat(revocation.err()).contains("it is not known");
    }

    @Test
    void takeBackFindsThoseWhoCameThroughSomebodyWhoIsOut() {
        letIn("revoked", from("laptop", "invite --admin"));
        letIn("left", from("laptop", "invite --admin"));
        letIn("second", network.run("revoked", "invite").out());
        letIn("promoted", network.run("left", "invite").out());
        network.run("anna", "role set promoted owner");
        network.run("anna", "revoke revoked --yes");
        network.run("left", "leave --yes");

        network.run("dora", "take-back laptop --yes");

        assertOut("second", "promoted");
        assertThat(network.run("dora", "revoke laptop --dry-run").out()).doesNotContain("decided from");
    }

    @Test
    void ownersOwnRulesAreTakenBackWhereTheyCanBeSigned() {
        network.run("dora", "rules apply --own --yes " + network.file("deny server to dora port " + SSH));
        String theft = network.moment();
        from("laptop", "rules apply --own --yes " + network.file());
        assertThat(network.reaches(SERVER, "dora", SSH)).as(network::transcript).isTrue();

        Printed elsewhere = network.run("anna", "revoke laptop --since " + theft + " --yes");
        network.run("dora", "take-back laptop --yes");

        assertThat(List.of(network.reaches(SERVER, "dora", SSH), network.reaches(SERVER, "dora", WEB)))
                .as(network::transcript)
                .containsExactly(false, true);
        assertThat(elsewhere.out()).contains("on dora: weft take-back");
    }
}
