package dev.weft.agent.reconcile;

import dev.weft.agent.os.CommandException;
import dev.weft.agent.os.MachineException;
import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.os.network.LinkState;
import dev.weft.agent.reconcile.plan.Actual;
import dev.weft.agent.reconcile.tunnel.HandshakeTimes;
import dev.weft.agent.reconcile.tunnel.SteadyTime;
import dev.weft.agent.wireguard.UserSpaceAnswer;
import dev.weft.agent.wireguard.WireGuardDump;
import dev.weft.agent.wireguard.WireGuardState;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads the interface as it is. It starts {@code wg} only where WireGuard does not answer directly. */
final class ActualReader {
    /** Not every change of a link shows by an event. */
    static final long LINK_KNOWN_MILLIS = 15_000;

    private final Machine machine;
    private final String name;
    private final SteadyTime time;
    private final HandshakeTimes handshakes = new HandshakeTimes();
    private final UserSpaceAnswer userSpaceAnswer = new UserSpaceAnswer();
    private volatile int index;
    private volatile boolean carriesIpv6 = true;
    /** Something about the link has happened since it was read last. */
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
     * The same for those who look often: the link is read only when it may have changed, by what the kernel has told.
     */
    Actual readOften() {
        LinkState link = known;
        boolean isSame = link != null
                && !hasChanged
                // Of changes to these nobody tells.
                && !link.forwards()
                && link.rules().isEmpty()
                && time.monotonicMillis() - knownSinceMillis < LINK_KNOWN_MILLIS;
        return link != null && isSame ? Actual.of(link, wireguard()) : read();
    }

    /** The kernel has told that the link, its addresses or routes are changing. */
    void linkChanges() {
        hasChanged = true;
    }

    /** Without WireGuard's half. */
    Actual readLink() {
        return link().map(state -> Actual.of(state, WireGuardState.empty())).orElse(Actual.absent());
    }

    /** By which the kernel knew the interface when it was read last; 0 when there was none. */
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

    /** WireGuard's half alone, for those who look often. Its handshakes are told by the steady clock. */
    WireGuardState wireguard() {
        WireGuardState told = told();
        return new WireGuardState(
                told.publicKey(),
                told.listenPort(),
                handshakes.steady(told.peers(), time.epochSeconds(), time.setAheadSeconds()),
                told.malformed());
    }

    private WireGuardState told() {
        return machine.userSpaceWireguard(name)
                .map(userSpaceAnswer::parse)
                .or(() -> machine.kernelWireguard(name))
                .orElseGet(this::fromDump);
    }

    private WireGuardState fromDump() {
        try {
            return WireGuardDump.parse(machine.wireguardDump(name));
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
