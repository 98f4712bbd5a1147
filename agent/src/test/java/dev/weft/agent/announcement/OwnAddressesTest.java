package dev.weft.agent.announcement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.config.AgentConfigReader;
import dev.weft.agent.testing.FakeKernel;
import dev.weft.agent.testing.Samples;
import dev.weft.controlplane.DataPath;
import dev.weft.controlplane.Endpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OwnAddressesTest {
    private int moves;

    @Test
    void addressesAreReadAgainOnlyWhenTheyMayHaveChanged(@TempDir Path folder) throws IOException {
        FakeKernel kernel = new FakeKernel();
        kernel.plugIn("eth0", "198.18.0.1/24");
        Path settings = Files.writeString(folder.resolve("weft.toml"), "");
        FactsSource facts = new FactsSource(AgentConfigReader.read(settings, "node1"), Samples.key(1));
        OwnAddresses own = new OwnAddresses(kernel.machine(), facts, () -> DataPath.NONE, () -> moves++);
        assertThat(own.now()).containsExactly(Endpoint.parseAddress("198.18.0.1"));

        kernel.type("ip addr del 198.18.0.1/24 dev eth0");
        kernel.type("ip addr add 198.18.0.2/24 dev eth0");
        assertThat(own.now()).containsExactly(Endpoint.parseAddress("198.18.0.1"));
        assertThat(moves).isZero();

        own.mayHaveChanged();
        assertThat(own.now()).containsExactly(Endpoint.parseAddress("198.18.0.2"));
        assertThat(moves).isEqualTo(1);
    }
}
