package dev.weft.agent.access;

import static dev.weft.agent.access.Machines.SERVER;
import static dev.weft.agent.access.PacketCases.SSH;
import static dev.weft.agent.access.PacketCases.WEB;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.os.InMemory;
import dev.weft.agent.story.WorldStage;
import dev.weft.agent.world.Printed;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A leave, a revocation and a cut hold against what did not know of them, and take nothing else with them. */
@Tag("slow")
class LastingRemovalsTest {
    private static final String THIEFS_LINE = "allow bob to server port " + SSH;

    @AutoClose
    final Network network;

    LastingRemovalsTest(@TempDir(factory = InMemory.class) Path folder) {
        network = new Network(new Machines(new WorldStage(folder, 1)));
    }

    @BeforeEach
    void prepare() {
        PacketCases.prepare(network);
        network.add("dora", "anna", "--owner");
    }

    private void expect(boolean actual, boolean expected) {
        assertThat(actual).as(network::transcript).isEqualTo(expected);
    }

    private void expectConflict(String owner, String words) {
        assertThat(network.attempt(owner, "status").all())
                .as(network::transcript)
                .containsIgnoringWhitespaces(words);
    }

    @Test
    void whatAnOwnerHasDecidedOutlastsItsLeaveButItsInvitesDoNot() {
        network.add("eve", "dora", "--tag carl");
        network.run("dora", "revoke bob");
        network.run("dora", "rules apply --yes " + network.file("tag carl =", "allow tag:carl to server port " + WEB));
        String token = network.run("dora", "invite").out();

        network.run("dora", "leave --yes");

        expect(network.reaches("eve", SERVER, WEB), true);
        expect(network.reaches("eve", SERVER, SSH) || network.isAdmitted("bob", SERVER), false);
        expect(network.join("late", "late", token) && network.isAdmitted("late", SERVER), false);
        assertThat(network.get(SERVER, "/v1/members/dora").path("status").asString())
                .isEqualTo("left");
    }

    @Test
    void cutSaysThatItVoidsTheOtherBranchOfARestoredOwner() {
        network.backUp("dora");
        network.run("dora", "name add photos --to server");
        network.run("dora", "name add wiki --to server");
        assertThat(network.run("anna", "revoke dora --dry-run").all()).doesNotContain("forked");
        network.cutOff("dora");
        network.restore("dora");
        network.run("dora", "name add music --to server");
        network.heal();

        assertThat(network.run("anna", "revoke dora --dry-run").all())
                .as(network::transcript)
                .containsPattern("(music|photos).*-> none")
                .contains("dora has forked");
    }

    @Test
    void backupThatSignsBeforeAnyOwnerHasHeardOfTheLeaveOpensNothingForLong() {
        network.backUp("dora");
        network.cutOff("anna");
        network.run("dora", "leave --yes");
        network.partition(List.of(Set.of("anna"), Set.of("dora")));
        network.restore("dora");
        network.run("dora", "rules apply --yes " + network.file());
        network.cutOff("anna");
        network.heal();

        expect(network.reaches("bob", SERVER, SSH), false);
        expect(network.reaches("bob", SERVER, WEB), true);
        expectConflict("anna", "since that machine left");
    }

    @Test
    void ownersAreToldOfABackupThatSignsAndThePrintedCommandSilencesIt() {
        network.backUp("dora");
        network.run("dora", "leave --yes");
        network.cutOff("dora");
        network.restore("dora");
        network.run("dora", "rules apply --yes " + network.file());
        network.heal();
        expect(network.reaches("bob", SERVER, SSH), false);

        network.run("anna", advice("anna"));

        expectConflict("anna", "it is revoked");
        expect(network.reaches("bob", SERVER, SSH), false);
    }

    @Test
    void whileTheSignerOfABanIsAwayTheOthersAreToldWhomToPutOut() {
        network.cutOff("dora", "laptop");
        network.run("anna", "revoke bob --yes");
        expect(
                network.join(
                        "laptop",
                        "bob",
                        network.run("dora", "invite --replace bob --yes").out()),
                true);
        network.cutOff("anna");

        network.run("dora", advice("dora"));

        expect(network.isAdmitted("laptop", SERVER), false);
    }

    /** The revocation that a finding names. */
    private String advice(String owner) {
        Matcher command = Pattern.compile("weft (revoke [a-z0-9]{26}( --since [^Z]+Z)?)")
                .matcher(network.status(owner).toString());
        expect(command.find(), true);
        return command.group(1);
    }

    @Test
    void leaveOfABackupVoidsNothingThatTheMachineHadDecided() {
        network.backUp("dora");
        network.add("eve", "dora", "");
        network.run("dora", "revoke bob");
        network.cutOff("dora");
        network.restore("dora");
        network.attempt("dora", "leave --yes");
        network.heal();

        expect(network.isAdmitted("bob", SERVER), false);
        expect(network.isAdmitted("eve", SERVER), true);
    }

    @Test
    void revokingATagShowsAMachineThatHasLeft() {
        network.run("anna", "tag set dora carl");
        network.run("dora", "leave --yes");

        assertThat(network.run("anna", "revoke tag:carl --yes").all()).containsPattern("member +dora .*left -> out");
    }

    @Test
    void ownerThatKnowsOfARemovalCanGiveThePlaceAndTheTagAgain() {
        network.run("anna", "tag set bob carl");
        network.run("anna", "revoke tag:carl --yes");

        expect(
                network.join(
                        "laptop",
                        "bob",
                        network.run("dora", "invite --replace bob --yes").out()),
                true);
        network.add("eve", "dora", "--tag carl");
        network.connect("phone", "dora", "guest add phone --via server --tag carl");

        for (String device : List.of("laptop", "eve", "phone")) {
            expect(network.isLetIn(device, SERVER, "carl"), true);
        }
        assertThat(network.findings("anna")).doesNotContain("decisions-conflict");
    }

    @Test
    void removalOfAPersonPutsOutWhoJoinedMeanwhileAndNobodyElse() {
        network.add("eve", "dora", "--tag carl");
        network.run("anna", "tag set eve");
        network.run("anna", "tag set bob carl");
        network.cutOff("anna");
        network.run("anna", "revoke tag:carl --yes");
        network.add("laptop", "dora", "--tag carl");
        network.connect("phone", "dora", "guest add phone --via server --tag carl");
        expect(network.isAdmitted("phone", SERVER), true);

        network.heal();

        expect(network.isAdmitted("laptop", SERVER) || network.isAdmitted("phone", SERVER), false);
        expect(network.isAdmitted("eve", SERVER), true);
        expectConflict("dora", "without knowing that anna had revoked tag:carl: it is withdrawn");
        expectConflict("dora", "the guest phone");
    }

    @Test
    void movingTheCutOfAReplacedMachineLeavesItsTokenValid() {
        String theft = network.moment();
        network.start("bob", "bob");
        String token = network.run("dora", "invite --replace bob --yes").out();
        network.run("anna", "revoke " + network.id("bob") + " --since " + theft + " --yes");

        expect(network.join("laptop", "bob", token) && network.reaches("laptop", SERVER, WEB), true);
    }

    /** The thief opens a port, closes one, and gives a tag. */
    private String steal() {
        String theft = network.moment();
        network.run("dora", "rules apply --yes " + network.file("tag carl = bob", "allow anna to server", THIEFS_LINE));
        return theft;
    }

    @Test
    void recoveryUndoesAllThatTheThiefChangedInTheRules() {
        String theft = steal();
        network.run("anna", "rules apply --yes " + network.fileWith("anna", "deny server to bob"));
        network.run("anna", "tag set server machines --declare");

        Printed preview = network.run("anna", "recover dora --since " + theft + " --yes");

        assertThat(preview.all()).contains(THIEFS_LINE, "gave the tag carl to bob");
        assertThat(network.rules("anna"))
                .containsExactlyInAnyOrder(
                        "tag carl =",
                        "tag machines = server",
                        "allow anna to server",
                        "allow bob to server port " + WEB,
                        "default allow",
                        "deny server to bob");
    }

    @Test
    void cutKeepsWhatTheThiefClosedAndTheMarksSayWhoseSideIsWhich() {
        String theft = steal();
        network.run("anna", "tag set server machines --declare");

        network.run("anna", "revoke dora --since " + theft + " --yes");

        expect(network.reaches("bob", SERVER, SSH) || network.reaches("bob", SERVER, WEB), false);
        expect(network.isLetIn("bob", SERVER, "carl"), false);
        assertThat(network.get("anna", "/v1/rules/draft").path("text").asString())
                .contains("the version without the cancelled changes of dora");
    }

    @Test
    void marksNameTheThiefsOwnVersion() {
        network.run("anna", "revoke dora --since " + steal() + " --yes");

        assertThat(network.get("anna", "/v1/rules/draft").path("text").asString())
                .contains("the version with the cancelled changes of dora");
    }

    @Test
    void ownerThatBuiltOnTheThiefsRulesWhileCutOffTakesTheLineBackItself() {
        network.add("eve", "anna", "--owner");
        network.cutOff("anna");
        String theft = steal();
        network.run("eve", "tag set server machines --declare");
        network.run("anna", "recover dora --since " + theft + " --yes");

        network.heal();

        expect(network.reaches("bob", SERVER, SSH) || network.isLetIn("bob", SERVER, "carl"), false);
    }

    @Test
    void thiefsGuestGoesAlthoughAnotherOwnerHasChangedIt() {
        network.connect("tablet", "anna", "guest add tablet --via server");
        String theft = network.moment();
        network.connect("phone", "dora", "guest add phone --via server");
        network.run("anna", "guest set phone --expires 30d");
        network.run("anna", "guest set tablet --expires 30d");

        network.run("anna", "recover dora --since " + theft + " --yes");

        expect(network.isAdmitted("phone", SERVER), false);
        expect(network.isAdmitted("tablet", SERVER), true);
    }

    /** The demotion upholds only the thief's removal, and none of the statements that were replaced. */
    @Test
    void thiefsKeyForAGuestGoesAlthoughTheThiefWasDemotedFirst() {
        network.connect("tablet", "dora", "guest add tablet --via server");
        network.connect("phone", "anna", "guest add phone --via server");
        String theft = network.moment();
        network.connect("stranger", "dora", "guest renew phone --via server");
        network.run("dora", "guest set tablet --expires 90d");
        network.run("anna", "guest set phone --expires 30d");
        network.run("anna", "guest set tablet --expires 30d");
        expect(network.isAdmitted("stranger", SERVER), true);
        network.run("dora", "revoke phone --yes");
        network.run("anna", "role set dora member --yes");

        assertThat(network.run("anna", "recover dora --since " + theft + " --yes")
                        .all())
                .containsPattern("stays closed .*: the guest 'phone'");

        expect(network.isAdmitted("stranger", SERVER), false);
        expect(network.isAdmitted("tablet", SERVER), true);
    }

    @Test
    void recoveryNamesAGuestThatStaysOutAfterAThiefsOwnerRemovedIt() {
        network.connect("phone", "anna", "guest add phone --via server");
        String theft = network.moment();
        network.connect("stranger", "dora", "guest renew phone --via server");
        network.run("anna", "guest set phone --expires 30d");
        network.add("eve", "dora", "--owner");
        network.run("eve", "revoke phone --yes");

        assertThat(network.run("anna", "recover dora --since " + theft + " --yes")
                        .all())
                .containsPattern("stays closed .*: the guest 'phone'");
    }

    @Test
    void settingAGuestsTagsTakesItOutOfTheTagLines() {
        network.connect("phone", "anna", "guest add phone --via server");
        network.run("anna", "rules apply --yes " + network.fileWith("anna", "tag family = phone"));
        assertThat(network.run("anna", "guest").out()).contains("family");

        network.run("anna", "guest set phone --tag carl");

        assertThat(network.tags("phone", SERVER)).contains(Set.of("carl"));
    }

    @Test
    void gainsOfAnOpenInviteAndOfASuccessorAreShown() {
        network.run("anna", "invite --tag carl");
        network.run("anna", "invite --replace bob --yes");
        String more = network.fileWith("anna", "allow tag:carl to server", "tag family = " + network.id("bob"));

        assertThat(network.run("dora", "rules apply --yes " + more).out())
                .contains("open invite of anna for tag:carl gains access", "the successor of bob gains tag:family");
    }

    @Test
    void previewShowsWhatATrialHides() {
        network.run("anna", "rules apply --yes --trial 1m " + network.fileWith("anna", "deny all to all"));

        assertThat(network.run("anna", "guest add phone --via server --dry-run").all())
                .containsPattern("phone to .*bob.*, once the trial is over: no port -> all ports");
    }

    @Test
    void previewSaysThatALossEndsWithTheTrial() {
        network.run("anna", "guest add phone --via server --tag carl");
        String byTag = "allow tag:carl to server";
        network.run("anna", "rules apply --yes " + network.file("tag carl =", byTag, "allow phone to server"));
        network.run("anna", "rules apply --yes --trial 1m " + network.file("tag carl =", byTag));

        assertThat(network.run("anna", "guest set phone --no-tags --dry-run").all())
                .contains("phone to server, while the trial runs: all ports -> no port");
    }
}
