package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.LongForm;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The DHT client alone, behind NATs, against the real programs of {@link LabDht}. */
@Tag("lab")
@LongForm
class DhtLabTest {
    private static final String WEBTORRENT_NODE = "198.18.0.210:" + LabDht.PORT;
    private static final String SILENT = "198.18.0.214:" + LabDht.PORT;
    /** Starting there makes sure that the client hears the lies. */
    private static final String LIAR = "198.18.0.218:" + LabDht.PORT;

    @Test
    @SuppressWarnings("try")
    void itemsPassBetweenTwoHomesThroughEitherProgram() throws IOException {
        try (NatLab nat = new NatLab("dht", NatLab.Kind.ENDPOINT_INDEPENDENT);
                LabDht dht = new LabDht(nat.lab)) {
            nat.feed(NatLab.BEHIND_A, """
                    table ip watch {
                      counter astray {}
                      counter invented {}
                      chain leaving {
                        type filter hook output priority 0
                        meta l4proto udp ip daddr != 198.18.0.0/16 counter name astray
                        ip daddr 198.18.0.222 counter name invented
                      }
                    }
                    """, "nft", "-f", "-");
            assertThat(use(nat, NatLab.BEHIND_A, LIAR, "1")).contains("1: found [0]");
            assertThat(use(nat, NatLab.BEHIND_A, LabDht.BOOTSTRAP, "3", "2", "ping"))
                    .contains("2: found [3]", "seen as " + NatLab.WAN_A + ":41820");
            assertThat(use(nat, NatLab.BEHIND_B, LabDht.BOOTSTRAP, "get")).contains("get: found [3]");
            assertThat(use(nat, NatLab.BEHIND_B, SILENT, "get"))
                    .as("by the saved nodes")
                    .contains("get: found [3]");

            silence(nat, LabDht.WEBTORRENT);
            assertThat(use(nat, NatLab.BEHIND_B, LabDht.BOOTSTRAP, "4", "get")).contains("get: found [4]");
            silence(nat, LabDht.LIBTORRENT);
            assertThat(use(nat, NatLab.BEHIND_B, WEBTORRENT_NODE, "5", "get")).contains("get: found [5]");

            assertThat(nat.run(NatLab.BEHIND_A, "nft", "list counter ip watch invented"))
                    .doesNotContain("packets 0 ");
            assertThat(nat.run(NatLab.BEHIND_A, "nft", "list counter ip watch astray"))
                    .contains("packets 0 ");
        }
    }

    private static void silence(NatLab nat, String addresses) {
        nat.feed(NatLab.BEHIND_B, """
                flush ruleset
                table ip silence {
                  chain arriving {
                    type filter hook input priority 0
                    ip saddr %s drop
                  }
                }
                """.formatted(addresses), "nft", "-f", "-");
    }

    private static String use(NatLab nat, int node, String... arguments) {
        nat.run(node, "mkdir", "-p", "-m", "700", "/run/dht");
        Stream<String> java = Stream.of(
                System.getProperty("java.home") + "/bin/java",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                Path.of("target/test-classes").toAbsolutePath() + ":"
                        + Path.of("../agent/target/weft.jar").toAbsolutePath(),
                DhtUser.class.getName(),
                "/run/dht/nodes");
        String output = nat.run(node, Stream.concat(java, Stream.of(arguments)).toArray(String[]::new));
        Figures.report(
                "DHT, eight keys from " + arguments[0] + ": " + output.strip().replace("\n", "; "));
        return output;
    }
}
