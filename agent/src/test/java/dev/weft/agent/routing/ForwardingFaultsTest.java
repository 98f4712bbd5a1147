package dev.weft.agent.routing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.routing.Offer;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ForwardingFaultsTest {
    private static final ForwardingFaults BLOCKED = new ForwardingFaults(Map.of("exit4", "filter"));

    @Test
    void exitWithoutIpv6StillCarries() {
        ForwardingFaults faults = new ForwardingFaults(Map.of("exit6", "off"));

        assertThat(faults.reason(Offer.EXIT)).isEmpty();
        assertThat(faults.note(Flow.Duty.EXIT, "the exit cloud", true).orElseThrow())
                .startsWith("the exit cloud carries IPv4 only");
        assertThat(BLOCKED.reason(Offer.EXIT).orElseThrow()).contains("its firewall drops");
    }

    @Test
    void unknownCauseCountsButIsNotQuoted() {
        ForwardingFaults faults = new ForwardingFaults(Map.of("exit4", "type this"));

        assertThat(faults.reason(Offer.EXIT).orElseThrow()).doesNotContain("type this");
    }
}
