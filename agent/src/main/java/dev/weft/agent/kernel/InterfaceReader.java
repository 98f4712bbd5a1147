package dev.weft.agent.kernel;

import dev.weft.agent.os.CommandException;
import dev.weft.agent.os.MachineException;
import dev.weft.agent.os.SteadyTime;
import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.os.machine.UserSpaceWireGuard;
import dev.weft.agent.os.network.LinkState;
import dev.weft.agent.os.network.NetworkChange;
import dev.weft.agent.wireguard.HandshakeTimes;
import dev.weft.agent.wireguard.WireGuardState;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Reads an interface's actual state. Starts {@code wg} only if WireGuard does not respond directly. */
public final class InterfaceReader {
    private final Machine machine;
    private final String name;
    private final SteadyTime time;
    private final HandshakeTimes handshakes = new HandshakeTimes();
    private volatile int index;
    private Optional<LinkState> link = Optional.empty();

    public InterfaceReader(Machine machine, String name, SteadyTime time) {
        this.time = time;
        this.machine = machine;
        this.name = name;
    }

    /** @param readsLink false to take the link as it was last read, and ask only WireGuard */
    ActualInterface read(boolean readsLink) {
        if (readsLink) {
            link = readState();
        }
        if (link.isEmpty()) {
            return ActualInterface.ABSENT;
        }
        try {
            return ActualInterface.of(link.get(), wireguard(), "");
        } catch (MachineException e) {
            return ActualInterface.of(link.get(), WireGuardState.empty(), String.valueOf(e.getMessage()));
        }
    }

    /** Reads only the link, without the WireGuard state. */
    public ActualInterface readLink() {
        return readState()
                .map(state -> ActualInterface.of(state, WireGuardState.empty(), ""))
                .orElse(ActualInterface.ABSENT);
    }

    private Optional<LinkState> readState() {
        Optional<LinkState> state = machine.link(name);
        index = state.map(found -> found.link().index()).orElse(0);
        return state;
    }

    /** Whether a change that the kernel reports may be one of this interface. */
    public boolean isConcernedBy(NetworkChange change) {
        return change.concerns(name, index);
    }

    /** Reads only the WireGuard state, for frequent polling. Handshake times are converted to the steady clock. */
    public WireGuardState wireguard() {
        WireGuardState state = readDevice();
        return new WireGuardState(
                state.publicKey(),
                state.listenPort(),
                handshakes.steady(state.peers(), time.epochSeconds(), time.clockOffsetSeconds()),
                state.malformed());
    }

    private WireGuardState readDevice() {
        try {
            return machine.wireguard(name).read();
        } catch (CommandException e) {
            Path socket = UserSpaceWireGuard.socket(name);
            if (Files.exists(socket) && !Files.isWritable(socket)) {
                throw new MachineException(
                        "no permission to configure WireGuard on " + name + ": its wireguard-go was started by another"
                                + " user; run the agent as that user, or as root",
                        e);
            }
            throw new MachineException(
                    "interface " + name + " exists but does not answer as WireGuard (" + e.errorOutput()
                            + "): delete it (ip link delete " + name + ") if nobody needs it,"
                            + " or give the mesh another interface with 'weft config set interface wg1'",
                    e);
        }
    }
}
