package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.LongForm;
import dev.weft.controlplane.identity.Ipv4Range;
import dev.weft.controlplane.nodeplane.Enrolment;
import dev.weft.lab.process.LabTool;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The only public machine is gone without a backup, and its successor has another address, which is on none of its
 * interfaces.
 */
@Tag("lab")
class LostServerLabTest {
    private static final int SERVER = NatLab.OPEN;
    private static final int HOME = NatLab.BEHIND_A;
    private static final int SUCCESSOR = NatLab.BEHIND_B;
    private static final int PROVIDER = NatLab.SECOND_OPEN;
    private static final Pattern COMMAND = Pattern.compile("weft locate .*");

    @Test
    void homeCallsItsFirstServerAndThenItsSuccessor() {
        try (NatLab nat = new NatLab("lostserver", NatLab.Kind.SYMMETRIC)) {
            Enrolment.found(nat.folder.node("node" + HOME).state(), "lab", Ipv4Range.DEFAULT);
            nat.lab.start(List.of(HOME));
            joinAsTold(nat, SERVER, "198.18.0." + SERVER, "weft invite");
            String address = nat.address(SERVER);
            nat.await("home reaches the server", () -> nat.pings(HOME, address));

            nat.lab.end(List.of(SERVER), true);
            nat.run(SERVER, "ip", "link", "delete", "eth0");
            nat.moveToProvider(SUCCESSOR, PROVIDER);
            joinAsTold(nat, SUCCESSOR, "198.18.0." + PROVIDER, "weft invite --replace node" + SERVER);

            nat.await("home reaches the successor", () -> nat.pings(HOME, address));
            nat.await("the successor reaches home", () -> nat.pings(SUCCESSOR, HOME));
            nat.await(
                    "it announces the address for phones",
                    () -> atHome(nat, "weft members --json").contains("198.18.0." + PROVIDER + ":51820"));
            assertThat(atHome(nat, "weft guest add phone --json --via node" + SERVER))
                    .contains("Endpoint = 198.18.0." + PROVIDER + ":");
        }
    }

    /** Nobody has typed the address, and the successor does not know it. */
    @Test
    @LongForm
    void successorAtTheSameTranslatedAddressNeedsNoCommand() {
        try (NatLab nat = new NatLab("sameaddress", NatLab.Kind.SYMMETRIC)) {
            nat.found("");
            nat.joinAndPing(HOME, SERVER, "home");
            nat.lab.attempt(SERVER, List.of("weft", "role", "set", "node" + HOME, "owner"));
            String address = nat.address(SERVER);
            nat.lab.end(List.of(SERVER), true);
            nat.run(SERVER, "ip", "link", "delete", "eth0");
            nat.moveToProvider(SUCCESSOR, PROVIDER);
            nat.run(PROVIDER, "ip", "-4", "address", "flush", "dev", "eth0");
            nat.run(PROVIDER, "ip", "address", "add", "198.18.0." + SERVER + "/24", "dev", "eth0");

            Enrolment.join(
                    nat.folder.node("node" + SUCCESSOR).state(), atHome(nat, "weft invite --replace node" + SERVER));
            nat.lab.start(List.of(SUCCESSOR));

            nat.await("home reaches the successor", () -> nat.pings(HOME, address));
        }
    }

    private static void joinAsTold(NatLab nat, int node, String outside, String invite) {
        Enrolment.join(nat.folder.node("node" + node).state(), atHome(nat, invite));
        nat.lab.start(List.of(node));
        Matcher command = COMMAND.matcher("");
        nat.await(
                "it prints the command for the other side",
                () -> command.reset(nat.weft(node, "status")).find());
        assertThat(atHome(nat, command.group().replace("ADDRESS", outside)))
                .contains("node" + SERVER + " answered at " + outside);
    }

    private static String atHome(NatLab nat, String command) {
        LabTool.Outcome outcome = nat.lab.attempt(HOME, List.of(command.split(" ", -1)));
        assertThat(outcome.exitCode()).as(outcome.errors()).isZero();
        return outcome.output().strip();
    }
}
