package dev.weft.agent.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.kernel.ActualInterface;
import dev.weft.agent.kernel.Plan;
import dev.weft.agent.kernel.Step;
import dev.weft.agent.wireguard.WireGuardState;
import dev.weft.controlplane.identity.IpPrefix;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class DriftTextTest {
    @Test
    void anAddressOnLoopbackIsNotTakenForOneOfTheInterface() {
        IpPrefix address = IpPrefix.parse("10.86.0.1/32");
        Plan repair =
                Plan.ofPeers("wg0", List.of(new Step.RemoveAddress(address), new Step.RemoveBootAddress(address)));
        ActualInterface found = new ActualInterface(
                true, true, 1420, true, new TreeSet<>(), new TreeSet<>(), WireGuardState.empty(), "");
        assertThat(DriftText.of(repair, found))
                .containsExactly(
                        "address 10.86.0.1/32 was added",
                        "remove address 10.86.0.1/32 from lo, which has held it since boot");
    }
}
