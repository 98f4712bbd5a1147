package dev.weft.agent.story;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.story.Machine.Fault;
import dev.weft.agent.world.Kind;
import dev.weft.agent.world.Place;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The only public machine is gone without a backup. The address of its successor is on none of its interfaces. */
@Stories
public class LostServerTest {
    private static final Pattern LOCATE = Pattern.compile("weft (locate .*)");

    @Test
    public void aSuccessorBehindAOneToOneNatIsCalledAndRelaysByItself(Stage stage) {
        Machine home = stage.found(stage.machine("home", Kind.SYMMETRIC));
        Machine cloud = stage.machine("cloud", Kind.PUBLIC);
        joinAsTold(stage, cloud, home, home.weft("invite"));
        Mesh.awaitPing(stage, home, cloud, ofMinutes(1));
        Machine laptop = stage.join(stage.machine("laptop", Kind.SYMMETRIC), home);
        Mesh.awaitPing(stage, laptop, home, ofMinutes(1));

        cloud.set(Fault.POWERLESS, true);
        Machine successor = stage.machine("successor", Kind.ONE_TO_ONE);
        String outside = successor.outerAddress().getHostAddress();
        joinAsTold(stage, successor, home, home.weft("replace", "cloud", "--yes"));
        Mesh.awaitPing(stage, home, cloud, ofMinutes(1));
        Mesh.awaitPing(stage, successor, home, ofMinutes(1));
        stage.await(
                "it announces the address for phones",
                ofMinutes(1),
                () -> home.get("/v1/members").toString().contains(outside + ":51820"));
        assertThat(home.weft("guest", "add", "phone", "--json", "--via", "cloud"))
                .contains("Endpoint = " + outside + ":")
                .doesNotContain("cannot connect from outside");

        laptop.weft("locate", "cloud", outside);
        Mesh.awaitPing(stage, laptop, successor, ofMinutes(1));
        Mesh.awaitPing(stage, laptop, home, ofSeconds(40));

        successor.weft("restart");
        for (int second = 0; second < 10; second++) {
            assertThat(Mesh.findings(successor)).contains("relays-by-default");
            stage.pass(ofSeconds(1));
        }
        assertThat(laptop.pings(home)).isTrue();
    }

    /** Nobody has typed the address, and the successor does not know it. */
    @Test
    void aSuccessorAtTheSameTranslatedAddressNeedsNoCommand(WorldStage stage) throws IOException {
        Machine cloud = stage.found(stage.machine("cloud", Kind.PUBLIC));
        Machine home = stage.join(stage.machine("home", Kind.SYMMETRIC), cloud);
        Mesh.awaitPing(stage, home, cloud, ofSeconds(40));
        cloud.weft("role", "set", "home", "owner");
        Mesh.settle(stage, List.of(cloud, home));

        cloud.set(Fault.POWERLESS, true);
        Place provider = stage.world.place(Kind.ONE_TO_ONE);
        provider.takeOuterAddress(cloud.outerAddress());
        stage.machine("successor", provider)
                .join(home.attempt(Files.readString(stage.phraseFile()), List.of("replace", "cloud", "--yes"))
                        .out());
        Mesh.awaitPing(stage, home, cloud, ofMinutes(1));
    }

    @Test
    void neitherItsPlaceNorItsPortAloneMakesARelay(Stage stage) {
        Machine home = Mesh.of(stage, "home", "cloud").get(0);
        Machine laptop = stage.join(stage.machine("laptop", Kind.EASY), home);
        Machine successor = stage.machine("successor", Kind.SYMMETRIC);
        successor.join(home.weft("replace", "cloud", "--yes"));
        Mesh.awaitPing(stage, laptop, successor, ofMinutes(1));

        assertThat(Mesh.findings(home)).contains("relays-by-default");
        assertThat(Mesh.findings(laptop)).doesNotContain("relays-by-default");
        assertThat(Mesh.findings(successor)).doesNotContain("relays-by-default");
    }

    private static void joinAsTold(Stage stage, Machine server, Machine home, String token) {
        server.join(token);
        Matcher command = LOCATE.matcher("");
        stage.await(
                "it prints the command for the other side",
                ofMinutes(1),
                () -> command.reset(server.attempt("", List.of("status")).out()).find());
        String outside = server.outerAddress().getHostAddress();
        assertThat(home.weft(command.group(1).replace("ADDRESS", outside).split(" ", -1)))
                .contains("cloud answered at " + outside);
    }
}
