package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.agent.http.client.RefusedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** node2 cannot be the gateway that it should be. It stays a member, and nobody is told otherwise. */
@Tag("lab")
@Timeout(120)
class BrokenFeatureLabTest {
    private static final List<Integer> MEMBERS = List.of(1, 2);

    @AutoClose
    private static LivingNetwork network;

    @AutoClose
    private static Sites sites;

    private static LabRouting routing;

    @BeforeAll
    static void build(@TempDir Path scratch) {
        network = new LivingNetwork("broken", 2, scratch);
        sites = new Sites(network);
        routing = new LabRouting(network);
        network.install(2, 1, false);
        network.settle(MEMBERS);
    }

    @AfterEach
    void removeGuests() {
        routing.removeGuests();
        network.settle(MEMBERS);
    }

    private static void assertReadyDespite(String finding) {
        Eventually.holds(() -> {
            assertThat(network.status(2).interfaceProblem()).isEmpty();
            assertThatCode(() -> network.agent(2).text("/readyz")).doesNotThrowAnyException();
            assertThat(routing.findings(2)).contains(finding);
        });
        network.await(2, "the members reach each other", () -> network.mesh.pings(2, 1) && network.mesh.pings(1, 2));
        assertThat(network.status(2).interfaceProblem()).isEmpty();
    }

    @Test
    void gatewayWithADamagedKeyBecomesReady() throws IOException {
        routing.addGuest("phone", 2);
        network.settle(MEMBERS);
        Reboot.withoutAgent(network, sites, 2);
        Path key = network.folder(2).state().resolve("keys/guests.key");
        String intact = Files.readString(key);
        Files.writeString(key, "damaged\n");
        try {
            network.start(2);

            assertReadyDespite("routing-failed");
            assertThat(key).as("a damaged key is never replaced").hasContent("damaged");
        } finally {
            Files.writeString(key, intact);
        }
    }

    /** Gives node2 a guest and removes it again; returns the port on which node2 received it. */
    private static String receiveAGuestOnce() {
        routing.addGuest("former", 2);
        Eventually.holds(
                () -> assertThat(sites.sh(2, "wg show wg0-guests peers")).hasLineCount(1));
        String port = sites.sh(2, "wg show wg0-guests listen-port").strip();
        routing.removeGuests();
        network.await(
                2,
                "the guests' port is free",
                () -> sites.sh(2, "ss -Huln sport = :" + port).isEmpty());
        network.settle(MEMBERS);
        return port;
    }

    @Test
    void newGuestGetsTheGatewaysChangedPort() {
        receiveAGuestOnce();
        network.configure(2, "guestPort = 51999");
        network.settle(MEMBERS);

        assertThat(routing.addGuest("phone", 2).configuration()).contains("Endpoint = 198.18.0.2:51999");
    }

    @Test
    void newGuestIsRefusedWhileTheGatewaysPortIsTaken() throws IOException {
        String port = receiveAGuestOnce();
        Process other = LabPorts.open(network.lab, 2, List.of(), Integer.parseInt(port));
        try {
            network.await(
                    2,
                    "another program has the port",
                    () -> !sites.sh(2, "ss -Huln sport = :" + port).isEmpty());

            assertThatThrownBy(() -> routing.addGuest("phone", 2), "adding a guest while port %s is taken", port)
                    .isInstanceOf(RefusedException.class)
                    .hasMessageContaining("node2");
            assertThat(routing.guests().guests()).isEmpty();
        } finally {
            other.destroyForcibly();
        }
    }
}
