package dev.weft.agent.access;

import static dev.weft.agent.access.Machines.SERVER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.world.Printed;
import java.util.List;

/** The stories that are told both in one process and with packets. Each starts where {@link #prepare} ends. */
public final class PacketCases {
    static final int SSH = Machines.PORTS.get(0);
    static final int WEB = Machines.PORTS.get(1);

    private PacketCases() {}

    /** The owner anna, the server, and bob, who reaches only its web port. */
    public static void prepare(Network network) {
        network.found("anna");
        network.add(SERVER, "anna", "");
        network.add("bob", "anna", "");
        String rules = network.file("tag carl =", "allow anna to server", "allow bob to server port " + WEB);
        network.run("anna", "rules apply --yes " + rules);
        assertThat(network.reaches("bob", SERVER, WEB)).as(network::transcript).isTrue();
        assertThat(network.reaches("bob", SERVER, SSH)).as(network::transcript).isFalse();
    }

    public static void ownerThatHasLeftSignsFromItsBackup(Network network) {
        network.add("carl", "anna", "--owner");
        network.run("anna", "tag set carl carl");
        network.backUp("carl");
        network.run("carl", "leave --yes");
        // There may be nothing left to revoke.
        network.attempt("anna", "revoke tag:carl --yes");

        network.cutOff("carl");
        network.restore("carl");
        network.attempt("carl", "rules apply --yes " + network.file());
        network.heal();

        assertThat(network.reaches("bob", SERVER, SSH))
                .as(() -> "an owner that has left has lifted the rules\n" + network.transcript())
                .isFalse();
        assertThat(network.reaches("bob", SERVER, WEB)).as(network::transcript).isTrue();
    }

    /** @param remedy {@code recover} or {@code revoke} */
    public static void thiefAddsALineThatAnotherOwnerSignsAgain(Network network, String remedy) {
        network.add("dora", "anna", "--owner");
        String theft = network.moment();
        String line = "allow bob to server port " + SSH;
        network.run("dora", "rules apply --yes " + network.fileWith("dora", line));
        assertThat(network.reaches("bob", SERVER, SSH)).as(network::transcript).isTrue();
        network.run("anna", "tag set server machines --declare");

        Printed preview = network.run("anna", remedy + " dora --since " + theft + " --yes");

        assertThat(network.reaches("bob", SERVER, SSH) && !preview.all().contains(line))
                .as(() -> "the thief's line has stayed, and the preview does not name it\n" + network.transcript())
                .isFalse();
        assertThat(network.reaches("bob", SERVER, WEB)).as(network::transcript).isTrue();
        assertThat(List.of(network.isLetIn(SERVER, "anna", "machines"), network.isAdmitted("dora", SERVER)))
                .as(() -> "the honest change stays, and the thief is out\n" + network.transcript())
                .containsExactly(true, false);
    }

    public static void guestIsRenewedAtAGatewayThatIsOff(Network network) {
        network.connect("phone", "anna", "guest add phone --via server");
        String rules = network.file(
                "tag kids = phone",
                "tag teens =",
                "deny tag:kids to server port " + SSH,
                "deny tag:teens to server port " + SSH,
                "expect phone never reaches server port " + SSH);
        network.run("anna", "rules apply --yes " + rules);
        network.stop("bob");

        Printed renewal = network.connect("new-phone", "anna", "guest renew phone --via bob --tag teens");

        network.start("bob", "bob");
        assertThat(renewal.err()).contains("keeps its former key");
        assertThat(List.of(network.comesToReach("phone", SERVER, WEB), network.reaches("phone", SERVER, SSH)))
                .as(() -> "a failed command leaves the denied port closed, and the other open\n" + network.transcript())
                .containsExactly(true, false);
    }

    public static void laptopDecidesInItsSessionAndIsRevoked(Network network) {
        network.run("anna", "rules apply --yes --override " + network.file("deny anna to server port " + SSH));
        String theft = network.moment();
        Printed invite = network.attemptFrom("bob", "anna", "invite --owner");
        network.attemptFrom("bob", "anna", "rules apply --yes " + network.file());
        assertThat(List.of(invite.succeeded(), network.reaches("anna", SERVER, SSH)))
                .as(network::transcript)
                .containsOnly(true);

        Printed revocation = network.run("anna", "revoke bob --since " + theft + " --yes");

        network.join("again", "bob", invite.out());
        assertThat(network.isAdmitted("again", SERVER) || network.reaches("again", SERVER, WEB))
                .as(() -> "the laptop has joined again with its own invite\n" + network.transcript())
                .isFalse();
        assertThat(revocation.err()).containsSubsequence("decided from bob", "rules", "invite");
        assertThat(List.of(network.run("anna", "invite list"), network.run("anna", "rules log")))
                .allMatch(list -> list.out().contains("bob via anna"), network.transcript());

        assertThat(List.of(network.reaches("anna", SERVER, SSH), network.reaches("anna", SERVER, WEB)))
                .as(network::transcript)
                .containsExactly(false, true);
    }
}
