package dev.weft.agent.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.os.InMemory;
import dev.weft.agent.story.WorldStage;
import dev.weft.controlplane.LongForm;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Steps of a {@link Walk} that can give or take an access unshown, and that a seed rarely takes. */
@Tag("slow")
class ShortWalksTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            a thief frees a name and a domain | steal dora; dora: dns remove office.internal; \
            dora: name remove photos; anna: revoke @dora --since THEFT --yes; rename bob photos
            a line repeats the tag that a guest loses | cut dora; anna: tag set @phone --yes; \
            dora: rules apply --yes +tag family = bob, phone; heal
            a line repeats the port that a guest loses | cut dora; anna: guest set @phone --no-tags; \
            dora: rules apply --yes +allow phone to server port 7002; heal
            an owner signs the line of a demoted one again | cut carl,dora; anna: role set @carl member --yes; \
            carl: rules apply --yes +allow bob to server port 7001; dora: tag set @router staff --yes; heal
            a recovery brings back a deny for a tag that was given since | steal dora; \
            dora: rules apply --yes -deny tag:contractor to server; \
            anna: tag set @bob family contractor --yes --override; anna: recover @dora --since THEFT --yes
            a tag takes the router with it | anna: tag set @router family --yes; anna: revoke tag:family --yes
            an old file names a namesake | anna: revoke @bob --yes; anna: invite > m1; join m1 as bob; \
            anna: rules apply --yes +tag family =; anna: job
            """)
    void nobodyGainsAccessUnlessAnOwnerWasShownIt(
            String story, String steps, @TempDir(factory = InMemory.class) Path folder) {
        walk(story, steps, folder);
    }

    @LongForm
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            a renewal fails | anna: rules apply --yes +tag contractor = phone; stop eve; \
            anna: guest renew @phone --via @eve --tag staff > m1
            a renewal is killed while it waits | anna: rules apply --yes +tag contractor = phone; stop eve; \
            anna: kill guest renew @phone --via @eve --tag staff > m1; anna: guest renew @phone --via server > m2
            a cut keeps what an owner wrote on top of a thief | steal dora; \
            dora: rules apply --yes +allow bob to server port 7001; dora: rules apply --yes +deny tom to router; \
            anna: rules apply --yes +allow tom to server port 7001; anna: tag set @router staff --yes; \
            anna: revoke @dora --since THEFT --yes
            a recovery keeps what an owner wrote on top of a thief | steal dora; \
            dora: rules apply --yes +deny bob to server; anna: rules apply --yes +allow tom to server port 7001; \
            dora: rules apply --yes +allow bob to router port 7001; carl: recover @dora --since THEFT --yes
            a recovery keeps a line that a thief had forestalled | steal dora; \
            dora: rules apply --yes +allow tag:family to server port 7001; \
            anna: rules apply --yes +allow bob to server port 7001; carl: recover @dora --since THEFT --yes
            a cut keeps a tag that a thief had forestalled | anna: tag set @tom family --yes; steal dora; \
            dora: rules apply --yes +tag staff = tom; anna: tag set @tom staff --yes; \
            anna: revoke @dora --since THEFT --yes
            a take-back keeps what an owner wrote on top of a phone | steal phone; anna: from phone invite --owner > m1; \
            anna: from phone rules apply --yes +allow bob to server port 7001; \
            carl: rules apply --yes +allow tom to server port 7001; carl: revoke @phone --yes; join m1 as m1; \
            anna: take-back @phone --yes
            """)
    void remediesTakeOnlyWhatTheyAreMeantTo(
            String story, String steps, @TempDir(factory = InMemory.class) Path folder) {
        walk(story, steps, folder);
    }

    @Test
    void aNamesakeThatWasNamedOnTopOfAThiefsRulesStaysRestricted(@TempDir(factory = InMemory.class) Path folder) {
        walk(
                "a thief hides what naming a namesake opens",
                "anna: rules apply --yes +tag contractor = phone; anna: guest remove @phone --yes; "
                        + "anna: guest add phone --via server --tag family > m1; "
                        + "steal dora; dora: rules apply --yes -deny tag:contractor to server; "
                        + "anna: rules apply --yes +allow phone to server port 7001; "
                        + "anna: recover @dora --since THEFT --yes",
                folder);
    }

    /** An owner types a guest's other tags again in order to add one, and is not shown what those open. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            a recovery, and a tag that was added | steal dora; dora: tag set @phone staff --yes; \
            anna: tag set @phone staff family --yes; anna: recover @dora --since THEFT --yes
            a cut, and a tag that was taken away | anna: tag set @phone family contractor --yes; steal dora; \
            dora: tag set @phone family --yes; anna: tag set @phone family staff --yes; \
            anna: revoke @dora --since THEFT --yes
            a take-back | steal dora; carl: from dora tag set @phone staff --yes; \
            anna: tag set @phone staff family --yes; carl: revoke @dora --yes; carl: take-back @dora --yes
            """)
    void aGuestKeepsNoTagsOfAThiefThatAnOwnerHasOnlyRepeated(
            String story, String steps, @TempDir(factory = InMemory.class) Path folder) {
        walk(story, steps, folder);
    }

    @Test
    void aTakeBackReturnsToRulesOnABranchThatACutHasDropped(@TempDir(factory = InMemory.class) Path folder) {
        walk(
                "a restored owner is demoted and revoked",
                "backup dora; dora: rules apply --yes +deny tag:family to server; anna: role set @dora member --yes; "
                        + "cut dora; restore dora; dora: rules apply --yes +allow bob to server port 7001; "
                        + "dora: rules apply --yes +allow bob to router port 7001; heal; "
                        + "steal phone; anna: from phone rules apply --yes -deny tag:family to server; "
                        + "anna: revoke @dora --yes; anna: take-back @phone --yes",
                folder);
    }

    @Test
    void aTakeBackDoesNotUndoWhatTheDeviceSignedOnThatBranch(@TempDir(factory = InMemory.class) Path folder) {
        walk(
                "a restored owner is demoted, stolen and revoked",
                "backup dora; dora: rules apply --yes +deny tag:family to server; anna: role set @dora member --yes; "
                        + "cut dora; restore dora; dora: rules apply --yes +allow bob to server port 7001; "
                        + "dora: rules apply --yes +allow bob to router port 7001; heal; "
                        + "steal dora; carl: from dora tag set @eve family --yes; carl: tag set @router staff --yes; "
                        + "carl: from dora rules apply --yes -deny tag:family to server; "
                        + "anna: revoke @dora --yes; carl: take-back @dora --yes",
                folder);
    }

    private static void walk(String story, String steps, Path folder) {
        try (Network network = new Network(new Machines(new WorldStage(folder, 1)))) {
            Walk walk = new Walk(network, Walk.Size.OFFICE);

            List.of(steps.split("; ", -1)).forEach(walk::take);

            assertThat(walk.decisions).as(network::transcript).isNotEmpty();
            assertThat(walk.faults())
                    .as(() -> story + "\n" + walk.story() + "\n" + network.transcript())
                    .isEmpty();
        }
    }

    /** The restore forks the feed ahead of its versions, so their numbers no longer tell which is the later one. */
    @Test
    void takeBackRevivesNoRulesOfAFormerOwnerThatWasRestored(@TempDir(factory = InMemory.class) Path folder) {
        walk("two versions are outdated, and one was signed without the right", """
                dora: rules apply --yes +allow bob to server port 7001; dora: tag set @router staff --yes; \
                dora: rules apply --yes +allow eve to router port 7001; anna: role set @dora member --yes; \
                cut dora; restore dora; dora: rules apply --yes +deny bob to router; heal; \
                anna: rules apply --yes +allow tom to server port 7001; \
                steal phone; anna: from phone rules apply --yes +allow bob to router port 7001; \
                anna: take-back @phone --yes""", folder);
    }

    @Test
    void restoredOwnersRulesHoldAlthoughItsEarlierRunHadSeenMoreVersions(
            @TempDir(factory = InMemory.class) Path folder) {
        walk("the restored run's text has the higher number and the lower version", """
                carl: rules apply --yes +allow tom to server port 7001; carl: tag set @router staff --yes; \
                dora: rules apply --yes +allow bob to server port 7001; cut dora; restore dora; wait; \
                dora: rules apply --yes +deny bob to server; heal""", folder);
    }

    @Test
    void ownerIsToldOfAGuestThatItsTwoRunsHaveTaggedDifferently(@TempDir(factory = InMemory.class) Path folder) {
        try (Network network = new Network(new Machines(new WorldStage(folder, 1)))) {
            Walk walk = new Walk(network, Walk.Size.ONE);
            network.add("cloud", "server", "");
            List.of(
                            "server: guest set @tablet --no-tags",
                            "cut server",
                            "restore server",
                            "server: tag set @tablet contractor contractor --yes",
                            "server: rules apply --yes +allow tablet to server port 7001",
                            "heal")
                    .forEach(walk::take);
            assertThat(walk.faults()).as(network::transcript).isEmpty();
            assertThat(network.findings("server")).contains("decisions-conflict");
            assertThat(network.transcript()).contains("tablet has the tag contractor.");
        }
    }

    @Test
    void cutKeepsATagThatAnOwnerGaveOnTopOfAThiefsRules(@TempDir(factory = InMemory.class) Path folder) {
        try (Network network = new Network(new Machines(new WorldStage(folder, 1)))) {
            Walk walk = new Walk(network, Walk.Size.TWO);
            List.of(
                            "anna: role set @server owner --yes",
                            "steal anna",
                            "anna: rules apply --yes -allow tag:family to server port 7002",
                            "server: rules apply --yes +tag staff = phone",
                            "server: revoke @anna --since THEFT --yes")
                    .forEach(walk::take);
            assertThat(walk.faults()).as(network::transcript).isEmpty();
        }
    }

    @Test
    void guestThatShedsATagWhileAnotherOwnerRestrictsItStaysRestricted(@TempDir(factory = InMemory.class) Path folder) {
        try (Network network = new Network(new Machines(new WorldStage(folder, 1)))) {
            Walk walk = new Walk(network, Walk.Size.OFFICE);

            List.of(
                            "anna: rules apply --yes +allow phone to server port 7001",
                            "cut dora",
                            "anna: rules apply --yes +deny tag:family to server",
                            "dora: guest set @phone --no-tags",
                            "heal")
                    .forEach(walk::take);
            assertThat(walk.faults()).as(network::transcript).isEmpty();

            // The walk would have noticed: it does when the same gain is made behind its back.
            network.run("anna", "guest set phone --no-tags --expires 1d");
            network.comesToReach("phone", Machines.SERVER, 7001);
            walk.take("look");
            assertThat(walk.faults())
                    .as(network::transcript)
                    .extracting(Walk.Fault::subject)
                    .contains("phone reaches server:7001");
        }
    }
}
