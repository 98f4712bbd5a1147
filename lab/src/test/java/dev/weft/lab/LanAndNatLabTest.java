package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.lab.network.Uplink;
import dev.weft.lab.process.LabFolder;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A LAN and a router's network have the same range, so a node can be in only one of them. */
@Tag("lab")
class LanAndNatLabTest {
    private final LabFolder folder = TestLabs.folder("lan-nat");
    private final Lab lab = LabUp.bareHosts(folder, 2, line -> {});

    @AfterEach
    void down() {
        LabDown.run(folder);
    }

    @Test
    void aNodeInALanGetsNoRouterUntilItIsUnplugged() {
        lab.addLan(List.of(1));

        assertThatThrownBy(() -> lab.connect(1, Uplink.EASY))
                .hasMessageEndingWith("weft lab exec node1 -- ip link delete lan0");
        assertThat(addresses()).contains("198.18.0.1/").containsOnlyOnce("192.168.1.101/");

        lab.attempt(1, List.of("ip", "link", "delete", "lan0"));
        lab.connect(1, Uplink.EASY);
        lab.connect(1, Uplink.SYMMETRIC);
        assertThat(addresses()).containsOnlyOnce("192.168.1.101/");
    }

    private String addresses() {
        return lab.attempt(1, List.of("ip", "-o", "address")).output();
    }
}
