package dev.weft.agent.story;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.http.json.TunnelJson;
import dev.weft.agent.world.Kind;
import dev.weft.agent.world.Place;
import dev.weft.agent.world.Printed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A founder with a private address behind two forwarded ports, and a laptop behind a NAT of its own. */
@Stories
class PublicEndpointTest {
    private static final Duration LIMIT = ofSeconds(90);

    private Place home;
    private Machine founder;
    private Machine laptop;

    private void build(WorldStage stage, int outerPort) {
        home = stage.world.place(Kind.SYMMETRIC);
        home.forward(outerPort, 51_820);
        home.forward(outerPort + 1, 51_821);
        founder = stage.machine("founder", home);
        laptop = stage.machine("laptop", Kind.SYMMETRIC);
    }

    private String outside() {
        return founder.outerAddress().getHostAddress();
    }

    @Test
    void oneOptionOfInitCoversBothPorts(WorldStage stage) {
        build(stage, 4_000);
        assertThat(founder.weft(
                        "init", "--recovery-file", stage.phraseFile().toString(), "--endpoint", outside() + ":4000"))
                .contains("publicEndpoint = \"" + outside() + ":4000\"");
        founder.start();
        laptop.join(inviteForEverywhere());
        Mesh.awaitPing(stage, laptop, founder, LIMIT);
    }

    @Test
    void aLocalTokenIsCorrectedAndALaterOneFindsTheFounderAgain(WorldStage stage) {
        build(stage, 51_820);
        stage.found(founder);
        Printed local = founder.attempt("", List.of("invite"));
        assertThat(local.err())
                .contains(
                        "only inside the local network",
                        WorldStage.node(founder).address().getHostAddress(),
                        "--endpoint");
        laptop.join(local.out());
        Mesh.awaitStatus(stage, laptop, LIMIT, "These addresses are private");

        assertThat(joinAtTheOuterAddress()).contains("Ready to join", "put aside");
        stage.await("its agent ends", ofSeconds(20), () -> !laptop.runs());
        laptop.start();
        Mesh.awaitPing(stage, laptop, founder, LIMIT);

        home.rebootRouter(true);
        assertThat(laptop.pings(founder)).isFalse();
        assertThat(joinAtTheOuterAddress())
                .contains(
                        "keeps its identity", laptop.meshAddress().orElseThrow().getHostAddress())
                .doesNotContain("Next");
        Mesh.awaitPing(stage, laptop, founder, LIMIT);
    }

    /** A tunnel that has never answered a probe cannot prove dead. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNameIsLookedUpAgainWhenTheFounderGetsAnotherAddress(boolean wasProbed, WorldStage stage) throws IOException {
        build(stage, 4_000);
        stage.found(founder, "--endpoint", "Home.test:4000");
        String token = inviteForEverywhere();
        assertThat(token).startsWith("weft3-");
        laptop.join(token);
        Mesh.awaitStatus(stage, laptop, LIMIT, "home.test, but that name does not resolve");
        stage.world.name("home.test", founder.outerAddress());
        assertThat(stage.world.reaches(WorldStage.node(laptop), WorldStage.node(founder), LIMIT))
                .isTrue();
        stage.pass(ofSeconds(wasProbed ? 30 : 0));
        assertThat(Mesh.tunnel(laptop, founder).map(TunnelJson::roundTripMillis).isPresent())
                .isEqualTo(wasProbed);

        // Only the announcement can supply the name from here on.
        Path stored = WorldStage.node(laptop).paths().stateFolder().resolve("network.json");
        Files.writeString(stored, Files.readString(stored).replace("home.test:4001", "192.168.7.2:4001"));
        home.rebootRouter(true);
        assertThat(laptop.pings(founder)).isFalse();
        stage.world.name("home.test", founder.outerAddress());
        Mesh.awaitPing(stage, laptop, founder, LIMIT);
    }

    private String inviteForEverywhere() {
        Printed invite = founder.attempt("", List.of("invite"));
        assertThat(invite.err()).doesNotContain("local network");
        return invite.out();
    }

    private String joinAtTheOuterAddress() {
        return laptop.weft(
                "join", founder.weft("invite", "--endpoint", outside()).strip());
    }
}
