package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.LongForm;
import dev.weft.lab.network.Uplink;
import dev.weft.lab.process.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A gateway for guests behind the real miniupnpd. The owner, node1, has a public address. */
@Tag("lab")
@Timeout(600)
@SuppressWarnings("NullAway.Init") // JUnit calls the setup before each test
class HomeRouterLabTest {
    private static final int HOME = 2;
    private static final int PHONE = 3;
    private static final String[] ALL_PROTOCOLS = {"enable_upnp=yes", "enable_natpmp=yes", "secure_mode=no"};

    /** The agent has its mappings confirmed every 30 s. */
    private static final Duration NOTICE = Duration.ofSeconds(60);

    @TempDir
    private Path scratch;

    private LivingNetwork network;
    private Sites sites;

    @BeforeEach
    void up() {
        network = new LivingNetwork("router", PHONE, scratch);
        sites = new Sites(network);
    }

    @AfterEach
    void down() {
        sites.close();
        network.close();
    }

    @Test
    void aGuestGetsInThroughARestartOfTheRouterAndAChangeOfAddress() throws IOException {
        Miniupnpd router = routerOf(Uplink.EASY);
        String outside = router.goPublic();
        router.restart(ALL_PROTOCOLS);
        network.install(HOME, 1, false);
        awaitFinding("by PCP");

        Path file = scratch.resolve("phone.conf");
        String notes = network.weft(1, "guest", "add", "phone", "--via", "node2", "--output", file.toString());
        assertThat(router.forwards()).contains("51826 192.168.1.102:51826");
        assertThat(notes).contains("has mapped " + outside + ":51826");
        assertThat(Files.readString(file)).contains("Endpoint = " + outside + ":51826");
        List<String> forwards = router.forwards();

        router.restart(ALL_PROTOCOLS);
        awaitForwards(router, forwards);

        moveTo("192.168.1.50");
        awaitForwards(
                router,
                forwards.stream().map(rule -> rule.replace(".102:", ".50:")).toList());

        sites.serve(HOME, "home", 80);
        sites.connectGuest(PHONE, Files.readString(file));
        sites.awaitPage(PHONE, Objects.requireNonNull(network.identity(HOME).meshIp4()), "home sees");

        network.weft(1, "guest", "remove", "phone");
        network.await(
                HOME, "the guests' port is closed", () -> router.forwards().size() == 2);
    }

    @Test
    @LongForm
    void aSecondNatIsNamed() throws IOException {
        routerOf(Uplink.DOUBLE).restart(ALL_PROTOCOLS);
        network.install(HOME, 1, false);

        awaitFinding("the router 192.168.1.1 ");
        assertThat(network.lab.attempt(HOME, List.of("weft", "doctor")).output().replaceAll("\\s+", " "))
                .contains("no public address", "behind a double NAT", "bridge mode")
                .doesNotContain("(error");
    }

    @ParameterizedTest
    @ValueSource(strings = {"PCP", "NAT-PMP", "UPnP"})
    @EnabledIfSystemProperty(named = "lab.routers", matches = "true")
    void silentRestartOfAStrictRouterIsDetected(String protocol) throws IOException {
        Miniupnpd router = routerOf(Uplink.EASY);
        router.goPublic();
        router.drop("output", "udp dport 5350");
        if (protocol.equals("NAT-PMP")) {
            router.drop("input", "udp dport 5351 @th,64,8 2");
        }
        String[] settings = {"secure_mode=yes", "enable_natpmp=" + (protocol.equals("UPnP") ? "no" : "yes")};
        router.restart(settings);
        network.install(HOME, 1, false);
        awaitFinding("by " + protocol);
        List<String> forwards = router.forwards();
        assertThat(forwards).hasSize(2);

        // After a restart within the first seconds, the epoch would still be within its margin.
        Deadline.of(Duration.ofSeconds(5)).until(() -> false);
        router.restart(settings);
        assertThat(Deadline.of(NOTICE).until(() -> router.forwards().equals(forwards)))
                .isTrue();

        for (int host = 50; host < 55; host++) {
            String address = "192.168.1." + host;
            moveTo(address);
            network.await(
                    HOME,
                    address + " has its mappings",
                    () -> router.forwards().stream()
                                    .filter(rule -> rule.contains(address + ":"))
                                    .count()
                            == 2);
        }

        router.stop();
        assertThat(Deadline.of(NOTICE).until(() -> findings().contains("has stopped answering")))
                .isTrue();
        assertThat(findings()).doesNotContain("has mapped");
    }

    private Miniupnpd routerOf(Uplink uplink) throws IOException {
        network.lab.connect(HOME, uplink);
        return new Miniupnpd(network.lab, HOME, scratch);
    }

    private void moveTo(String address) {
        sites.sh(
                HOME,
                "ip -4 address flush dev eth0; ip address add " + address
                        + "/24 dev eth0; ip route add default via 192.168.1.1");
    }

    private void awaitForwards(Miniupnpd router, List<String> forwards) {
        network.await(
                HOME, "the router forwards " + forwards, () -> router.forwards().equals(forwards));
    }

    private String findings() {
        return network.status(HOME).findings().toString();
    }

    private void awaitFinding(String text) {
        network.await(HOME, "node2 reports '" + text + "'", () -> findings().contains(text));
    }
}
