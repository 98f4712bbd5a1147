package dev.weft.lab;

import static dev.weft.lab.Journey.LAPTOP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.lab.Journey.Place;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A laptop in networks whose addresses get in the way of the mesh, a route or an exit. */
@Tag("lab")
@Timeout(300)
class LaptopLabTest {
    private static Journey journey;

    @BeforeAll
    static void begin(@TempDir Path scratch) throws IOException {
        journey = new Journey("laptop", scratch);
        journey.begin();
    }

    @AfterAll
    static void end() {
        journey.close();
    }

    @BeforeEach
    void useNoExit() {
        journey.useExit(false);
    }

    @ParameterizedTest
    @EnumSource(names = {"HOME", "TRAIN"})
    void namesResolveThroughTheExitWhateverAddressTheLocalServerHas(Place place) throws IOException {
        journey.moveTo(place);
        worksWithAndWithoutTheExit();
    }

    private static void worksWithAndWithoutTheExit() {
        journey.awaitAll();
        assertThat(journey.hasSentBesideTunnels(journey.place()))
                .as("the router does count")
                .isTrue();
        journey.useExit(true);
        journey.awaitAll();
    }

    @Test
    void agentStartsInANetworkInsideTheMeshRange() throws IOException {
        Reboot.withoutAgent(journey.network, journey.sites, LAPTOP);
        journey.moveTo(Place.CAFE);
        journey.network.start(LAPTOP);
        worksWithAndWithoutTheExit();
        assertThat(journey.routing.findings(LAPTOP)).contains("range-shared");
    }

    @Test
    void networkWithTheWholeMeshRangeWorksAndCannotPassForTheMesh() throws IOException {
        journey.moveTo(Place.CAMPUS);
        worksWithAndWithoutTheExit();
        assertThat(journey.routing.findings(LAPTOP)).contains("range-shared");
        assertThat(LabPorts.reachable(
                        journey.network.lab,
                        Place.CAMPUS.router(),
                        List.of(
                                "tcp 10.86.0.9 7001",
                                "tcp " + journey.network.identity(LAPTOP).meshIp4() + " 7001")))
                .containsExactly("tcp 10.86.0.9 7001");
    }

    @Test
    void memberWithTheGatewaysAddressIsReachedByIpv6() throws IOException {
        journey.moveTo(Place.AIRPORT);
        worksWithAndWithoutTheExit();

        assertThat(journey.network.weft(LAPTOP, "ping", "node1"))
                .contains(journey.network.identity(Journey.EXIT).meshIp6());

        String own = journey.network.identity(LAPTOP).meshIp4();
        PacketCounter unencrypted = PacketCounter.arriving(journey.sites, Place.AIRPORT.router(), "ip saddr " + own);
        journey.sites.refused(
                LAPTOP,
                "ping -c 1 -W 1 -I " + own + " "
                        + journey.network.identity(Journey.EXIT).meshIp4());
        assertThat(unencrypted.take())
                .as("packets of a connection from before the move")
                .isZero();
    }

    @Test
    void laptopChoosesBetweenTheHotelAndTheRouteHome() throws IOException {
        HowTo page = new HowTo(journey.network, "laptop.md");
        journey.moveTo(Place.HOTEL);
        journey.awaitAll();
        assertThat(page.run(LAPTOP, "weft route prefer 192.168.1.20")).contains("local network for: 192.168.1.20");
        journey.sites.awaitPage(LAPTOP, Journey.NAS, "HOME");
        journey.sites.awaitPage(LAPTOP, "192.168.1.1", "HOTEL");

        // The hotel's other subnet, from which that range lies behind the gateway.
        journey.sites.address(Place.HOTEL.router(), "lan0", "192.168.2.1/24");
        journey.sites.sh(
                LAPTOP,
                "ip -4 address flush wlan0; ip address add 192.168.2.77/24 dev wlan0; ip route add default via 192.168.2.1");
        assertThat(page.run(LAPTOP, "weft route decline 192.168.1.0/24")).containsPattern("node2 +declined");
        journey.sites.awaitPage(LAPTOP, Journey.NAS, "HOTEL");
        page.run(LAPTOP, "weft route reset");
        journey.sites.awaitPage(LAPTOP, Journey.NAS, "HOME");
        page.assertAllRun();
    }
}
