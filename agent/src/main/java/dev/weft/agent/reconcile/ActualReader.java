package dev.weft.agent.reconcile;

import dev.weft.agent.os.CommandException;
import dev.weft.agent.os.MachineException;
import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.os.network.LinkState;
import dev.weft.agent.reconcile.plan.Actual;
import dev.weft.agent.reconcile.tunnel.HandshakeTimes;
import dev.weft.agent.reconcile.tunnel.SteadyTime;
import dev.weft.agent.wireguard.WireGuardState;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads the interface's actual state. Starts {@code wg} only if WireGuard does not respond directly. */
final class ActualReader {
    /** Limits how long the link is cached, since not every change produces an event. */
    static final long LINK_KNOWN_MILLIS = 15_000;

    private final Machine machine;
    private final String name;
    private final SteadyTime time;
    private final HandshakeTimes handshakes = new HandshakeTimes();
    private volatile int index;
    private volatile boolean carriesIpv6 = true;
    /** Whether a link event has arrived since the last read. */
    private volatile boolean hasChanged = true;

    private @Nullable LinkState known;
    private long knownSinceMillis;

    ActualReader(Machine machine, String name, SteadyTime time) {
        this.time = time;
        this.machine = machine;
        this.name = name;
    }

    Actual read() {
        Optional<LinkState> link = link();
        return link.isEmpty() ? Actual.absent() : Actual.of(link.get(), wireguard());
    }

    /**
     * Like {@link #read}, for frequent polling: rereads the link only if it may have changed, going by kernel events.
     */
    Actual readOften() {
        LinkState link = known;
        boolean isSame = link != null
                && !hasChanged
                // Changes to these produce no event.
                && !link.forwards()
                && link.rules().isEmpty()
                && time.monotonicMillis() - knownSinceMillis < LINK_KNOWN_MILLIS;
        return link != null && isSame ? Actual.of(link, wireguard()) : read();
    }

    /** Called when the kernel reports a change to the link, its addresses or its routes. */
    void linkChanges() {
        hasChanged = true;
    }

    /** Reads only the link, without the WireGuard state. */
    Actual readLink() {
        return link().map(state -> Actual.of(state, WireGuardState.empty())).orElse(Actual.absent());
    }

    /** The kernel's interface index at the last read; 0 if there was no interface. */
    int index() {
        return index;
    }

    /** Whether the interface could have IPv6 addresses when it was read last. */
    boolean carriesIpv6() {
        return carriesIpv6;
    }

    private Optional<LinkState> link() {
        known = null;
        hasChanged = false;
        knownSinceMillis = time.monotonicMillis();
        Optional<LinkState> link = machine.link(name);
        known = link.orElse(null);
        index = link.map(state -> state.link().index()).orElse(0);
        carriesIpv6 = link.map(state -> state.link().carriesIpv6()).orElse(true);
        return link;
    }

    /** Reads only the WireGuard state, for frequent polling. Handshake times are converted to the steady clock. */
    WireGuardState wireguard() {
        WireGuardState state = readDevice();
        return new WireGuardState(
                state.publicKey(),
                state.listenPort(),
                handshakes.steady(state.peers(), time.epochSeconds(), time.setAheadSeconds()),
                state.malformed());
    }

    private WireGuardState readDevice() {
        try {
            return machine.wireguard(name).read();
        } catch (CommandException e) {
            if (e.errorOutput().contains("Permission denied")) {
                throw new MachineException(
                        "no permission to configure WireGuard on " + name + ": its wireguard-go was started by another"
                                + " user; run the agent as that user, or as root",
                        e);
            }
            throw new MachineException(
                    "interface " + name + " exists but does not answer as WireGuard (" + e.errorOutput()
                            + "): delete it (ip link delete " + name + ") if nobody needs it,"
                            + " or give the mesh another interface name in weft.toml",
                    e);
        }
    }
}
