package dev.weft.agent.routing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.Endpoint;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class GuestEndpointTest {
    @Test
    void guestFileUsesTheEndpointThatTheRouterMapped() {
        GuestEndpoint endpoint = new GuestEndpoint("192.168.1.20", 0, true)
                .behind(new GuestMapping(Optional.of(Endpoint.parse("203.0.113.7:51826"))));

        assertThat(endpoint.text(51826)).isEqualTo("203.0.113.7:51826");
        assertThat(endpoint.notes("home", 51826))
                .contains("the router of home has mapped 203.0.113.7:51826 for guests");
    }

    @Test
    void aPortThatTheRouterHasNotMappedComesWithAWarning() {
        GuestEndpoint endpoint = new GuestEndpoint("203.0.113.7", 0, false).behind(new GuestMapping(Optional.empty()));

        assertThat(endpoint.notes("home", 51826).get(0)).contains("has not mapped UDP port 51826", "by hand");
    }
}
