package dev.weft.lab;

import static dev.weft.lab.Office.OWNER;
import static dev.weft.lab.Office.SERVER;
import static dev.weft.lab.Office.SPARE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weft.controlplane.EarlierVersion;
import dev.weft.lab.process.Launcher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two owners edit the rules, from scripts and at terminals. The server, node3, enforces them with version 0.4. */
@Tag("lab")
@Timeout(400)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MixedVersionsTeamRulesLabTest {
    private static final int SECOND = Office.ROUTER;
    private static final String RULES = """
        tag staff = node1, node2
        tag quarantine =
        allow tag:staff to node3
        deny tag:quarantine to all
        """;
    private static final String UNRELATED = "deny node3 to node1 port 9";
    private static final String SAVE = "weft rules >/run/saved && echo " + UNRELATED + " >>/run/saved";

    private Office office;
    private String server;
    private Path folder;

    @BeforeAll
    void start(@TempDir Path scratch) throws IOException {
        folder = scratch;
        office = new Office("team", scratch, new Launcher(EarlierVersion.weft("0.4")));
        office.post(OWNER, "/v1/roles", Map.of("node", "node2", "role", "owner"));
        server = office.address(SERVER);
    }

    @AfterAll
    void stop() {
        office.close();
    }

    @BeforeEach
    void reset() {
        heal();
        sign(RULES);
        office.awaitReach(SECOND, server);
    }

    private void sign(String text) {
        office.post(OWNER, "/v1/rules?override=true", Map.of("text", text));
        office.settle();
    }

    private void heal() {
        office.network.heal();
        office.network.await(OWNER, "all are alive", () -> office.network.mesh.allAlive(Office.MEMBERS));
        office.settle();
    }

    private String rules() {
        office.settle();
        return office.get(OWNER, "/v1/rules/draft").path("text").asText();
    }

    private String file(String name, String... lines) throws IOException {
        return Files.write(folder.resolve(name), List.of(lines)).toString();
    }

    /** Runs a command line on a terminal, on which these answers are typed. */
    private String atTerminal(int node, String answers, String line) throws IOException {
        return office.attempt(
                        node, "printf '%s\\n' " + answers + " | script -qec 'sh " + file("typed", line) + "' /dev/null")
                .output();
    }

    @Test
    void anotherOwnersEditDoesNotKeepATrial() {
        office.type(OWNER, "weft rules apply --trial 5m " + office.network.file(RULES + "deny node2 to node3"));
        office.awaitClosed(SECOND, server);

        assertThat(office.refused(SECOND, SAVE + " && weft rules apply /run/saved"))
                .contains("would make them permanent");
        office.type(SECOND, "weft rules apply --merge /run/saved");

        assertThat(rules()).contains(UNRELATED).doesNotContain("deny node2", "#");
        office.awaitReach(SECOND, server);
    }

    @Test
    void anEmptyPipeAsksAPersonAndWarnsAScriptAndCanBeUndone() throws IOException {
        sign("deny node2 to node3");
        String slip = "cat ofice.rules | weft rules apply -";

        assertThat(atTerminal(OWNER, "n", slip))
                .containsSubsequence("node2 gains access", "lifts all", "[y/N]", "nothing was signed");
        assertThat(office.reaches(SECOND, server)).isFalse();
        assertThat(office.type(OWNER, slip)).contains("Warning: this text has no rules");
        office.awaitReach(SECOND, server);
        assertThat(office.type(SECOND, "weft rules log && weft rules diff && weft rules undo"))
                .contains("removed \"deny node2 to node3\"", "-deny node2 to node3");
        office.awaitClosed(SECOND, server);
    }

    @Test
    void anOldExportDoesNotLiftAQuarantineUnnoticed() throws IOException {
        String version = office.get(OWNER, "/v1/rules").path("version").asText();
        office.type(OWNER, SAVE);
        office.type(SECOND, "weft tag set node2 staff quarantine");
        office.settle();

        assertThat(office.refused(OWNER, "weft rules apply /run/saved --if-version " + version))
                .contains("not " + version);
        assertThat(office.refused(OWNER, "weft rules apply /run/saved --if-nobody-gains"))
                .contains("node2 gains access");
        assertThat(atTerminal(OWNER, "y", "weft rules apply /run/saved")).containsSubsequence("Merge", "Signed");
        assertThat(rules()).contains(UNRELATED, "tag quarantine = node2");
        assertThat(office.reaches(SECOND, server)).isFalse();
        assertThat(office.attempt(OWNER, "weft explain node2 --to node3:7001 --exit-code")
                        .exitCode())
                .isEqualTo(3);

        assertThat(office.type(OWNER, "weft rules apply /run/saved"))
                .containsSubsequence("drops 'tag quarantine = node2'", "node2 gains access", "Signed");
        office.awaitReach(SECOND, server);
    }

    @Test
    void tagsThatWereTakenInAPartitionStayTakenAndABrokenExpectationIsAFinding() {
        office.network.isolate(SECOND);
        office.type(OWNER, "weft tag set node2");
        office.post(OWNER, "/v1/rules", Map.of("text", RULES.replace(", node2", "") + "expect node1 reaches node3"));
        office.type(SECOND, "weft tag set node1");
        heal();
        assertThat(office.get(SECOND, "/v1/status").toString())
                .contains("expectation-broken", "node1 does not reach node3");

        office.type(SECOND, "weft rules | tee /dev/stderr | weft rules apply -");

        assertThat(rules()).startsWith("tag staff =\n").doesNotContain("#");
        assertThat(office.list(OWNER, "rules")).hasSize(1);
        assertThat(office.reaches(OWNER, server)).isFalse();
        assertThat(office.reaches(SECOND, server)).isFalse();
    }

    @Test
    void theEditorComesBackForAClashWithWhatWasSignedMeanwhile() throws IOException {
        String meanwhile = file("meanwhile", RULES.replace("to node3", "to node3 port 1") + UNRELATED);
        String editor = file(
                "editor",
                "if grep '^<<<<<<<' $1; then sed -i '/^<<<<<<</d; /^=======/,/^>>>>>>>/d' $1",
                "else sed -i 's/to node3/& port 7001/' $1; weft rules apply --yes " + meanwhile + "; fi");

        assertThat(atTerminal(SECOND, "y y", "VISUAL='sh " + editor + "' weft rules edit"))
                .containsSubsequence("Edit again?", "gain access to node3 on port 7001", "Sign these rules?", "Signed");

        assertThat(rules()).contains("to node3 port 7001", UNRELATED).doesNotContain("port 1", "#");
        office.awaitReach(SECOND, server);
    }

    @Test
    void aDraftThatWasNotSignedRemembersItsVersion() {
        String advice = office.refused(OWNER, "VISUAL='sed -i s/node3/nod3/' weft rules edit")
                .strip();
        assertThat(advice).contains("line 3", "did you mean 'node3'");
        sign(RULES + UNRELATED);

        office.type(OWNER, "VISUAL='sed -i s/nod3/all/' " + advice.substring(advice.lastIndexOf("weft rules edit")));

        assertThat(rules()).contains("allow tag:staff to all", UNRELATED);
    }

    @Test
    void remarksAreNotSignedAndTheJsonAgreesWithItself() throws IOException {
        String signed = office.get(OWNER, "/v1/rules").path("rules").toString();
        office.type(SECOND, "weft rules | weft rules apply - && weft rules | weft rules apply -");
        assertThat(office.get(SECOND, "/v1/rules").path("rules").toString()).isEqualTo(signed);

        JsonNode answer =
                new ObjectMapper().readTree(office.type(SECOND, SAVE + " && weft rules apply --json /run/saved"));

        assertThat(answer.at("/rules/0/text").asText()).doesNotContain("#");
        assertThat(answer.at("/enforcement/inForce").asInt()
                        + answer.path("unconfirmed").size())
                .isEqualTo(answer.at("/enforcement/machines").asInt());
        assertThat(answer.at("/changes/0/text").asText()).isEqualTo("node3 loses access to node1 on port 9.");
    }

    @Test
    void expectationsGuardEveryKindOfChange() {
        String expecting =
                RULES + "tag visitors =\nexpect tag:visitors never reaches node3\nexpect node3 never reaches "
                        + Office.NAS + "\n";
        sign(expecting);
        String phone = "weft guest add phone --via node1 --endpoint 198.18.0.1 --tag staff";

        for (String line : List.of(
                "weft tag set node2 staff visitors",
                "weft invite --tag staff --tag visitors",
                phone + " --tag visitors",
                "weft rules apply " + office.network.file(expecting + "allow all to node3"))) {
            assertThat(office.refused(OWNER, line))
                    .contains("line 6, 'expect tag:visitors never reaches node3'", "--override");
        }
        assertThat(office.refused(SECOND, "weft route add " + Office.LAN)).contains("line 7");
        assertThat(office.type(SECOND, "weft route add --dry-run " + Office.LAN))
                .contains("node1, node3 to " + Office.LAN + ": no port -> all ports", "holds -> broken");
        assertThat(office.type(OWNER, phone + " --dry-run"))
                .contains("phone to node1, node2, node3: no port -> all ports");
        office.type(OWNER, "weft tag set node2 staff visitors --override");

        assertThat(office.get(OWNER, "/v1/status").toString()).contains("expectation-broken");
        assertThat(office.reaches(SECOND, server))
                .as("version 0.4 reads the other lines")
                .isTrue();
    }

    @Test
    void aMachineLosesTheTagOfItsInviteAndIsReinstalledAndRenamed() {
        String owner = office.address(OWNER);
        sign(RULES + "allow tag:staff to node1");
        office.joinSpare(office.type(OWNER, "weft invite --tag staff"), "laptop");
        office.awaitReach(SPARE, owner);
        assertThat(office.type(OWNER, "weft tag set laptop")).contains("upgrade Weft on node3", "waiting for: node3");
        office.awaitClosed(SPARE, owner);

        sign("allow laptop to node3");
        office.type(OWNER, "weft revoke laptop");
        office.joinSpare(office.type(OWNER, "weft invite"), "laptop");
        assertThat(office.get(OWNER, "/v1/status").toString()).contains("'weft rules adopt laptop'");
        assertThat(office.reaches(SPARE, server)).isFalse();
        office.type(OWNER, "weft rules adopt laptop");
        assertThat(office.get(OWNER, "/v1/status").toString()).doesNotContain("rules-ineffective");
        office.awaitReach(SPARE, server);

        office.network.configure(SPARE, "name = \"attic\"");

        office.settle();
        assertThat(office.applyRules(OWNER, "allow laptop to node3")).contains("laptop is now called attic");
        office.type(OWNER, "weft revoke attic");
        office.network.powerOff(SPARE);
    }

    @Test
    void version04IgnoresTheDomainAliasesAndDnsServersAndIsNamed() {
        for (String line :
                List.of("domain set home.internal", "name add photos --to node3", "dns add office.internal node2")) {
            assertThat(office.type(OWNER, "weft " + line)).containsPattern("too old.*: node3\\.");
        }
        office.settle();

        assertThat(office.type(SECOND, "weft ping photos.home.internal && weft explain node2 --to photos --exit-code"))
                .contains(server);
        assertThat(office.get(SERVER, "/v1/ledger?kind=stated").toString())
                .contains("cannot read (domain)", "cannot read (name)", "cannot read (dns)");
        assertThat(office.list(SERVER, "names")).isEmpty();
        assertThat(office.type(SERVER, "cat /etc/hosts"))
                .contains("node1.weft")
                .doesNotContain("photos", "home.internal");
        sign("deny node2 to node3");
        office.awaitClosed(SECOND, server);
    }

    @Test
    void theCommandsInTheManualOfVersion04StillSucceedInAScript() {
        String file = office.network.file(RULES + "tag servers =\ntag backup =\n" + UNRELATED);

        for (String line : List.of(
                "rules check FILE",
                "rules apply --trial 5m FILE",
                "rules keep",
                "explain node3 --to node1:9",
                "rules --author node1",
                "tag set node2 servers backup",
                "tag",
                "tag set node2",
                "rules apply --trial 5m FILE",
                "rules apply FILE",
                "rules apply /dev/null")) {
            office.type(OWNER, "weft " + line.replace("FILE", file));
        }

        assertThat(rules()).isEmpty();
    }
}
