package dev.weft.agent.access;

import static dev.weft.agent.access.Machines.SERVER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.access.Machines.Printed;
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
}
