package dev.weft.agent.os.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.os.CommandRunner;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.IpPrefix;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class OpenConnectionsTest {
    private static final List<IpPrefix> MESH = List.of(IpPrefix.parse("10.86.0.0/16"), IpPrefix.parse("fd11::/48"));

    private final List<List<String>> commands = new ArrayList<>();

    private List<Connection> found(String established) {
        return OpenConnections.tcp(
                new CommandRunner() {
                    @Override
                    public String run(List<String> command, String input) {
                        commands.add(command);
                        return command.contains("-Hltn") ? """
                                LISTEN 0      128          0.0.0.0:22        0.0.0.0:*
                                LISTEN 0      4096               *:8080            *:*
                                """ : established;
                    }

                    @Override
                    public boolean has(String program) {
                        return true;
                    }
                },
                MESH);
    }

    @Test
    void portsDetermineWhichSideOpenedAConnection() {
        assertThat(found("""
                        ESTAB 0 0              10.86.1.17:22          10.86.1.18:50000
                        ESTAB 0 0      [::ffff:10.86.1.17]:8080 [::ffff:10.86.1.19]:50001
                        ESTAB 0 0          [fd11::1%wg0]:50002         [fd11::2]:443
                        CLOSE-WAIT 0 0    10.86.1.17:9000        10.86.1.18:50003
                        """))
                .containsExactly(
                        new Connection(Endpoint.parseAddress("10.86.1.18"), 50_000, 22, true),
                        new Connection(Endpoint.parseAddress("10.86.1.19"), 50_001, 8_080, true),
                        new Connection(Endpoint.parseAddress("fd11::2"), 443, 50_002, false),
                        new Connection(Endpoint.parseAddress("10.86.1.18"), 50_003, 9_000, true));
    }

    @Test
    void oneCommandSufficesWhenNoConnectionIsOpen() {
        assertThat(found("")).isEmpty();
        assertThat(commands).hasSize(1);
    }
}
