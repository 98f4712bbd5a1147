package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.LongForm;
import dev.weft.controlplane.identity.PublicKey32;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** node2 is restored from a backup that was made right after it joined. */
@Tag("lab")
@Timeout(300)
@LongForm
class RestoredKeysLabTest {
    private static final List<Integer> MEMBERS = List.of(1, 2);
    private static final int PHONE = 3;

    @TempDir
    private Path scratch;

    private static StateCopy joinAndBackUp(LivingNetwork network) {
        network.install(2, 1, false);
        network.stop(2);
        StateCopy backup = network.backUp(2);
        network.start(2);
        network.settle(MEMBERS);
        return backup;
    }

    private static String addPhone(Sites sites) {
        return sites.sh(1, "weft guest add phone --via node2 --endpoint 198.18.0.2 --output -");
    }

    private static void restore(LivingNetwork network, Sites sites, StateCopy backup) {
        network.settle(MEMBERS);
        Reboot.withoutAgent(network, sites, 2);
        backup.restore();
    }

    /** Begins a new session, as a phone does by itself once its old one has been silent for a while. */
    private static void connect(LivingNetwork network, Sites sites, String configuration) {
        sites.connectGuest(PHONE, configuration);
        sites.awaitPage(PHONE, Objects.requireNonNull(network.identity(1).meshIp4()), "node1");
    }

    private static String ledger(LivingNetwork network) {
        return network.agent(1).text("/v1/ledger");
    }

    @Test
    void guestConnectsToItsRestoredGateway() throws IOException {
        try (LivingNetwork network = new LivingNetwork("restored", PHONE, scratch);
                Sites sites = new Sites(network)) {
            StateCopy backup = joinAndBackUp(network);
            sites.serve(1, "node1", 80);
            String configuration = addPhone(sites);
            connect(network, sites, configuration);

            restore(network, sites, backup);
            network.start(2);
            network.settle(MEMBERS);

            connect(network, sites, configuration);
            assertThat(ledger(network)).doesNotContain("stranded-guests");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void restoredMemberReplacesItsRetiredKey(boolean startsAlone) {
        try (LivingNetwork network = new LivingNetwork("restored", PHONE, scratch);
                Sites sites = new Sites(network)) {
            StateCopy backup = joinAndBackUp(network);
            PublicKey32 retired = network.mesh.key(2);
            network.weft(2, "rotate-key");
            restore(network, sites, backup);

            if (startsAlone) {
                network.isolate(2);
            }
            network.start(2);
            network.heal();

            network.await(2, "the members reach each other", () -> network.mesh.pings(1, 2));
            assertThat(network.mesh.key(2)).isNotEqualTo(retired);
            assertThat(network.mesh.peers(1)).containsOnlyKeys(network.mesh.key(2));
        }
    }
}
