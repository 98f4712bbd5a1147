package dev.weft.agent.os.machine;

import dev.weft.agent.os.ChangesKernel;
import dev.weft.agent.os.CommandException;
import dev.weft.agent.os.CommandRunner;
import dev.weft.agent.os.MachineException;
import dev.weft.agent.os.PortHolder;
import dev.weft.agent.os.Privileges;
import dev.weft.agent.os.ProcessRunner;
import dev.weft.agent.os.ProgramMissingException;
import dev.weft.agent.os.network.Link;
import dev.weft.agent.os.network.LinkState;
import dev.weft.agent.os.network.LocalAddresses;
import dev.weft.agent.os.network.NetworkState;
import dev.weft.agent.os.network.Route;
import dev.weft.agent.os.network.SourceAddresses;
import dev.weft.agent.wireguard.UserSpaceAnswer;
import dev.weft.agent.wireguard.WireGuardState;
import dev.weft.controlplane.identity.IpPrefix;
import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** The network of this machine, or of the namespace that the runner acts in. */
public final class Machine {
    private final CommandRunner runner;
    private final NetworkState network;
    private final Nudger nudger;
    private final UserSpaceWireGuard userSpace;
    private final UserSpaceAnswer userSpaceAnswer = new UserSpaceAnswer();
    private final FilterTables tables;
    private final InterfaceMaker maker;
    private final SourceAddresses sources;

    private final Function<String, Optional<WireGuardState>> kernel;

    /** Creates a machine that reads the kernel's WireGuard only through {@code wg}. */
    public Machine(CommandRunner runner, NetworkState network, Nudger nudger, UserSpaceWireGuard userSpace) {
        this(runner, network, nudger, userSpace, name -> Optional.empty());
    }

    private Machine(
            CommandRunner runner,
            NetworkState network,
            Nudger nudger,
            UserSpaceWireGuard userSpace,
            Function<String, Optional<WireGuardState>> kernel) {
        this.kernel = kernel;
        this.runner = runner;
        this.network = network;
        this.nudger = nudger;
        this.userSpace = userSpace;
        this.tables = new FilterTables(runner, network);
        this.maker = new InterfaceMaker(runner, network);
        this.sources = new SourceAddresses(network);
    }

    /** The local machine. */
    public static Machine local() {
        return local(ProcessRunner.local());
    }

    /** The local machine, with programs run by {@code runner}. */
    public static Machine local(CommandRunner runner) {
        KernelAccess kernel = KernelAccess.open();
        return new Machine(
                runner, kernel.network(), new DatagramNudger(), UserSpaceWireGuard.local(), kernel.wireguard());
    }

    /** @throws MachineException when a privilege or a program that the agent needs is missing */
    public void requireReady() {
        Privileges.requireNetAdmin();
        for (String program : List.of("ip", "wg")) {
            if (!runner.has(program)) {
                throw new ProgramMissingException(program);
            }
        }
    }

    public NetworkState network() {
        return network;
    }

    /** All interfaces. */
    public List<Link> links() {
        return network.links();
    }

    /** The unicast routes of all tables, IPv4 and IPv6; of many thousands, only those that tell most. */
    public List<Route> routes() {
        return network.routes();
    }

    /**
     * The addresses at which peers may reach this machine, best first; see {@link LocalAddresses}.
     *
     * @param reached addresses of peers that respond
     * @param meshInterface the name of the mesh interface
     */
    public List<InetAddress> localAddresses(Collection<InetAddress> reached, String meshInterface) {
        List<Link> links = network.links();
        return LocalAddresses.find(links, sources.find(links, reached), meshInterface);
    }

    /** Whether the kernel forwards IPv6 packets; an interface's own flag does not indicate this. */
    public boolean passesIpv6() {
        return network.passesIpv6();
    }

    /** An interface and its routes. Empty when there is no such interface. */
    public Optional<LinkState> link(String name) {
        return network.link(name);
    }

    /** Whether an interface may have IPv6 addresses; true if it does not exist yet. */
    public boolean carriesIpv6(String name) {
        return network.link(name).map(state -> state.link().carriesIpv6()).orElse(true);
    }

    /** Creates a WireGuard interface in the kernel, falling back to wireguard-go. */
    @ChangesKernel
    public void createInterface(String name) {
        maker.create(name);
    }

    /** Deletes an interface; its wireguard-go process, if any, exits by itself. */
    @ChangesKernel
    public void deleteInterface(String name) {
        runner.run(List.of("ip", "link", "delete", "dev", name));
    }

    /** The agent's nftables tables. */
    public FilterTables filterTables() {
        return tables;
    }

    /** TCP connections with machines in these networks. */
    public List<Connection> connections(Collection<IpPrefix> networks) {
        return OpenConnections.tcp(runner, networks);
    }

    /** The UDP ports on which machines in these networks may have begun a flow. */
    public Set<Integer> udpServers(Collection<IpPrefix> networks) {
        return OpenConnections.udpServers(runner, networks);
    }

    /** Sets an interface down without starting a program; does nothing if it is down or missing. */
    @ChangesKernel
    public void switchOff(String name) {
        network.link(name)
                .filter(state -> state.link().up())
                .ifPresent(state -> network.switchOff(state.link().index()));
    }

    /** Looks up which program holds a port. */
    public PortHolder ports() {
        return new PortHolder(runner);
    }

    /**
     * Explains a failed interface command to the user: if the port is taken, names the port, its holder and the
     * setting.
     */
    public MachineException explain(CommandException failure, String name, int listenPort, String setting) {
        // While the interface is up at that port, it is the holder itself.
        Optional<String> holder = listensAt(name, listenPort) ? Optional.empty() : ports().ofUdp(listenPort, name);
        return holder.isPresent()
                ? new MachineException(PortHolder.text(listenPort, holder, setting), failure)
                : failure;
    }

    private boolean listensAt(String name, int port) {
        try {
            return network.link(name).filter(state -> state.link().up()).isPresent()
                    && wireguard(name).read().listenPort() == port;
        } catch (MachineException e) {
            return false;
        }
    }

    /**
     * Runs several {@code ip} commands in one process. If one fails, the others still run.
     *
     * @param options such as the address family, which routing rules need
     */
    @ChangesKernel
    public void ip(List<String> options, List<String> commands) {
        List<String> program = new ArrayList<>(List.of("ip"));
        program.addAll(options);
        program.addAll(List.of("-force", "-batch", "-"));
        runner.run(program, String.join("\n", commands) + "\n");
    }

    /** The WireGuard behind an interface. Do not cache it, since the interface may have been replaced. */
    public WireGuardDevice wireguard(String name) {
        WireGuardDevice inKernel = new KernelDevice(name, runner, network, kernel);
        return userSpace.hasSocket(name) ? new UserSpaceDevice(name, userSpace, userSpaceAnswer, inKernel) : inKernel;
    }

    /** See {@link StandInSocket}. */
    public StandInSocket openStandIn() throws IOException {
        return nudger.openStandIn();
    }

    /** Sends a small datagram to each mesh address. */
    public void nudge(List<InetAddress> meshAddresses) {
        if (!meshAddresses.isEmpty()) {
            nudger.nudge(meshAddresses);
        }
    }
}
