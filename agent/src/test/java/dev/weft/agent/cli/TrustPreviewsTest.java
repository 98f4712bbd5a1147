package dev.weft.agent.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.decision.json.RemovalJson;
import dev.weft.agent.http.AgentServer;
import dev.weft.agent.testing.FakeAgentNode;
import dev.weft.agent.testing.FakeControlPlane;
import dev.weft.agent.testing.MadeUpMesh;
import dev.weft.agent.testing.SampleLedger;
import dev.weft.agent.testing.Samples;
import dev.weft.controlplane.FeatureLevel;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.Topic;
import dev.weft.controlplane.identity.JoinTerms;
import dev.weft.controlplane.identity.RecoveryPhrase;
import dev.weft.controlplane.naming.Alias;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.routing.Offer;
import dev.weft.controlplane.routing.Ranges;
import dev.weft.controlplane.rules.ReservedNames;
import dev.weft.program.command.ExitCode;
import dev.weft.program.json.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** What the commands that change trust show first. The ledger is real, and node1 is its only owner. */
class TrustPreviewsTest {
    private static final Offer LAN = new Offer(Ranges.parse("192.168.1.0/24"), Ranges.parse("192.168.1.0/24"), true);

    private final FakeAgentNode agent = new FakeAgentNode();
    private final MadeUpMesh mesh = new MadeUpMesh("lab", "node1", SampleLedger.START);
    private final int second = mesh.join("node2");
    private final int third = mesh.join("node3");
    private final Path folder;

    @AutoClose
    final AgentServer server;

    TrustPreviewsTest(@TempDir Path folder) {
        this.folder = folder;
        mesh.run(FeatureLevel.CURRENT, 1, second, third);
        server = AgentServer.start(agent, folder.resolve("run/weft.sock"));
    }

    private CommandRun runOn(int node, String... arguments) {
        agent.controlPlane.follow(mesh, node);
        return CommandRun.in(folder, arguments);
    }

    private String print(String... arguments) {
        agent.controlPlane.follow(mesh);
        return CommandRun.print(folder, arguments);
    }

    private JsonNode json(String... arguments) throws IOException {
        return new ObjectMapper().readTree(print(arguments));
    }

    private Guest phone(int gateway) {
        return new Guest("phone", Samples.key(9), 7, mesh.id(gateway), null, List.of(), false);
    }

    @Test
    void mostRevocationsThatAPreviewTakesFitIntoOneRequest() {
        List<String> most = Collections.nCopies(1_000, mesh.id(second).toString());

        assertThat(Json.bytes(new RemovalJson.Request(most, null, true))).hasSizeLessThan(65_536);
    }

    @Test
    void noDecisionWaitsForAnOldAgent() {
        mesh.run(FeatureLevel.UNANNOUNCED, third);

        assertThat(print("role", "set", "node2", "owner", "--yes")).contains("node2");
        assertThat(mesh.view().owners().contains(mesh.id(second))).isTrue();
    }

    @Test
    void onlyOwnerDoesNotLeaveUnattendedWithoutYes() {
        mesh.applyRules("allow node2 to node3");

        CommandRun refused = runOn(1, "leave");

        assertThat(refused.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(refused.err()).contains("owner -> none", "no owner would be left");
        assertThat(refused.err().lines().findFirst().orElseThrow()).contains("nothing was done", "needs --yes");
        assertThat(print("leave", "--dry-run")).contains("no owner would be left", "Nothing was signed.");
        assertThat(agent.controlPlane.left).isFalse();
    }

    @Test
    void gatewayDoesNotLeaveUnattendedWithoutYes() {
        mesh.add(phone(second));

        assertThat(runOn(second, "leave").err())
                .contains("-> gateway is gone, was via node2", "weft guest renew phone --via", "needs --yes");
        assertThat(agent.controlPlane.left).isFalse();
    }

    @Test
    void plainMemberLeavesUnattendedAndSaysWhoKnows() {
        mesh.applyRules("allow node2 to node3 port 22\ndeny node3 to node2");
        agent.controlPlane.awareOfLeave = Set.of(mesh.id(1));

        CommandRun run = runOn(second, "leave");

        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(run.out()).contains("Left network lab", "Known on 1 of 2 machines; waiting for: node3");
    }

    @Test
    void revocationAndLeaveWarnAboutRulesThatEnd() {
        mesh.setRole(mesh.id(second), Role.ADMIN);
        mesh.signOwnRules(second, "deny " + mesh.id(third) + " to " + mesh.id(second));

        assertThat(print("revoke", "node3", "--dry-run")).doesNotContain("not in force");
        assertThat(runOn(second, "leave", "--dry-run").out()).contains("in force -> not in force");
        assertThat(runOn(1, "revoke", "node2", "--yes").err())
                .contains("in force -> not in force", "weft rules --author node2");
    }

    @Test
    void revocationShowsWhoJoinedAfterTheCut() {
        mesh.setRole(mesh.id(second), Role.ADMIN);
        mesh.after(Duration.ofHours(2)).joinThrough(mesh.joinThrough(second, "node4"), "node5");

        assertThat(print("revoke", "node2", "--since", "2026-01-02T04:00:00Z", "--dry-run"))
                .containsPattern("member +node4 .* -> out")
                .containsPattern("member +node5 .* -> out");
        assertThat(print("revoke", "node2", "--dry-run")).doesNotContain("node4", "node5");
    }

    @Test
    void guestThatARevokedOwnerRemovedStaysOutUnlessItIsNamed() throws IOException {
        mesh.add(phone(third));
        mesh.setRole(mesh.id(second), Role.OWNER);
        mesh.after(Duration.ofHours(2)).state(second, Guest.TOPIC, "phone", null);
        String since = "--since=2026-01-02T04:00:00Z";

        assertThat(print("revoke", "node2", since, "--dry-run"))
                .contains("--restore: guest:phone")
                .doesNotContain("-> valid");
        assertThat(print("revoke", "node2", since, "--restore", "phone", "--dry-run"))
                .contains("phone: none -> valid via node3", "To be restored: guest:phone");

        JsonNode done = json("revoke", "node2", since, "--json");
        assertThat(done.at("/keptOut/decisions/0").asString()).isEqualTo("guest:phone");
        assertThat(done.get("changes").findValuesAsString("kind")).containsExactly("member", "role");
        assertThat(done.at("/enforcement/machines").asInt()).isEqualTo(2);
        assertThat(Guest.in(mesh.view())).isEmpty();
    }

    @Test
    void replacementListsWhatIsInheritedAndWhatNeedsRepair() {
        mesh.route(second, LAN);
        mesh.add(phone(second));
        mesh.state(1, Alias.TOPIC, "photos", new Alias("photos", mesh.id(second)));

        assertThat(print("invite", "--replace", "node2", "--dry-run"))
                .contains("the alias photos: node2 -> passes to the successor")
                .contains("its routes: 192.168.1.0/24", "give a new code to phone")
                .contains(
                        "approved -> passes to the successor",
                        "once the successor has joined: weft guest renew phone\n")
                .contains("Nothing was signed.")
                .doesNotContain(FakeControlPlane.TOKEN, "--via");
        assertThat(agent.controlPlane.revoked).isEmpty();
        assertThat(runOn(1, "invite", "--cut", "2").exitCode()).isEqualTo(ExitCode.WRONG_USAGE);
    }

    @Test
    void replacementTakesACutAndPrintsNothingButItsToken() {
        assertThat(print("invite", "--replace", "node2", "--cut", "2").strip()).isEqualTo(FakeControlPlane.TOKEN);
        assertThat(agent.controlPlane.revoked.get(mesh.id(second))).hasValue(2);
    }

    @Test
    void dryRunRefusesWhatTheReplacementWouldRefuse() {
        assertThat(runOn(1, "invite", "--replace", "node2", "--uses", "2", "--dry-run")
                        .err())
                .contains("is for one machine");
    }

    @Test
    void changeOfRoleIsPreviewedAndNamesWhoHasNotConfirmed() throws IOException {
        mesh.kill(1, third);

        assertThat(json("role", "set", "node2", "owner", "--dry-run", "--json")
                        .at("/changes/0/after")
                        .asString())
                .isEqualTo("owner");
        assertThat(mesh.view().owners().bySeniority()).hasSize(1);
        assertThat(print("role", "set", "node2", "owner")).contains("In force on 0 of 3 machines", "node3 (offline");
        assertThat(mesh.view().owners().bySeniority()).hasSize(2);
    }

    @Test
    void plainMemberIsCalledSo() {
        assertThat(print("role", "set", "node2", "admin", "--dry-run")).contains("member -> admin");
        mesh.setRole(mesh.id(second), Role.OWNER);
        assertThat(print("role", "set", "node2", "member", "--dry-run")).contains("owner -> member");
        assertThat(print("role", "list")).containsPattern("owners +node1 .*node2");
    }

    @Test
    void revokingAGuestRemovesIt() {
        mesh.add(phone(second));

        assertThat(print("revoke", "Phone.weft", "--dry-run")).containsPattern("guest +phone: valid .* -> none");
        assertThat(runOn(1, "revoke", "phone", "--cut", "1").err()).contains("phone is a guest and signs nothing");
        assertThat(Guest.in(mesh.view())).hasSize(1);
        assertThat(print("revoke", "phone", "--yes")).contains("Removed the guest phone.", "Until its gateway node2");
        assertThat(Guest.in(mesh.view())).isEmpty();
        assertThat(agent.controlPlane.revoked).isEmpty();
    }

    @Test
    void withdrawalIsPreviewed() {
        String invite = mesh.after(Duration.ofSeconds(1)).invite(Role.ADMIN, JoinTerms.NONE);

        assertThat(print("invite", "withdraw", invite.substring(0, 6), "--dry-run"))
                .contains(invite + " of node1 (admin): open -> closed", "Nothing was signed.");
        assertThat(runOn(second, "invite", "withdraw", invite, "--dry-run").err())
                .contains("can only be withdrawn by node1");
        assertThat(runOn(1, "invite", "withdraw", "zz", "--dry-run").err()).contains("no invite is called 'zz'");
    }

    @Test
    void inviteAndDeadForTakeADate() {
        mesh.kill(1, third);

        assertThat(runOn(
                                1,
                                "invite",
                                "--valid",
                                LocalDate.now(ZoneOffset.UTC).plusDays(10).toString())
                        .err())
                .contains("valid until");
        assertThat(agent.controlPlane.invites.get(0).validity()).isBetween(Duration.ofDays(8), Duration.ofDays(11));
        assertThat(print("revoke", "--dead-for", "2026-01-04", "--dry-run")).contains("node3");
        assertThat(print("revoke", "--dead-for", "2025-12-31", "--dry-run")).contains("No member has been dead");
    }

    @Test
    void cutIsExplainedAndKeptRulesAreNotCalledOut() {
        mesh.setRole(mesh.id(second), Role.OWNER);
        mesh.after(Duration.ofHours(2)).signNetworkRules(second, "deny " + mesh.id(third) + " to all");

        CommandRun run = runOn(1, "revoke", "node2", "--since=2026-01-02T04:00:00Z");

        assertThat(run.err())
                .containsPattern("the cutoff is entry [0-9]+ of node2")
                .contains("stay in force beside");
        assertThat(run.out()).contains("stay in force beside").doesNotContain("Still out");
    }

    @Test
    void recoveryShowsTheThiefsGuestAndSignsNothing() {
        RecoveryPhrase phrase = RecoveryPhrase.random(new Random(1));
        mesh.setRecoveryKey(phrase);
        mesh.after(Duration.ofHours(2)).add(phone(third));
        agent.controlPlane.follow(mesh, second);

        CommandRun run = CommandRun.withInput(
                phrase.reveal(), folder, "recover", "node1", "--since=2026-01-02T04:00:00Z", "--dry-run");

        assertThat(run.out())
                .as(run.err())
                .containsPattern("member +node1 .* -> out")
                .containsPattern("role +node2 .*: member -> owner")
                .containsPattern("guest +phone: valid .* -> none")
                .contains("Nothing was signed.")
                .doesNotContain(phrase.reveal());
        assertThat(agent.controlPlane.recoveries).hasValue(0);
    }

    @Test
    void severalRevocationsHaveOnePreview() throws IOException {
        JsonNode preview = json("revoke", "node2", "node3", "--dry-run", "--json");

        assertThat(preview.get("signed").asBoolean(true)).isFalse();
        assertThat(preview.get("changes").findValuesAsString("after")).containsExactly("out", "out");
        assertThat(agent.controlPlane.revoked).isEmpty();
    }

    @Test
    void invitesShowTheirTerms() throws IOException {
        String owner = mesh.after(Duration.ofSeconds(1)).invite(Role.OWNER, JoinTerms.NONE);
        String admin = mesh.after(Duration.ofSeconds(1)).invite(Role.ADMIN, JoinTerms.NONE);
        String runner = mesh.after(Duration.ofSeconds(1)).invite(Role.MEMBER, new JoinTerms(List.of("ci"), 600));
        String successor = mesh.after(Duration.ofSeconds(1))
                .invite(Role.MEMBER, JoinTerms.replacing(mesh.id(third), List.of("web")));

        assertThat(print("invite", "list"))
                .containsPattern(owner + ".* owner ")
                .containsPattern(admin + ".* admin ")
                .containsPattern(runner + ".* member, tag:ci, ephemeral 10 ?m")
                .containsPattern(successor + ".* member, tag:web, replaces node3");
        JsonNode invites = json("invite", "list", "--json").get("invites");
        assertThat(invites.findValuesAsString("role")).containsExactly("member", "owner", "admin", "member", "member");
        assertThat(invites.at("/3/ephemeralSeconds").asLong()).isEqualTo(600);
        assertThat(invites.at("/4/tags").toString()).isEqualTo("[\"web\"]");
        assertThat(invites.at("/4/replaces/name").asString()).isEqualTo("node3");
    }

    @Test
    void givenNameIsRefusedWithTheCommandThatRemovesIt() {
        mesh.state(
                1,
                new Topic<Map<String, String>>(ReservedNames.TOPIC, true, fields -> fields, (key, fields) -> fields),
                "nas",
                Map.of("addresses", "192.168.1.20"));

        for (String command : List.of(
                "revoke nas", "role set nas admin --dry-run", "invite --replace nas --dry-run", "tag set nas")) {
            assertThat(runOn(1, command.split(" ", -1)).err())
                    .as(command)
                    .contains("given to a host", "weft name remove nas");
        }
    }
}
