package dev.weft.agent.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.kernel.InterfaceConfig;
import dev.weft.agent.testing.StoredStates;
import dev.weft.controlplane.identity.Ipv4Range;
import dev.weft.controlplane.nodeplane.Enrolment;
import dev.weft.controlplane.nodeplane.NodePlane;
import dev.weft.controlplane.nodeplane.NodePlaneConfig;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReadableRelaysTest {
    @Test
    void aNewNetworkRefusesThemUnlessTheSettingsAllowThem(@TempDir Path state) throws IOException {
        Enrolment.found(state, "office", Ipv4Range.DEFAULT);
        assertThat(accepts(state, "")).isFalse();
        assertThat(accepts(state, "readableRelays = true")).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.1", "0.2", "0.3", "0.4", "0.5"})
    void anEarlierNetworkKeepsThemUnlessTheSettingsForbidThem(String version, @TempDir Path state) throws IOException {
        StoredStates.copy(version, "weft", state);
        assertThat(accepts(state, "")).isTrue();
        assertThat(accepts(state, "readableRelays = false")).isFalse();
    }

    private static boolean accepts(Path state, String settings) throws IOException {
        AgentConfig config = AgentConfigReader.read(Files.writeString(state.resolve("test.toml"), settings), "host");
        try (NodePlane plane = NodePlane.open(state, NodePlaneConfig.of(new InetSocketAddress(0)))) {
            return new InterfaceConfig(
                            "wg0", 1, state, 0, plane.wireguardPublicKey(), 0, false, config.readableRelays())
                    .acceptsReadableRelays(plane.snapshot().view());
        }
    }
}
