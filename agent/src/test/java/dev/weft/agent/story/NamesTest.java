package dev.weft.agent.story;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.story.Machine.Fault;
import dev.weft.agent.world.Kind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What members write into their hosts files. */
@Stories
class NamesTest {
    @Test
    void aNameThatTwoMembersHaveLeadsToNeither(WorldStage stage) {
        List<Machine> all = Mesh.of(stage, "owner", "server", "laptop");
        Machine owner = all.get(0);
        stage.await("the name is known", Mesh.SOON, () -> hosts(owner).contains(" server.weft "));

        restart(all.get(2), "name = \"server\"");
        stage.await(
                "both get their short ids",
                Mesh.SOON,
                () -> !hosts(owner).contains(" server.weft")
                        && hosts(owner)
                                        .lines()
                                        .filter(line -> line.contains(" server-"))
                                        .count()
                                == 2);
        assertThat(owner.weft("status")).contains("warning    2 members are called 'server'", ".weft and server-");

        restart(all.get(2), "");
        stage.await("it has its name back", Mesh.SOON, () -> hosts(owner).contains(" server.weft "));
    }

    @Test
    void theMemberThatTookANameLastIsToldToGiveItUp(Stage stage) {
        List<Machine> all = new ArrayList<>(Mesh.of(stage, "owner", "server"));
        all.add(stage.join(stage.machine("newcomer", Kind.PUBLIC).configure("name = \"server\""), all.get(0)));
        all.get(1).weft("restart");
        assertOnlyRenamed(stage, all.get(2), all);

        all.get(2).weft("config", "set", "name", "server-2");
        all.get(0).weft("config", "set", "name", "server");
        assertOnlyRenamed(stage, all.get(0), all);
    }

    @ParameterizedTest
    @CsvSource({"revoke, false", "revoke, true", "leave, false"})
    void aFormerMembersNameStaysReservedUntilAnOwnerFreesIt(String end, boolean isTakenBefore, WorldStage stage) {
        List<Machine> all = Mesh.of(stage, "owner", "server", "laptop", "other");
        Machine owner = all.get(0);
        Machine server = all.get(1);
        Machine other = all.get(3);
        if (isTakenBefore) {
            restart(other, "name = \"laptop\"");
        }
        if (end.equals("leave")) {
            // No owner has to sign anything for it.
            owner.set(Fault.STOPPED, true);
            all.get(2).weft("leave", "--yes");
        } else {
            owner.weft("revoke", Mesh.status(all.get(2)).node().id(), "--yes");
        }
        restart(other, "name = \"laptop\"");
        stage.pass(Mesh.SOON);
        assertThat(hosts(server)).contains(" laptop-").doesNotContain(" laptop.weft");
        restart(owner, "");
        stage.pass(Mesh.SOON);

        assertThat(hosts(server)).doesNotContain(" laptop.weft");
        assertThat(Mesh.says(server, "ip", "laptop")).doesNotContain(address(other));
        assertThat(Mesh.says(owner, "status")).contains("weft name remove laptop");
        assertThat(Mesh.says(other, "name", "remove", "laptop")).contains("only an owner");

        assertThat(Mesh.says(owner, "name", "remove", "laptop")).containsPattern("laptop: reserved -> laptop \\(");
        awaitName(stage, server, "laptop", other);
        assertThat(Mesh.findings(owner)).doesNotContain("name-reserved");
    }

    @Test
    void aMachineThatIsInvitedUnderTheNameGetsItButNotWithASharedInvite(WorldStage stage) {
        List<Machine> all = Mesh.of(stage, "owner", "laptop");
        Machine owner = all.get(0);
        String shared = owner.weft("invite", "--uses", "5");
        all.get(1).weft("leave", "--yes");

        Machine stranger = stage.machine("stranger", Kind.PUBLIC).configure("name = \"laptop\"");
        stranger.join(shared);
        stage.pass(Mesh.SOON);
        assertThat(hosts(owner)).contains(" laptop-").doesNotContain(" laptop.weft");
        stranger.weft("leave", "--yes");

        Machine reinstalled = stage.join(stage.machine("fresh", Kind.PUBLIC).configure("name = \"laptop\""), owner);
        awaitName(stage, owner, "laptop", reinstalled);

        // Nor does the next one get it from a member that has it.
        Machine next = stage.join(stage.machine("next", Kind.PUBLIC).configure("name = \"laptop\""), owner);
        stage.pass(Mesh.SOON);
        awaitName(stage, owner, "laptop", reinstalled);
        owner.weft("name", "add", "laptop", "--to", Mesh.status(next).node().id());
        awaitName(stage, owner, "laptop", next);
    }

    @Test
    void aFreedNameIsReservedAgainAfterItsNextMember(WorldStage stage) {
        List<Machine> all = Mesh.of(stage, "owner", "laptop", "second", "third");
        Machine owner = all.get(0);
        owner.weft("revoke", "laptop", "--yes");
        owner.weft("name", "remove", "laptop");
        restart(all.get(2), "name = \"laptop\"");
        awaitName(stage, owner, "laptop", all.get(2));

        owner.weft("revoke", "laptop", "--yes");
        restart(all.get(3), "name = \"laptop\"");
        stage.pass(Mesh.SOON);
        assertThat(hosts(owner)).contains(" laptop-").doesNotContain(" laptop.weft");
    }

    @Test
    void ephemeralRunnersReuseOneName(WorldStage stage) {
        Machine owner = stage.found(stage.machine("owner", Kind.PUBLIC));
        String token = owner.weft("invite", "--uses", "9", "--ephemeral", "10m");
        for (String host : List.of("first", "second")) {
            Machine runner = stage.machine(host, Kind.PUBLIC).configure("name = \"runner\"");
            runner.join(token);
            awaitName(stage, owner, "runner", runner);
            runner.set(Fault.STOPPED, true);
        }
    }

    private static void awaitName(Stage stage, Machine observer, String name, Machine bearer) {
        stage.await(
                name + " stands for " + bearer,
                Mesh.SOON,
                () -> hosts(observer).contains(address(bearer) + " " + name + ".weft "));
    }

    private static String address(Machine machine) {
        return machine.meshAddress().map(InetAddress::getHostAddress).orElse("none yet");
    }

    private static void assertOnlyRenamed(Stage stage, Machine latest, List<Machine> all) {
        Mesh.settle(stage, all);
        String id = Mesh.status(latest).node().id().substring(0, 8);
        all.forEach(machine -> assertThat(Mesh.says(machine, "status"))
                .containsOnlyOnce("For another name")
                .contains("For another name, run " + (machine.equals(latest) ? "here" : "on server (" + id + ")")));
    }

    private static void restart(Machine machine, String settings) {
        machine.set(Fault.STOPPED, true);
        machine.configure(settings).start();
    }

    private static String hosts(Machine machine) {
        try {
            return Files.readString(WorldStage.node(machine).disk.root.resolve("etc/hosts"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
