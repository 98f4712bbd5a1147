package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.finding.Code;
import dev.weft.lab.process.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Members are reached by their names, and the hosts file is as it was when the agent has gone. */
@WithLab(nodes = 3)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class NamesLabTest {
    private static final Duration SOON = Duration.ofSeconds(15);

    @FromLab
    private static Lab lab;

    @FromLab
    private static Mesh mesh;

    @Test
    @Order(1)
    void membersAreReachedByName() {
        awaitTrue("node1 knows node2 by name", () -> hosts(1).contains(" node2.weft "));
        awaitTrue("and reaches it", () -> exits(1, "ping", "-c1", "-W1", "node2.weft"));
        awaitTrue("node3 reaches node1", () -> exits(3, "ping", "-c1", "-W1", "node1.weft"));
        assertThat(lab.attempt(3, List.of("ping", "-n", "-c1", "-w5", "node1.weft"))
                        .output())
                .as("programs use IPv4, by which servers list their clients")
                .contains("bytes from " + mesh.addresses(1).get(0));
        String shown = lab.attempt(2, List.of("weft", "hosts")).output();
        assertThat(shown).contains(mesh.addresses(1).get(0) + " node1.weft node1.");
    }

    @Test
    @Order(2)
    void listedNamesResolveWithoutTheDomainAndHideNoLineOfTheFile() throws IOException {
        // The file gives node1 its own name already.
        Files.writeString(
                lab.folder().node("node1").config().resolve("weft.toml"),
                "shortNames = [\"node1\", \"node2\", \"former\"]\n");
        assertThat(lab.attempt(1, List.of("weft", "config", "check")).exitCode())
                .isZero();
        lab.end(List.of(1), false);
        lab.start(List.of(1));

        awaitTrue("node2 has a short name", () -> hosts(1).contains(".weft node2\n"));
        awaitTrue("and is reached by it", () -> exits(1, "ping", "-c1", "-W1", "node2"));
        assertThat(lookUp("node2")).containsOnly(mesh.addresses(2).get(0));
        assertThat(lookUp("node1")).containsOnly("127.0.0.1");
        assertThat(lookUp("node3")).isEmpty();
        mend(1, Code.SHORT_NAME_UNKNOWN);
    }

    /** Pastes the command that the status prints below the finding. */
    private static void mend(int node, Code code) {
        Supplier<String> status =
                () -> lab.attempt(node, List.of("weft", "status")).output();
        awaitTrue(code.word(), () -> status.get().contains(code.word()));
        String command = status.get().replaceFirst("(?s).*" + code.word() + ".*?run here: (?:sudo )?([^\n]*).*", "$1");

        assertThat(exits(node, command.split(" ", -1))).as(command).isTrue();
        assertThat(status.get()).contains("member").doesNotContain(code.word());
    }

    private static List<String> lookUp(String name) {
        return lab.attempt(1, List.of("getent", "-s", "files", "ahostsv4", name))
                .output()
                .lines()
                .map(line -> line.replaceFirst(" .*", ""))
                .toList();
    }

    @Test
    @Order(3)
    void bindMountedHostsFileIsWrittenInPlace() {
        assertThat(exits(2, "cp", "/etc/hosts", "/var/lib/weft/hosts")).isTrue();
        assertThat(exits(2, "mount", "--bind", "/var/lib/weft/hosts", "/etc/hosts"))
                .isTrue();
        assertThat(exits(2, "sed", "-i", "/weft/d", "/var/lib/weft/hosts")).isTrue();
        assertThat(exits(2, "umount", "/etc/hosts")).isTrue();
        // Once the file is mounted, the agent may restore the names at any moment.
        assertThat(lab.attempt(2, List.of("cat", "/var/lib/weft/hosts")).output())
                .doesNotContain("weft");
        assertThat(exits(2, "mount", "--bind", "/var/lib/weft/hosts", "/etc/hosts"))
                .isTrue();

        awaitTrue("the names come back", () -> hosts(2).contains(" node1.weft "));
        assertThat(exits(2, "mountpoint", "-q", "/etc/hosts")).isTrue();
    }

    @Test
    @Order(4)
    void hostsFileIsRestoredAfterDownAndAfterLeaving() {
        assertThat(lab.attempt(1, List.of("weft", "down")).exitCode()).isZero();
        assertThat(hosts(1)).isEqualTo("127.0.0.1 localhost node1\n::1 localhost\n");

        lab.leave(2);
        assertThat(hosts(2)).isEqualTo("127.0.0.1 localhost node2\n::1 localhost\n");
        assertThat(List.of(1, 2)).noneMatch(node -> exits(node, "ip", "link", "show", "wg0"));
        awaitTrue("a member that left has no name", () -> !hosts(3).contains("node2"));
    }

    private static String hosts(int node) {
        return lab.attempt(node, List.of("cat", "/etc/hosts")).output();
    }

    private static boolean exits(int node, String... command) {
        return lab.attempt(node, List.of(command)).exitCode() == 0;
    }

    private static void awaitTrue(String what, java.util.function.BooleanSupplier condition) {
        assertThat(Deadline.of(SOON).eventually(condition))
                .as(() -> what + "; node1 has " + hosts(1) + ", node2 " + hosts(2))
                .isTrue();
    }
}
