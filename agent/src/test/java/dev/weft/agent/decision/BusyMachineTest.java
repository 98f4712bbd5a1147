package dev.weft.agent.decision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.agent.cli.CommandRun;
import dev.weft.agent.decision.json.GuestsJson;
import dev.weft.agent.http.client.Api;
import dev.weft.agent.routing.Statements;
import dev.weft.agent.testing.Samples;
import dev.weft.agent.world.Kind;
import dev.weft.agent.world.Node;
import dev.weft.agent.world.World;
import dev.weft.controlplane.surroundings.Surroundings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Decisions on an owner whose disk takes seconds for each commit. */
class BusyMachineTest {
    @TempDir
    private Path folder;

    private static Node owner(World world, long commitMillis) {
        Node owner = world.machine("owner", world.place(Kind.PUBLIC));
        owner.found();
        world.run(Duration.ofSeconds(5));
        owner.disk.beforeWrite = () -> {
            if (Thread.currentThread().getName().contains("weft-nodeplane")) {
                Surroundings.current().pause(commitMillis);
            }
        };
        return owner;
    }

    /** Lets the machine work off whatever waits, and returns its guests. */
    private static List<String> guestsInTheEnd(World world, Node owner) {
        owner.disk.beforeWrite = () -> {};
        world.run(Duration.ofMinutes(1));
        return owner.get("/v1/guests")
                .path("guests")
                .valueStream()
                .map(guest -> guest.path("name").asString())
                .toList();
    }

    /** Returns what the commands that failed have said. */
    private List<String> addAtOnce(World world, Node owner, int count) {
        Map<String, CommandRun> runs = new TreeMap<>();
        for (int number = 0; number < count; number++) {
            String name = "phone" + number;
            String file = folder.resolve(name).toString();
            owner.start(
                    "user",
                    () -> runs.put(
                            name, CommandRun.withInput("", owner.folder(), "guest", "add", name, "--output", file)));
        }
        assertThat(world.within(Duration.ofMinutes(10), () -> runs.size() == count))
                .isTrue();

        List<String> configured = runs.keySet().stream()
                .filter(name -> Files.exists(folder.resolve(name)))
                .toList();
        List<String> refusals = runs.values().stream()
                .filter(run -> run.exitCode() != 0)
                .map(CommandRun::err)
                .toList();
        assertThat(guestsInTheEnd(world, owner)).containsExactlyInAnyOrderElementsOf(configured);
        assertThat(refusals)
                .hasSize(count - configured.size())
                .allSatisfy(text -> assertThat(text).containsAnyOf("nothing was signed", "so the guest was not added"));
        return refusals;
    }

    /** What the machine states about itself is late too, and the log says so. */
    private static void assertOnlyTasksWereLate(World world) {
        assertThat(world.takeFaults())
                .allSatisfy(fault -> assertThat(fault).contains("task.failed", "TimeoutException"));
    }

    @Test
    void eachOfTwentyGuestsGetsItsConfigurationOrIsRefused() {
        try (World world = new World(folder, 1)) {
            assertThat(addAtOnce(world, owner(world, 3_500), 20)).hasSizeLessThan(20);
        }
    }

    @Test
    void guestWhoseCommitIsLateDoesNotStayWithoutAConfiguration() {
        try (World world = new World(folder, 1)) {
            addAtOnce(world, owner(world, Statements.ANSWER_WITHIN_MILLIS + 1_000), 2);
            assertOnlyTasksWereLate(world);
        }
    }

    @Test
    void guestThatWaitsForItsGatewayIsTakenBackWhenTheAgentStops() {
        try (World world = new World(folder, 1)) {
            Node owner = owner(world, 0);
            Node gateway = world.machine("gateway", world.place(Kind.PUBLIC));
            gateway.join(owner.weft("invite").strip());
            world.run(Duration.ofSeconds(5));
            gateway.cutPower();
            owner.start(
                    "user",
                    () -> CommandRun.withInput("", owner.folder(), "guest", "add", "phone", "--via", "gateway"));
            world.run(Duration.ofSeconds(3));
            assertThat(owner.get("/v1/guests").path("guests")).hasSize(1);

            owner.stopAgent();
            owner.startAgent();

            assertThat(guestsInTheEnd(world, owner)).isEmpty();
        }
    }

    @Test
    void requestWhoseTurnDoesNotComeIsRefused() {
        try (World world = new World(folder, 1)) {
            Node owner = owner(world, 1_000 * (Decisions.MAX_QUEUED_SECONDS + 1));

            assertThat(addAtOnce(world, owner, 2)).anyMatch(text -> text.contains("busy with other decisions"));
            assertOnlyTasksWereLate(world);
        }
    }

    @Test
    void requestThatWasGivenUpIsNotSignedLater() {
        try (World world = new World(folder, 1)) {
            Node owner = owner(world, 2 * Statements.ANSWER_WITHIN_MILLIS);
            owner.start("user", () -> CommandRun.withInput("", owner.folder(), "rotate-key"));
            world.run(Duration.ofSeconds(5));
            GuestsJson.Request request =
                    new GuestsJson.Request("phone", Samples.key(9).toString(), null, null, null, null, null, null);

            assertThatThrownBy(() -> owner.ask(client -> client.ask(Api.addGuest(request))))
                    .hasMessageContaining("did not answer in time, so nothing was signed");
            assertThat(guestsInTheEnd(world, owner)).isEmpty();
            assertOnlyTasksWereLate(world);
        }
    }
}
