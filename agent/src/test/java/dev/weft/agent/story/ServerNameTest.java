package dev.weft.agent.story;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.story.Machine.Fault;
import dev.weft.agent.world.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The only public server is lost while its owner is away from home. */
@Stories
class ServerNameTest {
    private static final String HOST = "cloud.example.org";

    @Test
    void statusWarnsOnceOfTheTripThatALossWouldNeed(WorldStage stage) {
        Machine cloud = stage.found(stage.machine("cloud", Kind.PUBLIC));
        stage.join(stage.machine("home", Kind.SYMMETRIC), cloud);
        stage.join(stage.machine("laptop", Kind.SYMMETRIC), cloud);
        stage.pass(Mesh.SOON);

        assertThat(summary(cloud)).contains("has to go to each other place", "publicEndpoint", "rendezvous on");
        assertThat(summary(cloud)).doesNotContain("only-reachable");
        assertThat(Mesh.says(cloud, "doctor")).containsOnlyOnce("[only-reachable]");

        stage.world.name(HOST, cloud.outerAddress());
        cloud.weft("config", "set", "publicEndpoint", HOST);
        stage.pass(Mesh.SOON);
        assertThat(Mesh.findings(cloud)).doesNotContain("only-reachable");
    }

    private static String summary(Machine machine) {
        return machine.ask(agent -> agent.text("/v1/text/status?summary=true"));
    }

    @Test
    void successorKeepsTheNameOnceThatLeadsToIt(WorldStage stage) throws IOException {
        Machine cloud = stage.machine("cloud", Kind.PUBLIC)
                .configure("publicEndpoint = \"" + HOST + "\"", "metricsPort = 9820");
        stage.world.name(HOST, cloud.outerAddress());
        stage.found(cloud);
        Machine home = stage.join(stage.machine("home", Kind.SYMMETRIC), cloud);
        Machine laptop = stage.join(stage.machine("laptop", Kind.SYMMETRIC), cloud, "--owner");
        cloud.weft("alert", "add", "https://ntfy.test/mesh");
        cloud.weft("guest", "add", "phone", "--output", "-");
        Mesh.settle(stage, List.of(cloud, home, laptop));
        cloud.set(Fault.POWERLESS, true);
        stage.pass(Duration.ofMinutes(1));

        String phrase = Files.readString(stage.phraseFile());
        assertThat(laptop.attempt(phrase, List.of("replace", "cloud", "--role", "member", "--dry-run"))
                        .all()
                        .replaceAll("\\s+", " "))
                .contains("point " + HOST + " at the new machine", "its alerts", "metricsPort 9820");
        Machine rented = stage.machine("rented", Kind.PUBLIC);
        rented.join(laptop.attempt(phrase, List.of("replace", "cloud", "--role", "member", "--yes"))
                .out());
        laptop.weft("locate", "cloud", rented.outerAddress().getHostAddress());
        stage.pass(Duration.ofMinutes(1));
        assertThat(laptop.weft("members", "--json").split(HOST, -1))
                .as("only the lost one has the name")
                .hasSizeLessThan(3);

        stage.world.name(HOST, rented.outerAddress());
        Mesh.awaitPing(stage, laptop, home, Duration.ofMinutes(5));
        stage.pass(Duration.ofMinutes(1));
        rented.weft("restart");
        stage.pass(Duration.ofSeconds(5));
        assertThat(laptop.weft("guest", "renew", "phone", "--output", "-")).contains("Endpoint = " + HOST + ":");
    }
}
