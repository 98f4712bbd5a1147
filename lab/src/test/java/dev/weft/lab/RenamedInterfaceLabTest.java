package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.LongForm;
import dev.weft.controlplane.routing.Offer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The setting {@code interface} changes on node2, which is a gateway with a guest and uses node1 as its exit. */
@Tag("lab")
@Timeout(120)
@LongForm
class RenamedInterfaceLabTest {
    private static final int INTERNET = 3;
    private static final String SITE = "203.0.113.9";

    @AutoClose
    private static LivingNetwork network;

    @AutoClose
    private static Sites sites;

    private static LabRouting routing;
    private static String untouched;
    private static String name = "wg0";
    private static int renames;

    @BeforeAll
    static void build(@TempDir Path scratch) throws IOException {
        network = new LivingNetwork("renamed", INTERNET, scratch);
        sites = new Sites(network);
        routing = new LabRouting(network);
        sites.address(INTERNET, "lo", SITE + "/32");
        sites.serve(INTERNET, "site", 80);
        List.of(1, 2).forEach(node -> sites.sh(node, "ip route replace default via 198.18.0.3"));
        untouched = sites.settings(2);
        network.install(2, 1, false);
        routing.offer(1, Offer.EXIT_KEY, true);
        network.settle(List.of(1, 2));
        routing.addGuest("phone", 2);
    }

    @BeforeEach
    void assumeBothRoles() {
        // A test that has failed may have left anything behind.
        if (!network.runs(2) || routing.findings(2).contains("routing-failed")) {
            Reboot.withoutAgent(network, sites, 2);
            network.start(2);
        }
        routing.useExit(2, 1);
        awaitBothRoles();
    }

    private static void awaitBothRoles() {
        sites.awaitPage(2, SITE, "site sees 198.18.0.1");
        Eventually.holds(() ->
                assertThat(sites.sh(2, "wg show " + name + "-guests peers")).hasLineCount(1));
        network.settle(List.of(1, 2));
    }

    /** Stops the agent and changes the setting; returns the former name. */
    private static String rename(boolean interfaceVanishes) throws IOException {
        String former = name;
        network.stop(2);
        if (interfaceVanishes) {
            sites.sh(2, "ip link delete " + former);
        }
        name = "mesh" + ++renames;
        Files.writeString(network.folder(2).config().resolve("weft.toml"), "interface = \"" + name + "\"\n");
        return former;
    }

    private static void assertNothingIsCalled(String former) {
        assertThat(sites.settings(2).lines().filter(line -> line.contains(former)))
                .as("what is left of " + former)
                .isEmpty();
    }

    @ParameterizedTest(name = "the former interface has vanished: {0}")
    @ValueSource(booleans = {false, true})
    void agentRemovesEverythingOfTheFormerName(boolean interfaceVanishes) throws IOException {
        List<String> before = sites.settings(2).lines().toList();
        String former = rename(interfaceVanishes);

        network.start(2);

        Eventually.holds(() -> assertNothingIsCalled(former));
        awaitBothRoles();
        // Most routing rules carry no name.
        Eventually.holds(() -> assertThat(sites.settings(2).lines()).hasSameSizeAs(before));
    }

    @ParameterizedTest(name = "weft {0}; the former interface has vanished: {1}")
    @CsvSource({"down, false", "down, true", "exit off, false", "exit off, true"})
    void commandRemovesEverythingOfTheFormerName(String command, boolean interfaceVanishes) throws IOException {
        String former = rename(interfaceVanishes);

        network.weft(2, command.split(" ", -1));

        assertNothingIsCalled(former);
        assertThat(sites.settings(2)).isEqualTo(untouched);
        assertThat(sites.fetch(2, SITE)).isEqualTo("site sees 198.18.0.2");
    }
}
