package dev.weft.agent.dht;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.IpPrefix;
import java.util.List;
import org.junit.jupiter.api.Test;

class DestinationsTest {
    @Test
    void onlyUnprivilegedPortsOnThePublicInternetAreAllowed() {
        for (String bootstrap : List.of("11.0.0.1:6881", "127.0.0.1:6881", "192.168.1.1:6881", "198.18.0.1:6881")) {
            Destinations destinations = new Destinations(
                    List.of(Endpoint.parse(bootstrap)),
                    List.of(IpPrefix.parse("11.1.0.5/24"), IpPrefix.parse("198.18.0.5/16")),
                    IpPrefix.parse("11.2.0.0/16")::contains);
            assertThat(List.of(
                            "0.0.0.0",
                            "127.0.0.1",
                            "10.86.0.1",
                            "100.64.0.1",
                            "169.254.1.1",
                            "172.31.0.1",
                            "192.168.1.2",
                            "198.19.7.1",
                            "198.18.0.5",
                            "224.0.0.251",
                            "255.255.255.255",
                            "[::1]",
                            "11.1.0.9",
                            "11.2.3.4"))
                    .noneMatch(address -> destinations.test(Endpoint.parse(address + ":6881")));
            assertThat(destinations).accepts(Endpoint.parse("11.0.0.2:1024")).rejects(Endpoint.parse("11.0.0.2:53"));
            assertThat(destinations.test(Endpoint.parse("198.18.0.2:6881"))).isEqualTo(bootstrap.startsWith("198.18."));
        }
    }
}
