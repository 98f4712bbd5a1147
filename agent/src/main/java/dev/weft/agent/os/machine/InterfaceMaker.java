package dev.weft.agent.os.machine;

import dev.weft.agent.os.ChangesKernel;
import dev.weft.agent.os.CommandException;
import dev.weft.agent.os.CommandRunner;
import dev.weft.agent.os.InstallHint;
import dev.weft.agent.os.MachineException;
import dev.weft.agent.os.TunDevice;
import dev.weft.agent.os.network.NetworkState;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates a WireGuard interface: in the kernel if possible, otherwise with wireguard-go.
 *
 * <p>wireguard-go daemonizes itself, with /dev/null as its streams, but stays in its parent's session; {@code setsid}
 * gives it its own. It therefore outlives the agent however that is killed, and a restarted agent finds the interface
 * unchanged. When wireguard-go dies, the kernel removes its interface, and the next pass recreates it. A new
 * wireguard-go replaces any stale socket file. It opens its socket before daemonizing, so callers need not wait for the
 * socket.
 */
final class InterfaceMaker {
    private static final Logger LOG = LoggerFactory.getLogger(InterfaceMaker.class);

    private final CommandRunner runner;
    private final NetworkState network;

    InterfaceMaker(CommandRunner runner, NetworkState network) {
        this.runner = runner;
        this.network = network;
    }

    @ChangesKernel
    void create(String name) {
        if (network.createWireGuard(name)) {
            created(name, "kernel");
        } else {
            createInUserSpace(name);
        }
    }

    private static void created(String name, String backend) {
        LOG.atInfo()
                .addKeyValue("interface", name)
                .addKeyValue("backend", backend)
                .log("interface.created");
    }

    private void createInUserSpace(String name) {
        if (!runner.has("wireguard-go")) {
            throw new MachineException("this kernel has no WireGuard and wireguard-go is not installed: "
                    + InstallHint.of("wireguard-go") + ", or a kernel with the wireguard module");
        }
        try {
            runner.run(List.of("setsid", "wireguard-go", name));
        } catch (CommandException e) {
            throw TunDevice.problem(TunDevice.PATH)
                    .map(problem -> new MachineException(problem, e))
                    .orElse(e);
        }
        created(name, "wireguard-go, because the kernel has no WireGuard");
    }
}
