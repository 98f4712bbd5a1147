package dev.weft.agent.story;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.SoftAssertions.assertSoftly;

import dev.weft.agent.story.Machine.Fault;
import dev.weft.agent.truth.Site;
import dev.weft.agent.world.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Every screen tells the cause that the story has made, and none that it has not. */
@Stories
class SameCauseTest {
    @Test
    void everyScreenNamesTheRelayThatHasLostItsPower(WorldStage stage) {
        Machine cloud = stage.found(stage.machine("cloud", Kind.PUBLIC));
        Machine home = stage.join(stage.machine("home", Kind.SYMMETRIC), cloud);
        Machine laptop = stage.machine("laptop", Kind.SYMMETRIC);
        stage.join(laptop.configure(Site.hook(laptop)), cloud);
        cloud.weft("guest", "add", "phone", "--via", "home", "--json");
        Mesh.awaitPing(stage, laptop, home, ofMinutes(1));
        stage.pass(ofSeconds(35));
        laptop.takeTold();

        cloud.set(Fault.POWERLESS, true);
        stage.pass(ofMinutes(2));

        String alerts = laptop.takeTold().stream().map(Machine.Told::json).collect(Collectors.joining());
        assertSoftly(all -> {
            all.assertThat(Mesh.says(laptop, "status")).contains("cloud is offline; so home has no relay");
            all.assertThat(List.of(
                            Mesh.says(laptop, "explain", "home"),
                            Mesh.says(laptop, "ping", "home"),
                            Mesh.says(laptop, "explain", "phone"),
                            Mesh.tunnel(laptop, home).orElseThrow().detail(),
                            alerts))
                    .allSatisfy(text -> assertThat(text)
                            .contains("out of reach without cloud")
                            .doesNotContain("has not answered", "port forward", "replace home", "locate home"));
            all.assertThat(Mesh.says(laptop, "explain", "cloud")).contains("weft replace cloud");
        });
    }

    @Test
    void aMemberThatTheServerOnlyIntroducedIsNotBlamedForItsLoss(WorldStage stage) {
        onlyTheServerIsBlamed(stage, "relay = false", "");
    }

    @Test
    void aRelayBehindANatIsNotBlamedForTheLossOfTheServer(WorldStage stage) {
        onlyTheServerIsBlamed(stage, "", "relay = true");
    }

    private static void onlyTheServerIsBlamed(WorldStage stage, String ofCloud, String ofHome) {
        Machine cloud = stage.found(stage.machine("cloud", Kind.PUBLIC).configure(ofCloud));
        Machine home = stage.join(stage.machine("home", Kind.EASY).configure(ofHome), cloud);
        Machine laptop = stage.join(stage.machine("laptop", Kind.EASY), cloud);
        cloud.weft("dns", "add", "home.internal", "home");
        Mesh.awaitPing(stage, laptop, home, ofMinutes(1));
        stage.pass(ofSeconds(35));

        cloud.set(Fault.POWERLESS, true);
        laptop.moveTo(Kind.EASY);
        stage.pass(ofMinutes(2));

        assertThat(laptop.pings(home)).isFalse();
        assertThat(List.of(Mesh.says(laptop, "status"), Mesh.says(laptop, "doctor")))
                .allSatisfy(text -> assertThat(text)
                        .contains("Switch cloud on", "weft replace cloud")
                        .doesNotContain("Switch home on", "home is offline", "replace home", "replace NAME"));
        assertThat(Mesh.says(laptop, "explain", "home")).doesNotContain("weft replace");

        cloud.set(Fault.POWERLESS, false);
        Mesh.awaitPing(stage, laptop, home, ofMinutes(2));
        home.set(Fault.POWERLESS, true);
        stage.pass(ofMinutes(2));
        assertThat(Mesh.says(laptop, "status")).contains("Switch home on", "weft replace home");
    }

    @Test
    void whatTheNextStartWouldMissIsAFinding(WorldStage stage) throws IOException {
        Machine server = Mesh.of(stage, "owner", "server").get(1);
        Path state = WorldStage.node(server).paths().stateFolder();
        Path aside = state.resolveSibling("aside");

        for (String name : List.of("keys", "keys/control.key", "network.json", "ledger.db")) {
            Files.move(state.resolve(name), aside);
            assertThat(Mesh.says(server, "status"))
                    .contains("[state-damaged]", name)
                    .doesNotContain("to do nothing");
            Files.move(aside, state.resolve(name));
            assertThat(Mesh.findings(server)).doesNotContain("state-damaged");
        }
    }

    @Test
    void aSuccessorWithAWithdrawnTokenIsLedToItsPlace(WorldStage stage) {
        List<Machine> all = Mesh.of(stage, "owner", "cloud");
        Machine owner = all.get(0);
        all.get(1).set(Fault.POWERLESS, true);
        String token = owner.weft("replace", "cloud", "--yes");
        owner.get("/v1/invites")
                .required("invites")
                .valueStream()
                .filter(invite -> invite.required("state").asString().equals("open"))
                .forEach(invite ->
                        owner.weft("invite", "withdraw", invite.required("name").asString()));
        Machine successor = stage.machine("second", Kind.PUBLIC);
        successor.join(token);
        stage.pass(Mesh.SOON);

        String said = Mesh.says(successor, "status");
        assertThat(List.of(said, Mesh.says(successor, "doctor")))
                .allSatisfy(text -> assertThat(text).contains("weft replace").doesNotContain("weft invite"));
        successor.join(owner.weft(
                said.replaceFirst(".*weft (replace \\S+).*", "$1 --yes").split(" ", -1)));
        Mesh.awaitPing(stage, owner, successor, Mesh.SOON);
        assertThat(Mesh.status(successor).node().name()).isEqualTo("cloud");
    }

    @Test
    void nobodyMissesIpv6UntilAMemberHasIt(WorldStage stage) {
        List<Machine> all = Mesh.of(stage, "cloud", "laptop");
        Machine cloud = all.get(0);
        cloud.weft("guest", "add", "phone", "--json");
        cloud.weft("exit", "offer");
        stage.pass(ofMinutes(1));
        assertThat(screens(all)).noneMatch(text -> text.contains("forwards no IPv6"));

        stage.join(stage.machine("modern", Kind.DUAL_STACK), cloud);
        stage.pass(ofMinutes(1));
        assertThat(screens(all))
                .filteredOn(text -> text.contains("forwards no IPv6"))
                .hasSize(7);
    }

    private static List<String> screens(List<Machine> all) {
        return all.stream()
                .flatMap(machine -> Stream.of("status --wide", "route", "guest", "explain phone")
                        .map(command -> Mesh.says(machine, command.split(" ", -1))))
                .toList();
    }

    @Test
    void aMemberThatHasReturnedIsNotMissedUnderAMembersFile(WorldStage stage) {
        List<Machine> all = Mesh.of(stage, "owner", "server");
        Machine owner = all.get(0);
        Machine server = all.get(1);
        owner.weft("guest", "add", "phone", "--via", "server", "--json");
        Mesh.settle(stage, all);
        server.set(Fault.POWERLESS, true);
        stage.await("it is missed", ofMinutes(1), () -> isMissed(owner, server));

        owner.weft("plane", "use", "static", "--file", owner.store("members", owner.weft("export")));
        server.set(Fault.POWERLESS, false);
        Mesh.awaitPing(stage, owner, server, Mesh.SOON);
        stage.pass(ofMinutes(1));

        assertThat(isMissed(owner, server)).isFalse();
        assertThat(Mesh.findings(owner)).doesNotContain("guest-cut-off");
    }

    private static boolean isMissed(Machine observer, Machine subject) {
        return observer.ask(agent -> agent.text("/metrics"))
                .lines()
                .anyMatch(line -> line.matches("weft_member_missed\\{.*name=\"" + subject + "\".*} 1(\\.0)?"));
    }
}
