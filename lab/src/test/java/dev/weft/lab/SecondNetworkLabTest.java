package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.lab.process.Deadline;
import dev.weft.lab.process.LabTool;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Further networks on a machine that is in one already. */
@WithLab(nodes = 1)
class SecondNetworkLabTest {

    @FromLab
    private static Lab lab;

    @Test
    void newNetworksPickFreeRangesAndPortsWhetherOrNotOthersRun() {

        assertThat(shell("weft --instance shop init").output())
                .contains(
                        "in 10.87.0.0/16",
                        "interface = \"wg1\", listenPort = 51830, controlPort = 51831, httpListen = \"127.0.0.1:51832\"");
        assertThat(shell("weft --instance club init --range 10.87.4.0/24").errors())
                .contains("overlaps 10.87.0.0/16 of the instance shop");
        assertThat(shell("weft --instance club init").output()).contains("in 10.88.0.0/16", "\"wg2\"", "51840");

        shell("weft --instance shop agent </dev/null >/run/shop.log 2>&1 &");
        assertThat(Deadline.of(Duration.ofSeconds(60))
                        .eventually(() -> shell("ip -4 -o address")
                                        .output()
                                        .matches("(?s).*wg0 +inet 10\\.86\\..*wg1 +inet 10\\.87\\..*")
                                && shell("weft --instance shop status && weft status")
                                                .exitCode()
                                        == 0))
                .as(() -> shell("cat /run/shop.log").output())
                .isTrue();
    }

    private static LabTool.Outcome shell(String script) {
        return lab.attempt(1, List.of("sh", "-c", script));
    }
}
