package dev.weft.agent.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.finding.Health;
import dev.weft.agent.http.AgentServer;
import dev.weft.agent.kernel.InterfaceConfig;
import dev.weft.agent.reconcile.Reconciler;
import dev.weft.agent.reconcile.Worlds;
import dev.weft.agent.rules.SignedRulesControl;
import dev.weft.agent.testing.FakeAgentNode;
import dev.weft.agent.testing.FakeKernel;
import dev.weft.agent.testing.MadeUpMesh;
import dev.weft.agent.testing.Samples;
import dev.weft.controlplane.FeatureLevel;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.SignedRules;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.identity.JoinTerms;
import dev.weft.controlplane.routing.Gateway;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.routing.Offer;
import dev.weft.controlplane.routing.Ranges;
import dev.weft.controlplane.rules.MemberNames;
import dev.weft.controlplane.rules.Rulebook;
import dev.weft.controlplane.rules.SignedText;
import dev.weft.controlplane.time.Clock;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Two owners, node1 and node2, change the rules from scripts. The ledger and the agent's side of the rules are real.
 */
class TeamRulesCommandsTest {
    private static final String RULES = """
        tag staff = node1, node2
        tag quarantine =
        allow tag:staff to node3
        deny tag:quarantine to all
        default allow
        """;
    private static final String UNRELATED = "deny node3 to node1 port 9\n";
    private static final String LAN = "192.168.1.0/24";

    private final FakeAgentNode agent = new FakeAgentNode();

    /** The commands and the agent read the machine's clock, by which a trial must not be over yet. */
    private final MadeUpMesh mesh = new MadeUpMesh("lab", "node1", Instant.now());

    private final int second = mesh.join("node2");
    private final int third = mesh.join("node3");
    private final SignedRulesControl control;
    private final Path folder;

    @AutoClose
    final AgentServer server;

    TeamRulesCommandsTest(@TempDir Path folder) {
        this.folder = folder;
        mesh.run(FeatureLevel.CURRENT, 1, second, third);
        mesh.setRole(mesh.id(second), Role.OWNER);
        mesh.applyRules(RULES);
        Health health = new Health();
        Reconciler reconciler = new Reconciler(
                new FakeKernel().machine(),
                Worlds.settings(new InterfaceConfig(
                        "wg0", 51_820, folder.resolve("key"), 1_420, mesh.wireguardKey(1), 25, false)),
                health,
                Clock.system(),
                Reconciler.DEFAULT_POLL_MILLIS);
        control = new SignedRulesControl(agent.controlPlane, reconciler, health);
        agent.rules = control;
        server = AgentServer.start(agent, folder.resolve("run/weft.sock"));
    }

    private CommandRun run(int node, String line, String input) {
        agent.controlPlane.follow(mesh, node);
        return CommandRun.withInput(input, folder, line.split(" ", -1));
    }

    private String type(int node, String line) {
        return type(node, line, "");
    }

    private String type(int node, String line, String input) {
        CommandRun run = run(node, line, input);
        assertThat(run.exitCode()).as("%s: %s", line, run.err()).isZero();
        return run.out();
    }

    private String refused(int node, String line, String input) {
        List<SignedRules> before = mesh.view().rules();
        CommandRun run = run(node, line, input);
        assertThat(run.exitCode()).as("%s: %s", line, run.out()).isNotZero();
        assertThat(mesh.view().rules()).isEqualTo(before);
        return run.err();
    }

    private Rulebook rulebook() {
        agent.controlPlane.follow(mesh);
        return control.rulebook(agent.controlPlane.snapshot());
    }

    /** The one text that is in force. */
    private String rules() {
        assertThat(rulebook().ruleSets()).hasSize(1);
        return new MemberNames(mesh.view()).write(rulebook().ruleSets().get(0).file());
    }

    private boolean reaches(int from, int to) {
        return !rulebook().into(mesh.id(to)).from(mesh.id(from)).isEmpty();
    }

    /** The others hear of it when the result is run. */
    private Runnable signApart(int owner, String typed) {
        return mesh.signApart(
                owner, SignedText.write(rulebook().parse(typed, mesh.id(1), mesh.view()), mesh.view()), 0);
    }

    @Test
    void anotherOwnersEditDoesNotKeepATrial() {
        type(1, "rules apply --trial 5m -", RULES + "deny node2 to node3");
        assertThat(reaches(second, third)).isFalse();
        String saved = type(second, "rules") + UNRELATED;

        assertThat(refused(second, "rules apply -", saved)).contains("would make them permanent");
        type(second, "rules apply --merge -", saved);

        assertThat(rules()).contains(UNRELATED).doesNotContain("deny node2", "#");
        assertThat(reaches(second, third)).isTrue();
    }

    @Test
    void anOldExportLiftsAQuarantineOnlyWithoutAGuardAndWithAWarning() {
        String version = control(1).state().version();
        String saved = type(1, "rules") + UNRELATED;
        type(second, "tag set node2 staff quarantine");

        assertThat(refused(1, "rules apply - --if-version " + version, saved)).contains("not " + version);
        assertThat(refused(1, "rules apply - --if-nobody-gains", saved)).contains("node2 gains access");
        assertThat(run(1, "explain node2 --to node3:7001 --exit-code", "").exitCode())
                .isEqualTo(3);

        CommandRun run = run(1, "rules apply -", saved);

        assertThat(run.err()).contains("drops 'tag quarantine = node2'");
        assertThat(run.out()).contains("node2 gains access", "Signed");
        assertThat(reaches(second, third)).isTrue();
    }

    private SignedRulesControl control(int node) {
        agent.controlPlane.follow(mesh, node);
        return control;
    }

    @Test
    void tagsThatWereTakenInAPartitionStayTakenAndBreakAnExpectation() {
        List.of(
                        signApart(1, RULES.replace(", node2", "") + "expect node1 reaches node3"),
                        signApart(second, RULES.replace("node1, ", "")))
                .forEach(Runnable::run);
        assertThat(control(second).brokenExpectations())
                .singleElement()
                .asString()
                .contains("node1 does not reach node3");

        type(second, "rules apply -", type(second, "rules"));

        assertThat(rules()).startsWith("tag staff =\n").doesNotContain("#");
        assertThat(reaches(1, third)).isFalse();
        assertThat(reaches(second, third)).isFalse();
    }

    @Test
    void remarksAreNotSignedAndTheJsonAgreesWithItself() throws IOException {
        List<SignedRules> signed = mesh.view().rules();
        type(second, "rules apply -", type(second, "rules"));
        assertThat(mesh.view().rules()).isEqualTo(signed);

        JsonNode answer =
                new ObjectMapper().readTree(type(second, "rules apply --json -", type(second, "rules") + UNRELATED));

        assertThat(answer.at("/rules/0/text").asString()).contains(UNRELATED).doesNotContain("#");
        assertThat(answer.at("/enforcement/inForce").asInt()
                        + answer.path("unconfirmed").size())
                .isEqualTo(answer.at("/enforcement/machines").asInt());
        assertThat(answer.at("/changes/0/text").asString()).isEqualTo("node3 loses access to node1 on port 9.");
    }

    @Test
    void expectationsGuardEveryKindOfChange() {
        String expecting = RULES
                + "tag visitors =\nexpect tag:visitors never reaches node3\nexpect node3 never reaches 192.168.1.20\n";
        mesh.applyRules(expecting);
        mesh.state(1, Gateway.TOPIC, Gateway.KEY, new Gateway(Samples.key(21), 51_825, Samples.EVERY_GUEST));
        String phone = "guest add phone --via node1 --endpoint 198.18.0.1 --tag staff";

        for (String line : List.of(
                "tag set node2 staff visitors",
                "invite --tag staff --tag visitors",
                phone + " --tag visitors --output -",
                "rules apply -")) {
            assertThat(refused(1, line, expecting + "allow all to node3"))
                    .contains("line 7, 'expect tag:visitors never reaches node3'", "--override");
        }
        assertThat(refused(second, "route add " + LAN, "")).contains("line 8");
        assertThat(type(second, "route add --dry-run " + LAN))
                .contains("node1, node3 to " + LAN + ": no port -> all ports", "holds -> broken");
        assertThat(type(1, phone + " --dry-run")).contains("phone to node1, node2, node3: no port -> all ports");
        assertThat(control(1).brokenExpectations()).isEmpty();

        type(1, "tag set node2 staff visitors --override");

        assertThat(control(1).brokenExpectations()).hasSize(1);
    }

    @Test
    void aMachineLosesTheTagOfItsInvite() {
        int laptop = mesh.join("laptop", new JoinTerms(List.of("staff"), 0));
        mesh.run(FeatureLevel.CURRENT, laptop);
        assertThat(reaches(laptop, third)).isTrue();

        type(1, "tag set laptop");

        assertThat(reaches(laptop, third)).isFalse();
    }

    @Test
    void linesAboutANameFollowItToItsNewAddresses() {
        mesh.route(second, new Offer(Ranges.parse("192.168.1.0/24"), Ranges.parse("192.168.1.0/24"), true));
        type(1, "name add nas 192.168.1.20 192.168.1.21");
        mesh.applyRules("deny node3 to nas port 445 # not for visitors\nexpect node3 never reaches nas port 445");

        type(1, "name add nas 192.168.1.30");

        assertThat(mesh.view().rules())
                .singleElement()
                .extracting(SignedRules::text)
                .asString()
                .containsOnlyOnce(
                        "deny " + mesh.id(third) + " to 192.168.1.30 port 445 # given name: nas # not for visitors")
                .containsOnlyOnce("never reaches 192.168.1.30")
                .doesNotContain("192.168.1.2");
        assertThat(control(1).warnings()).noneMatch(warning -> warning.contains("nas"));
    }

    @Test
    void aReinstalledMachineIsAdoptedAndThenRenamed() {
        int lost = mesh.join("laptop");
        mesh.applyRules("allow laptop to node3");
        mesh.sign(new TrustChange.Revoke(mesh.id(lost)));
        int laptop = mesh.join("laptop");
        assertThat(control(1).warnings()).anyMatch(warning -> warning.contains("'weft rules adopt laptop'"));
        assertThat(reaches(laptop, third)).isFalse();

        type(1, "rules adopt laptop");

        assertThat(control(1).warnings()).noneMatch(warning -> warning.contains("laptop"));
        assertThat(reaches(laptop, third)).isTrue();
        mesh.announce(laptop, "attic");
        CommandRun run = run(1, "rules apply -", "allow laptop to node3\ndefault allow");
        assertThat(run.err() + run.out()).contains("laptop is now called attic", "Signed");
    }

    @Test
    void aSignerIsToldWhomItsRulesDoNotBindAndWhichServicesAreNotPinned() {
        mesh.applyRules("");
        mesh.setRole(mesh.id(second), Role.ADMIN);

        assertThat(type(second, "rules apply -", "deny node3 to all")).contains("do not bind node1, node3");
        assertThat(type(1, "rules check -", "allow node1 to all\nallow all to service:wiki\ndefault deny"))
                .contains("line 2 opens whichever port a member announces");
        assertThat(type(1, "rules"))
                .as("the rules of another signer are printed as comments")
                .containsPattern("(?m)^# +deny node3 to all$")
                .doesNotContainPattern("(?m)^deny");
    }

    @Test
    void promotionGivesNoForceToWhatWasSignedWithoutTheRight() {
        Runnable liftsTheRules = signApart(second, "");
        type(1, "role set node2 member");
        // node2 has not heard of its demotion, and goes on deciding.
        liftsTheRules.run();
        String invite = mesh.inviteBy(second);

        type(1, "role set node2 owner");

        assertThat(mesh.view().owners().bySeniority()).contains(mesh.id(second));
        assertThat(reaches(mesh.join("stranger"), third)).isFalse();
        assertThat(type(1, "invite list")).containsPattern(invite + " +void");
    }

    @Test
    void theCommandsInTheManualOfVersion04StillSucceedInAScript() {
        for (String line : List.of(
                "rules check -",
                "rules apply --trial 5m -",
                "rules keep",
                "explain node3 --to node1:9",
                "rules --author node1",
                "tag set node2 servers backup",
                "tag",
                "tag set node2",
                "rules apply --trial 5m -",
                "rules apply -")) {
            type(1, line, RULES + "tag servers =\ntag backup =\n" + UNRELATED);
        }
        type(1, "rules apply -", "default allow");

        assertThat(type(1, "rules")).contains("No access rules");
    }

    @Test
    void firstEditOffersExamplesThatWorkAndSignsNoneOfThem() {
        type(1, "rules apply -", "default deny");
        mesh.applyRules("");
        agent.controlPlane.follow(mesh);
        assertThat(CommandRun.with(Map.of("EDITOR", "true"), "", folder, "rules", "edit")
                        .out())
                .contains("nothing changes");

        CommandRun run = CommandRun.with(Map.of("EDITOR", "sed -i 's/^#   //'"), "", folder, "rules", "edit");

        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(mesh.view().rules().get(0).text())
                .contains("allow all to " + mesh.id(1) + " port 443")
                .doesNotContain("examples");
    }

    @Test
    void rulesOfAReplacedSignerAreNotCalledByItsId() {
        mesh.signNetworkRules(second, "deny " + mesh.id(third) + " to " + mesh.id(1));
        mesh.sign(new TrustChange.Replace(new TrustChange.Revoke(mesh.id(second))));

        assertThat(run(1, "explain node3 --to node1:22", "").out())
                .contains("the rules of node2", "out of the rules of the network")
                .doesNotContain(mesh.id(second).toString());
        String printed = type(1, "rules");
        assertThat(printed)
                .contains("# Signed by node2 (" + mesh.id(second).shortText() + ")")
                .doesNotContain(mesh.id(second).toString());

        type(1, "rules apply -", printed + "deny node1 to node3\n");
        assertThat(mesh.view().rules()).noneMatch(rules -> rules.text().contains("Signed by"));
    }

    @Test
    void aFileFromBeforeTheUpgradeIsRefusedUntilItSaysWhichDefaultItMeans() {
        String old = "allow node1 to node3 port 22\n";
        mesh.applyRules(old);
        List<SignedRules> stored = mesh.view().rules();
        assertThat(type(1, "rules")).contains("\n" + old + "default allow\n");

        for (String line : List.of("rules apply --yes -", "rules apply --trial 5m -", "rules check -")) {
            assertThat(refused(1, line, old)).contains("would no longer reach", "'default deny'", "'default allow'");
        }
        type(1, "rules apply -", old + "default allow");
        assertThat(mesh.view().rules()).isEqualTo(stored);
        assertThat(reaches(third, second)).isTrue();

        type(1, "rules apply -", old + "default deny");
        assertThat(reaches(third, second)).isFalse();
        assertThat(type(1, "rules apply -", old)).contains("nothing changes");
        type(1, "rules undo");
        assertThat(reaches(third, second)).isTrue();
    }

    @Test
    void aScriptThatLiftsItsOldRulesAndBringsThemBackIsRefusedToo() {
        type(1, "rules apply -", "default allow");

        assertThat(refused(1, "rules apply -", "allow node1 to node3")).contains("'default deny'");
    }

    @Test
    void anOldFileThatClosesEverythingItselfNeedsNoChange() {
        mesh.applyRules("allow node1 to all");

        type(1, "rules apply -", "allow node1 to all\nallow node2 to node3");

        assertThat(reaches(second, third)).isTrue();
    }

    @Test
    void onlyTheWordOrAnUndoLiftsTheRules() {
        for (String slip : List.of("", "# the rules of the office\n", "tag staff = node1, node2\n")) {
            assertThat(refused(1, "rules apply --yes -", slip)).contains("would lift", "'default allow'");
        }

        type(1, "rules apply -", "default allow");

        assertThat(type(1, "rules")).contains("No access rules").doesNotContain("default");
        type(1, "rules undo");
        assertThat(reaches(third, second)).isTrue();
        assertThat(rules()).isEqualTo(RULES);
        type(1, "rules undo");
        assertThat(type(1, "rules")).contains("No access rules");
    }

    @Test
    void aMembersOwnAllowListClosesOnlyThatMember() {
        mesh.applyRules("");

        assertThat(type(third, "rules check -", "allow node1 to node3"))
                .contains("Everybody but node1 loses all access to node3.")
                .doesNotContain("do not bind", "to node2");
    }

    @Test
    void aPreviewOfManyLinesGrowsWithTheChange() {
        List<String> guests =
                IntStream.rangeClosed(1, 200).mapToObj(number -> "g" + number).toList();
        for (String name : guests) {
            int number = 20 + guests.indexOf(name);
            mesh.add(new Guest(name, Samples.key(number), number, mesh.id(1), null, List.of(), false));
        }
        mesh.applyRules("");
        String alike = guests.stream()
                .map(name -> "allow " + name + " to all port 80\n")
                .collect(Collectors.joining());
        String unlike = IntStream.rangeClosed(1, 200)
                .mapToObj(number -> "allow g%1$d to all port %1$d\nallow node1 to g%1$d port %1$d\n".formatted(number))
                .collect(Collectors.joining());

        assertThat(type(1, "rules check -", alike))
                .contains(
                        "every guest loses access to every member and guest on all ports but 80.",
                        "Everybody but every guest loses all access to every member and guest.")
                .hasLineCount(5);
        assertThat(type(1, "rules apply --dry-run --json -", alike)).hasSizeLessThan(4_000);
        assertThat(type(1, "rules check --json -", unlike)).hasSizeLessThan(20 * unlike.length() + 200_000);

        type(1, "rules apply -", unlike + "default deny");

        assertThat(type(1, "rules check -", unlike + "allow node2 to g7 port 22"))
                .contains("node2 gains access to g7 on port 22.", "in which nothing changes")
                .hasSizeLessThan(500);
    }
}
