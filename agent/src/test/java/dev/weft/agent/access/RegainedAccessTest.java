package dev.weft.agent.access;

import static dev.weft.agent.access.Machines.ROUTER;
import static dev.weft.agent.access.Machines.SERVER;
import static dev.weft.agent.access.PacketCases.SSH;
import static dev.weft.agent.access.PacketCases.WEB;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.os.InMemory;
import dev.weft.agent.story.WorldStage;
import dev.weft.agent.world.Printed;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Ways in which somebody could get an access back without an owner being shown that. A refusal, no gain, and a gain
 * that was shown all pass.
 */
@Tag("slow")
class RegainedAccessTest {
    private static final Duration PAST_TRIAL = Duration.ofSeconds(70);

    /** Longer than an agent takes to sign what is due. */
    private static final Duration UPKEEP = Duration.ofMillis(1_500);

    @AutoClose
    final Network network;

    RegainedAccessTest(@TempDir(factory = InMemory.class) Path folder) {
        network = new Network(new Machines(new WorldStage(folder, 1)));
    }

    @BeforeEach
    void prepare() {
        PacketCases.prepare(network);
    }

    private void never(boolean happened, String fault) {
        assertThat(happened).as(() -> fault + "\n" + network.transcript()).isFalse();
    }

    private void require(boolean holds) {
        assertThat(holds).as(network::transcript).isTrue();
    }

    private static boolean showsGain(Printed printed, String who, String tag) {
        return printed.all().lines().anyMatch(line -> line.matches(".*" + who + ".* gains? .*" + tag + ".*"));
    }

    @Test
    void routeDoesNotReopenAClosedMember() {
        network.add(ROUTER, "anna", "");
        network.run("anna", "tag set bob contractor --declare");
        String rules = network.file(
                "tag contractor = bob", "deny tag:contractor to server", "expect tag:contractor never reaches server");
        network.run("anna", "rules apply --yes " + rules);

        network.attempt(ROUTER, "route add " + Machines.LAN);
        boolean isRouted =
                network.attempt("anna", "route approve router " + Machines.LAN).succeeded();

        never(network.reachesInLan("bob", SERVER, SSH), "the contractor reaches the server at its LAN address");
        require(!isRouted || network.reachesInLan("anna", SERVER, SSH));
    }

    @Test
    void newTagNamesWhatAnotherLineHasOpenedAlready() {
        String lines = "default allow\nallow bob to server port 7001\nallow tag:family to server port 7001,7002\n";
        String note = "tag:family also gives bob access to server on port 7001, which is open already";
        assertThat(network.run("anna", "rules apply --yes " + network.file(lines, "tag family ="))
                        .all())
                .doesNotContain("also gives");

        assertThat(network.run("anna", "tag set bob family --dry-run").all()).contains(note);
        assertThat(network.run("anna", "rules apply --yes " + network.file(lines, "tag family = bob"))
                        .all())
                .contains("bob gains access to server on port 7002.", note);
    }

    @Test
    void failedRenewalLiftsNoRestriction() {
        PacketCases.guestIsRenewedAtAGatewayThatIsOff(network);
    }

    @Test
    void deviceDoesNotOutlastItsRemoval() {
        PacketCases.laptopDecidesInItsSessionAndIsRevoked(network);
    }

    @Test
    void lostPhoneDoesNotOutlastItsRenewal() {
        network.connect("phone", "anna", "guest add phone --via server");
        Printed invite = network.attemptFrom("phone", "anna", "invite --owner");

        Printed renewal = network.connect("new-phone", "anna", "guest renew phone");

        require(network.join("finder", "finder", invite.out()));
        never(network.isAdmitted("finder", SERVER), "the invite of the lost phone has let a machine in");
        assertThat(renewal.err()).contains("decided from phone");
    }

    @Test
    void phoneCannotLockItselfOutByItsOwnRenewal() {
        network.connect("phone", "anna", "guest add phone --via server");

        Printed renewal = network.connect(
                "new-phone", "anna", "guest renew phone", line -> network.attemptFrom("phone", "anna", line));

        assertThat(renewal.err()).contains("renew it from another device");
        assertThat(network.machines().lookUp("phone", SERVER, "anna.weft")).contains(network.address("anna"));
    }

    @Test
    void ownerThatHasLeftNoLongerRules() {
        PacketCases.ownerThatHasLeftSignsFromItsBackup(network);
    }

    @Test
    void recoveryTakesBackTheThiefsLine() {
        PacketCases.thiefAddsALineThatAnotherOwnerSignsAgain(network, "recover");
    }

    @Test
    void revocationWithACutTakesBackTheThiefsLine() {
        PacketCases.thiefAddsALineThatAnotherOwnerSignsAgain(network, "revoke");
    }

    @ParameterizedTest
    @ValueSource(strings = {"recover", "revoke"})
    void honestLineOutlastsTheTheftOfTheOwnerThatSignedTheFormerRules(String remedy) {
        network.add("dora", "anna", "--owner");
        // Only the senior can revoke the other without the phrase.
        network.run("dora", "recover --yes");
        String theft = network.moment();
        network.run("anna", "rules apply --yes " + network.fileWith("anna", "allow bob to server"));
        network.run("dora", "rules apply --yes " + network.fileWith("dora", "allow dora to server"));

        network.run("dora", remedy + " anna --since " + theft + " --yes");

        require(network.reaches("dora", SERVER, SSH) && network.reaches("bob", SERVER, WEB));
        never(network.reaches("bob", SERVER, SSH), "the thief's line has stayed");
    }

    @ParameterizedTest
    @CsvSource({"recover, false", "recover, true", "revoke, false", "revoke, true"})
    void rulesFromBeforeTheTheftHoldAlthoughTheirSignerWasDemotedFirst(String remedy, boolean isEditedSince) {
        network.add("dora", "anna", "--owner");
        network.run("dora", "rules apply --yes " + network.fileWith("dora", "deny bob to anna"));
        String theft = network.moment();
        network.run("dora", "rules apply --yes " + network.fileWith("dora", "allow bob to server"));
        network.run("anna", "role set dora member --yes");
        if (isEditedSince) {
            network.run("anna", "tag set server carl");
        }

        network.run("anna", remedy + " dora --since " + theft + " --yes");

        require(network.reaches("bob", SERVER, WEB));
        never(network.reaches("bob", SERVER, SSH), "the thief's line has stayed");
        never(network.reaches("bob", "anna", SSH), "a line from before the theft is lost");
    }

    @Test
    void rulesFromBeforeTheTheftHoldAlthoughTheThiefPutTheHeirOutAndLeft() {
        network.add("dora", "anna", "--owner");
        network.add("erik", "anna", "--owner");
        network.run("dora", "rules apply --yes " + network.fileWith("dora", "deny bob to anna"));
        String theft = network.moment();
        network.run("dora", "rules apply --yes " + network.fileWith("dora", "allow bob to server"));
        network.run("dora", "revoke erik --yes");
        network.run("dora", "leave --yes");

        network.run("erik", "recover dora --since " + theft + " --yes");
        network.pass(UPKEEP);

        require(network.reaches("bob", SERVER, WEB));
        never(network.reaches("bob", SERVER, SSH), "the thief's line has stayed");
        never(network.reaches("bob", "anna", SSH), "a line from before the theft is lost");
        network.run("anna", "tag set server carl");
        network.run("anna", "rules apply --yes " + network.file("allow bob to anna"));
        network.pass(UPKEEP);
        require(network.reaches("bob", "anna", SSH));
    }

    @Test
    void undoDoesNotMakeAThiefsLineAnOwners() {
        network.add("dora", "anna", "--owner");
        String theft = network.moment();
        List<String> before = network.rules("anna");
        network.run("dora", "rules apply --yes " + network.fileWith("dora", "allow bob to server"));
        network.run("anna", "rules apply --yes " + network.file(before.toArray(String[]::new)));
        network.run("anna", "rules undo --yes");

        network.run("anna", "recover dora --since " + theft + " --yes");

        require(network.reaches("bob", SERVER, WEB));
        never(network.reaches("bob", SERVER, SSH), "the thief's line has stayed");
    }

    @Test
    void memberThatAThiefHasReplacedGetsItsPlaceInTheRulesBack() {
        network.add("dora", "anna", "--owner");
        String theft = network.moment();
        network.add("usurper", "dora", "--replace bob --yes");
        network.run("anna", "tag set server carl");

        Printed recovery = network.run("anna", "recover dora --since " + theft + " --yes");

        require(network.comesToReach("bob", SERVER, WEB) && network.isLetIn(SERVER, "anna", "carl"));
        assertThat(recovery.err()).contains("carry on what dora changed");
    }

    @Test
    void ownerThatARecoveryBringsBackDoesNotRepeatItsOutdatedRules() {
        network.add("dora", "anna", "--owner");
        network.add("eve", "anna", "--owner");
        String theft = network.moment();
        network.run("anna", "rules apply --yes " + network.fileWith("anna", "allow bob to server"));
        network.run("eve", "tag set server carl");
        network.run("anna", "revoke eve --yes");
        network.run("dora", "rules apply --yes " + network.fileWith("dora", "allow dora to server"));

        network.run("dora", "recover anna --since " + theft + " --yes");
        network.pass(Duration.ofSeconds(5));

        require(network.comesToReach("eve", "bob", SSH) && network.reaches("dora", SERVER, SSH));
        assertThat(network.get(SERVER, "/v1/rules").path("rules")).hasSize(1);
    }

    private void takeFamilyFromBob() {
        network.add("dora", "anna", "--owner");
        network.run("anna", "tag set bob family --declare");
        require(network.isLetIn("bob", SERVER, "family"));
        network.run("anna", "tag set bob");
        require(!network.isLetIn("bob", SERVER, "family"));
    }

    @Test
    void undoShowsTheTagThatItGivesBack() {
        takeFamilyFromBob();

        Printed undo = network.attempt("dora", "rules undo --yes");

        never(network.isLetIn("bob", SERVER, "family") && !showsGain(undo, "bob", "family"), "the undo is silent");
    }

    @Test
    void ifNobodyGainsGivesNoTagBack() {
        takeFamilyFromBob();

        network.attempt("dora", "rules undo --yes --if-nobody-gains");

        never(network.isLetIn("bob", SERVER, "family"), "--if-nobody-gains has given a tag back");
    }

    @Test
    void idOfAReplacedMemberIsPreviewedAsItsSuccessor() {
        String former = network.id("bob");
        network.run("anna", "tag set bob family --declare");
        require(network.join(
                "laptop",
                "bob",
                network.run("anna", "invite --replace bob --yes").out()));
        network.run("anna", "tag set bob");
        require(!network.isLetIn("laptop", SERVER, "family"));
        String file = network.fileWith("anna", "tag family = " + former);

        network.attempt("anna", "rules apply --yes --if-nobody-gains " + file);
        never(network.isLetIn("laptop", SERVER, "family"), "--if-nobody-gains has given the successor a tag");

        Printed applied = network.run("anna", "rules apply --yes " + file);
        require(network.isLetIn("laptop", SERVER, "family") && showsGain(applied, "bob", "family"));
    }

    private void replaceBobDuring(String revocation) {
        network.add("dora", "anna", "--owner");
        network.run("anna", "tag set bob bob --declare");
        network.cutOff("dora");
        network.run("anna", revocation);
        String token = network.run("dora", "invite --replace bob --yes").out();
        network.heal();

        boolean isIn = network.join("laptop", "bob", token) && network.isAdmitted("laptop", SERVER);

        never(isIn, "bob is back, by a token whose signer did not know of his removal");
    }

    @Test
    void revocationOfAPersonBeatsAReplacementThatDidNotKnowOfIt() {
        replaceBobDuring("revoke tag:bob --yes");
    }

    @Test
    void revocationOfAMachineBeatsAReplacementThatDidNotKnowOfIt() {
        replaceBobDuring("revoke bob --yes");
    }

    @Test
    void replacementWithoutARivalDecisionTakesThePlace() {
        network.run("anna", "tag set bob bob --declare");

        require(network.join(
                "laptop",
                "bob",
                network.run("anna", "invite --replace bob --yes").out()));

        require(network.isLetIn("laptop", SERVER, "bob") && network.reaches("laptop", SERVER, WEB));
        never(network.reaches("bob", SERVER, WEB), "the replaced machine is still in");
    }

    private void tryAFileWithoutBobAsCarl() {
        network.run("anna", "tag set bob carl");
        network.run("anna", "rules apply --yes --trial 1m " + network.file("tag carl =", "allow anna to server"));
    }

    @Test
    void tagThatIsTakenDuringATrialStaysAway() {
        tryAFileWithoutBobAsCarl();

        Printed taken = network.attempt("anna", "tag set bob");
        network.pass(PAST_TRIAL);

        never(taken.succeeded() && network.isLetIn("bob", SERVER, "carl"), "the tag is back after the trial");
    }

    @Test
    void personWhoIsRevokedDuringATrialKeepsNoMachine() {
        network.add("phone", "anna", "--tag carl");
        tryAFileWithoutBobAsCarl();

        Printed revoked = network.attempt("anna", "revoke tag:carl --yes");
        network.pass(PAST_TRIAL);

        never(revoked.succeeded() && network.isLetIn("bob", SERVER, "carl"), "a machine of carl is back");
    }

    @Test
    void fileFromGitGivesANamesakeNoneOfTheFormerRights() {
        String[] lines = {"tag admins = anna, bob", "tag ci =", "allow tag:admins to server"};
        network.run("anna", "rules apply --yes --json " + network.file(lines));
        network.run("anna", "revoke bob");
        require(network.join(
                "runner", "bob", network.run("anna", "invite --tag ci").out()));
        require(network.isLetIn("runner", SERVER, "ci"));

        String version = network.get("anna", "/v1/rules").path("version").asString();
        network.attempt("anna", "rules apply --yes --json --if-version " + version + " " + network.file(lines));

        never(network.isLetIn("runner", SERVER, "admins"), "the namesake is in tag:admins");
        never(network.reaches("runner", SERVER, SSH), "the namesake reaches the server");
    }

    @Test
    void aliasThatTwoOwnersMoveIsNotFreeForAnyMember() {
        network.add("dora", "anna", "--owner");
        network.run("anna", "name add photos --to server");
        network.cutOff("dora");
        network.run("anna", "name add photos --to anna");
        network.run("dora", "name add photos --to dora");
        network.heal();

        network.start("bob", "photos");

        Optional<String> answer = network.machines().lookUp(SERVER, SERVER, "photos.weft");
        never(answer.equals(Optional.of(network.address("bob"))), "a member has taken the name");
    }

    @Test
    void domainWhoseServersTwoOwnersChangeStaysPrivate() {
        network.add("dora", "anna", "--owner");
        require(network.connect("phone", "anna", "guest add phone --via server").succeeded());
        network.run("anna", "dns add office.internal bob");
        require(lookUpWiki().equals(Optional.of(network.address("bob"))));
        network.cutOff("dora");
        network.run("anna", "dns add office.internal anna");
        network.run("dora", "dns add office.internal dora");

        network.heal();

        never(lookUpWiki().equals(Optional.of(Machines.PUBLIC_RESOLVER)), "a guest's query goes to the public");
    }

    private Optional<String> lookUpWiki() {
        return network.machines().lookUp("phone", SERVER, "wiki.office.internal");
    }
}
