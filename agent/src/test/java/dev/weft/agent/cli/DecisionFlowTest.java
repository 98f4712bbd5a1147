package dev.weft.agent.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.decision.json.PreviewJson.DecidedJson;
import dev.weft.agent.http.AgentServer;
import dev.weft.agent.http.Await;
import dev.weft.agent.routing.Inbound;
import dev.weft.agent.testing.FakeAgentNode;
import dev.weft.agent.testing.MadeUpMesh;
import dev.weft.agent.testing.SampleLedger;
import dev.weft.agent.testing.Samples;
import dev.weft.controlplane.Fact;
import dev.weft.controlplane.FeatureLevel;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.identity.JoinTerms;
import dev.weft.controlplane.identity.SecretFiles;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.routing.Offer;
import dev.weft.controlplane.routing.Ranges;
import dev.weft.program.command.ExitCode;
import dev.weft.program.json.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** What all decisions have in common. The ledger is real, and node1 is its only owner. */
class DecisionFlowTest {
    private static final Offer LAN = new Offer(Ranges.parse("192.168.1.0/24"), Ranges.parse("192.168.1.0/24"), true);

    private final FakeAgentNode agent = new FakeAgentNode();
    private final MadeUpMesh mesh = new MadeUpMesh("lab", "node1", SampleLedger.START);
    private final int second = mesh.join("node2");
    private final int third = mesh.join("node3");
    private final Path folder;

    @AutoClose
    private AgentServer server;

    DecisionFlowTest(@TempDir Path folder) {
        this.folder = folder;
        mesh.run(FeatureLevel.CURRENT, 1, second, third);
        agent.stateFolder = folder;
        server = start();
    }

    private AgentServer start() {
        agent.controlPlane.follow(mesh);
        return AgentServer.start(agent, folder.resolve("run/weft.sock"));
    }

    private CommandRun run(String line) {
        agent.controlPlane.follow(mesh);
        return CommandRun.in(folder, line.split(" ", -1));
    }

    private JsonNode json(String line) throws IOException {
        CommandRun run = run(line + " --json");
        assertThat(run.exitCode()).as(run.err()).isZero();
        return Json.tree(run.out());
    }

    private Guest guest(String name, int key, String... tags) {
        return new Guest(name, Samples.key(key), key, mesh.id(second), null, List.of(tags), false);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "name add nas 192.168.1.20",
                "domain set home.internal",
                "dns add . node2",
                "route add 10.1.0.0/24",
                "exit offer",
                "role set node2 admin",
                "tag set node2 web",
                "guest set phone --tag kids",
                "revoke node3"
            })
    void dryRunForetellsTheChangeAndASecondRunMakesNone(String line) throws IOException {
        mesh.add(guest("phone", 9));

        JsonNode foretold = json(line + " --dry-run");
        JsonNode done = json(line);

        assertThat(foretold.get("changed").asBoolean()).isTrue();
        assertThat(done.get("changed").asBoolean()).isTrue();
        assertThat(done.get("changes")).isNotEmpty().isEqualTo(foretold.get("changes"));
        assertThat(json(line).get("changed").asBoolean(true)).isFalse();
    }

    @Test
    void inviteHasADryRun() throws IOException {
        assertThat(json("invite --admin --dry-run").at("/changes/0/effect").asString())
                .isEqualTo("added");
        assertThat(agent.controlPlane.invites).isEmpty();
    }

    @Test
    void gainsAndLossesAreTyped() throws IOException {
        mesh.applyRules("tag a =\ntag b =\nallow tag:a to node2 port 22\nallow tag:b to node3 port 80");
        mesh.add(guest("phone", 9, "a"));

        assertThat(json("guest set phone --tag b --dry-run").get("changes"))
                .map(change ->
                        change.get("id").asString() + " " + change.get("effect").asString())
                .contains("phone changed", "phone to node2 lost", "phone to node3 gained");
    }

    @ParameterizedTest
    @ValueSource(strings = {"tag set phone family", "guest set phone --tag family"})
    void gainIsPrintedWithoutBeingAskedFor(String line) {
        mesh.applyRules("tag family =\nallow tag:family to node3 port 22");
        mesh.add(guest("phone", 9));

        assertThat(run(line).err()).contains("phone to node3: no port -> port 22");
    }

    private void changeBeforeEachSignature(IntConsumer change) {
        AtomicInteger round = new AtomicInteger();
        agent.controlPlane.beforeDecision = () -> {
            change.accept(round.incrementAndGet());
            agent.controlPlane.follow(mesh);
        };
    }

    @Test
    void gainThatWasNotShownIsNeverSigned() {
        mesh.applyRules("tag a =\nallow tag:a to node2 port 1000");
        mesh.add(guest("phone", 9));
        changeBeforeEachSignature(port -> mesh.applyRules("tag a =\nallow tag:a to node2 port " + port));

        CommandRun run = run("guest set phone --tag a");

        assertThat(run.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(run.err())
                .contains("-> port 1000", "-> port 4", "nothing was signed")
                .doesNotContain("-> port 5");
        assertThat(Guest.in(mesh.view()).get(0).value().tags()).isEmpty();
    }

    @Test
    void restlessMemberCannotHoldUpItsRevocation() {
        changeBeforeEachSignature(round -> mesh.add(guest("phone" + round, 10 + round)));

        assertThat(run("revoke node2").err()).contains("keeps changing");
        assertThat(agent.controlPlane.revoked).containsKey(mesh.id(second));
    }

    @Test
    void whatDependsOnAMemberIsNamed() throws IOException {
        mesh.route(second, LAN);
        mesh.route(second, Offer.EXIT);
        mesh.add(guest("phone", 9));
        json("name add nas 192.168.1.20");
        json("name add photos --to node2");
        json("dns add . nas");

        assertThat(json("revoke node2 --dry-run").get("stops"))
                .map(stop -> stop.get("kind").asString() + " " + stop.get("id").asString())
                .containsExactlyInAnyOrder(
                        "dns .",
                        "name nas",
                        "name photos",
                        "route 192.168.1.0/24",
                        "exit " + mesh.id(second),
                        "guest phone");
        assertThat(json("revoke node3 --dry-run").get("stops")).isEmpty();
        mesh.route(third, LAN);
        assertThat(json("route remove node2 192.168.1.0/24 --dry-run").get("stops"))
                .isEmpty();
    }

    @Test
    void rulesAndRoutesThatSwitchADnsServerOffSaySo() throws IOException {
        mesh.route(second, LAN);
        json("dns add . node3");
        json("dns add office.internal 192.168.1.1");
        Path rules = Files.writeString(folder.resolve("first.rules"), "allow all to node3 port 80\n");

        assertThat(run("route remove node2 192.168.1.0/24").err())
                .containsSubsequence("This stops working", "a DNS server for office.internal");
        assertThat(run("rules apply " + rules).err())
                .containsSubsequence("This stops working", "a DNS server for everything", "port 53 of node3");
    }

    @Test
    void revokingTheLastMemberThatCanBeReachedSaysSo() {
        Service open = new Service(Service.MESH, 51_820, Map.of(Inbound.ATTRIBUTE, Inbound.PUBLIC.word()));
        mesh.announce(second, "node2", List.of(open));
        mesh.announce(third, "node3", List.of(open));

        assertThat(run("revoke node2").err()).doesNotContain("way-in");
        assertThat(run("revoke node3").err()).containsSubsequence("way-in", "only node3");
    }

    @ParameterizedTest
    @CsvSource({
        "route add 10.1.0.0/24, route remove 10.1.0.0/24",
        "exit offer, exit remove",
        "domain set home.internal, domain remove",
        "dns add . node2, dns remove .",
        "name add nas 10.1.0.2, name remove nas"
    })
    void removalSaysSoAndNotHowToAdd(String add, String remove) throws IOException {
        json(add);

        assertThat(run(remove).out()).startsWith("Removed the ").hasLineCount(1);
    }

    private long lastEntry() {
        return mesh.copy().entries().stream()
                .filter(entry -> entry.author().equals(mesh.id(1)))
                .mapToLong(entry -> entry.sequence())
                .max()
                .orElseThrow();
    }

    /** Notes these decisions as those of node3's session, in the way of version 0.6. */
    private void fromDevice(Runnable decisions) {
        long first = lastEntry() + 1;
        decisions.run();
        SecretFiles.write(
                folder.resolve("console-changes"),
                ("weft console changes 1\n" + first + " " + lastEntry() + " node3\nend\n")
                        .getBytes(StandardCharsets.UTF_8));
        server.close();
        server = start();
    }

    @Test
    void takingBackUndoesTheDeviceAndKeepsLaterDecisions() throws IOException {
        mesh.applyRules("tag kids =\ndeny tag:kids to node1\nallow all to all");
        mesh.add(guest("phone", 9, "kids"));
        mesh.add(guest("former", 10));
        mesh.add(guest("renewed", 12));
        json("name add nas 10.1.0.2");
        fromDevice(() -> {
            mesh.applyRules("tag kids =\nallow all to all");
            mesh.add(guest("phone", 9));
            mesh.add(guest("thief", 11));
            mesh.add(guest("renewed", 13));
            run("guest remove former");
            run("name add nas 10.6.6.6");
            mesh.setRole(mesh.id(second), Role.OWNER);
        });
        mesh.applyRules("tag kids =\nallow all to all\ndeny node2 to node1 port 25");
        json("guest set thief --expires 30d");

        assertThat(run("revoke node3").err()).contains("decided from node3", "thief");
        assertThat(json("take-back node3 --since 2026-06-01").get("changed").asBoolean(true))
                .isFalse();
        assertThat(json("take-back node3").get("notes").toString()).contains("'former' stays removed");

        assertThat(Guest.in(mesh.view())).map(Fact::value).containsExactly(guest("phone", 9, "kids"));
        assertThat(run("name").out()).contains("10.1.0.2");
        assertThat(mesh.view().owners().bySeniority()).containsExactly(mesh.id(1));
        assertThat(mesh.view().rules().get(0).text()).contains("deny tag:kids", "port 25");
        assertThat(json("take-back node3").get("changed").asBoolean(true)).isFalse();
        assertThat(run("take-back node2").err()).contains("nothing was decided from 'node2'");
    }

    @Test
    void takingBackSeesThroughALaterEditAndReturnsARemovedName() throws IOException {
        mesh.add(guest("phone", 9, "kids"));
        json("name add nas 10.1.0.2");
        fromDevice(() -> {
            mesh.add(guest("phone", 9));
            run("name remove nas");
        });
        json("guest set phone --expires 30d");

        json("take-back node3");

        Guest phone = Guest.in(mesh.view()).get(0).value();
        assertThat(phone.tags()).containsExactly("kids");
        assertThat(phone.expires()).isNotNull();
        assertThat(run("name").out()).contains("10.1.0.2");
    }

    @Test
    void takingBackReturnsTheEarlierValueAMonthLater() throws IOException {
        json("name add nas 10.1.0.2");
        fromDevice(() -> run("name add nas 10.6.6.6"));
        mesh.after(Duration.ofDays(30)).checkpoint(1);

        json("take-back node3");

        assertThat(run("name").out()).contains("10.1.0.2").doesNotContain("10.6.6.6");
    }

    @Test
    void removalIsNotCalledUndoneIfWhatItRemovedCannotReturn() throws IOException {
        mesh.setRole(mesh.id(second), Role.OWNER);
        mesh.state(second, Guest.TOPIC, "phone", guest("phone", 9));
        fromDevice(() -> {
            run("guest remove phone");
            mesh.setRole(mesh.id(second), Role.MEMBER);
            mesh.add(guest("phone", 11));
        });

        assertThat(json("take-back node3 --dry-run").get("decided"))
                .filteredOn(decided -> decided.get("text").asString().contains("phone"))
                .map(decided -> decided.get("fate").asString())
                .containsExactly(DecidedJson.CLOSED, DecidedJson.UNDONE);
    }

    @Test
    void cutSaysSoWhenADemotionKeepsTheEarlierValueFromReturning() {
        mesh.setRole(mesh.id(third), Role.OWNER);
        mesh.state(third, Guest.TOPIC, "phone", guest("phone", 9));
        Instant theft = mesh.after(Duration.ofMinutes(1)).now();
        mesh.after(Duration.ofMinutes(1)).state(third, Guest.TOPIC, "phone", null);
        mesh.setRole(mesh.id(third), Role.MEMBER);

        assertThat(run("revoke node3 --since " + theft).out())
                .contains("stays closed until an owner decides it again", "the guest 'phone'");
        assertThat(Guest.in(mesh.view())).isEmpty();
    }

    @Test
    void partThatCannotBeTakenBackHoldsUpNeitherTheRevocationNorTheRest() throws IOException {
        Instant theft = mesh.after(Duration.ofMinutes(1)).now();
        fromDevice(() -> {
            mesh.after(Duration.ofMinutes(1)).setRole(mesh.id(second), Role.ADMIN);
            mesh.add(guest("thief", 11));
            IntStream.rangeClosed(0, Event.RoleSet.MAX_UPHELD).forEach(each -> mesh.inviteBy(second));
        });

        assertThat(run("revoke node3 --since " + theft).out())
                .contains("Revoked node3", "node2 keeps its role")
                .doesNotContain("Nobody else");
        assertThat(Guest.in(mesh.view())).isEmpty();
    }

    @Test
    void inviteOfADeviceClosesWhenItLeaves() throws IOException {
        fromDevice(() -> mesh.after(Duration.ofSeconds(1)).invite(Role.OWNER, JoinTerms.NONE));
        assertThat(run("invite list").out()).containsPattern("open .* node3 via node1");

        mesh.leave(third);
        Await.until(
                "the agent closes the invite", () -> run("invite list").out().contains("withdrawn"));

        assertThat(json("invite list").at("/invites/1/state").asString()).isEqualTo("withdrawn");
    }
}
