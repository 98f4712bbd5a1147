package dev.weft.agent.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.os.CommandRunner;
import dev.weft.agent.os.SteadyTime;
import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.os.machine.UserSpaceWireGuard;
import dev.weft.agent.os.netlink.Netlink;
import dev.weft.agent.reconcile.Worlds;
import dev.weft.controlplane.time.Clock;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InterfaceReaderTest {

    @Test
    void wgIsAskedWhereNoWireguardGoAnswers(@TempDir Path empty) {
        List<List<String>> commands = new ArrayList<>();
        CommandRunner wg = new CommandRunner() {
            @Override
            public String run(List<String> command, String input) {
                commands.add(command);
                return "(hidden)\t" + Worlds.key(1) + "\t51820\toff\n";
            }

            @Override
            public boolean has(String program) {
                return true;
            }
        };
        Machine machine = new Machine(wg, new Netlink(), addresses -> {}, new UserSpaceWireGuard(empty));
        assertThat(new InterfaceReader(machine, "wg0", new SteadyTime(Clock.system()))
                        .wireguard()
                        .publicKey())
                .contains(Worlds.key(1));
        assertThat(commands).containsExactly(List.of("wg", "show", "wg0", "dump"));
    }
}
