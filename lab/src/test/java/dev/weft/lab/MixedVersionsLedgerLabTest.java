package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weft.controlplane.EarlierVersion;
import dev.weft.controlplane.LongForm;
import dev.weft.lab.process.Launcher;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each released version decides all that it can. Today's then reads that ledger, and finds the same in force. Version
 * 0.1 had only members, which {@link MixedVersionsLabTest} compares.
 */
@Tag("lab")
@Timeout(300)
@LongForm
class MixedVersionsLedgerLabTest {
    private static final Map<String, List<String>> COMPARED = Map.of(
            "members", List.of("id", "name", "admin", "role", "meshIp4", "meshIp6"),
            "rules", List.of("id", "text"),
            "guests", List.of("name", "publicKey", "addresses", "expires"),
            "names", List.of("name", "addresses"),
            "routes", List.of("range", "approvedBy"));

    static List<String> versions() {
        return EarlierVersion.since("0.2");
    }

    @ParameterizedTest
    @MethodSource("versions")
    void storedLedgerKeepsItsMeaning(String version, @TempDir Path scratch) {
        boolean hasOwners = !version.equals("0.2");
        try (LivingNetwork network =
                new LivingNetwork("ledgers", 4, scratch, new Launcher(EarlierVersion.weft(version)))) {
            decide(network, hasOwners);
            List<String> lists = hasOwners ? List.copyOf(COMPARED.keySet()) : List.of("members", "rules");
            Map<String, JsonNode> before = read(network, lists);
            List.of(1, 2, 3, 4).forEach(network::powerOff);

            network.runFromNowOn(Launcher.find());
            network.start(1);

            Map<String, JsonNode> after = read(network, lists);
            before.forEach((list, elements) -> {
                assertThat(elements).as(list).isNotEmpty().hasSameSizeAs(after.get(list));
                for (int index = 0; index < elements.size(); index++) {
                    JsonNode then = elements.get(index);
                    JsonNode now = after.get(list).get(index);
                    assertThat(COMPARED.get(list).stream().filter(then::has))
                            .hasSizeGreaterThan(1)
                            .allSatisfy(field -> assertThat(now.get(field))
                                    .as(list + " " + field)
                                    .isEqualTo(then.get(field)));
                    assertThat(isRevoked(now)).isEqualTo(isRevoked(then));
                }
            });
            assertThat(after.get("members"))
                    .filteredOn(MixedVersionsLedgerLabTest::isRevoked)
                    .hasSize(1);
            assertThat(network.agent(1).get("/v1/status", JsonNode.class).toString())
                    .doesNotContain("decisions-conflict");
        }
    }

    private static boolean isRevoked(JsonNode member) {
        return member.path("status").asText().equals("revoked");
    }

    private static void decide(LivingNetwork network, boolean hasOwners) {
        network.install(2, 1, true);
        network.install(3, 2, false);
        network.install(4, 2, false);
        network.weft(2, "revoke", "node4", "--yes");
        network.weft(1, "rules", "apply", network.file("deny node3 to node1"));
        network.weft(1, "rules", "apply", network.file("deny node3 to node2 port 7001"));
        if (hasOwners) {
            network.weft(1, "role", "set", "node2", "owner");
            network.weft(1, "role", "set", "node3", "admin");
            network.weft(1, "role", "set", "node3", "member");
            network.weft(1, "role", "set", "node3", "admin");
            network.weft(1, "name", "add", "nas", "192.168.1.20");
            network.weft(1, "name", "add", "printer", "192.168.1.21");
            network.weft(1, "route", "add", "192.168.1.0/24");
            network.weft(1, "guest", "add", "phone", "--endpoint", "198.18.0.1", "--output", "-");
            awaitSameLedger(network);
            network.weft(2, "name", "remove", "nas");
            network.weft(2, "name", "remove", "printer");
            network.weft(2, "name", "add", "nas", "192.168.1.22");
        }
        awaitSameLedger(network);
    }

    private static void awaitSameLedger(LivingNetwork network) {
        network.await(
                1,
                "both hold the same ledger",
                () -> network.status(1)
                        .ledger()
                        .digest()
                        .equals(network.status(2).ledger().digest()));
    }

    private static Map<String, JsonNode> read(LivingNetwork network, List<String> lists) {
        return lists.stream()
                .collect(Collectors.toMap(
                        list -> list,
                        list -> network.agent(1)
                                .get("/v1/" + list, JsonNode.class)
                                .path(list)));
    }
}
