package dev.weft.agent.os.machine;

import dev.weft.agent.os.CommandException;
import dev.weft.agent.os.CommandRunner;
import dev.weft.agent.os.MachineException;
import dev.weft.agent.os.PortHolder;
import dev.weft.agent.os.Privileges;
import dev.weft.agent.os.ProcessRunner;
import dev.weft.agent.os.ProgramMissingException;
import dev.weft.agent.os.netlink.KernelWireGuard;
import dev.weft.agent.os.netlink.Netlink;
import dev.weft.agent.os.network.IpPrefix;
import dev.weft.agent.os.network.Link;
import dev.weft.agent.os.network.LinkState;
import dev.weft.agent.os.network.LocalAddresses;
import dev.weft.agent.os.network.NetworkChange;
import dev.weft.agent.os.network.NetworkState;
import dev.weft.agent.os.network.Route;
import dev.weft.agent.os.network.Rule;
import dev.weft.agent.os.network.SourceAddresses;
import dev.weft.agent.wireguard.WireGuardState;
import dev.weft.controlplane.identity.IdentityKeys;
import dev.weft.controlplane.identity.KeyFileException;
import dev.weft.controlplane.identity.PrivateKey32;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The network of this machine, or of the namespace that the runner acts in. */
public final class Machine {
    private final CommandRunner runner;
    private final NetworkState network;
    private final Nudger nudger;
    private final UserSpaceWireGuard userSpace;
    private final InterfaceMaker maker;
    private final SourceAddresses sources;

    private final Function<String, Optional<WireGuardState>> kernel;

    /** A machine whose kernel is asked about WireGuard by {@code wg} alone. */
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
        this.maker = new InterfaceMaker(runner, network);
        this.sources = new SourceAddresses(network);
    }

    /** This very machine. */
    public static Machine local() {
        return local(ProcessRunner.local());
    }

    /** This very machine, its programs run by somebody. */
    public static Machine local(CommandRunner runner) {
        return new Machine(
                runner, new Netlink(), new DatagramNudger(), UserSpaceWireGuard.local(), new KernelWireGuard()::read);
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

    /** All interfaces. */
    public List<Link> links() {
        return network.links();
    }

    /** All unicast routes of all tables, IPv4 and IPv6. */
    public List<Route> routes() {
        return network.routes();
    }

    /**
     * Under which addresses others may reach this machine, best first; see {@link LocalAddresses}.
     *
     * @param reached addresses of others that answer
     * @param meshInterface the name of the mesh interface
     */
    public List<InetAddress> localAddresses(Collection<InetAddress> reached, String meshInterface) {
        List<Link> links = network.links();
        return LocalAddresses.find(links, sources.find(links, reached), meshInterface);
    }

    /**
     * How large a packet to that address may be, as far as the kernel knows. Nothing is sent. Empty when there is no
     * way.
     */
    public OptionalInt mtuTo(InetAddress address) {
        return network.mtuTo(address);
    }

    /** Whether a route leads to that address. Nothing is sent. */
    public boolean hasRouteTo(InetAddress address) {
        return network.sourceTo(address).isPresent();
    }

    /** Whether the kernel passes on packets of IPv6; an interface's own flag says nothing of that. */
    public boolean passesIpv6() {
        return network.passesIpv6();
    }

    /** An interface and its routes. Empty when there is no such interface. */
    public Optional<LinkState> link(String name) {
        return network.link(name);
    }

    /** Whether an interface may have IPv6 addresses; so it is of one that is not there yet. */
    public boolean carriesIpv6(String name) {
        return network.link(name).map(state -> state.link().carriesIpv6()).orElse(true);
    }

    /** Tells of every change of the network until it is closed. */
    public AutoCloseable watch(Consumer<NetworkChange> listener) {
        return network.watch(listener);
    }

    /** Creates a WireGuard interface by the kernel, or else by wireguard-go. */
    public void createInterface(String name) {
        maker.create(name);
    }

    /** Deletes an interface; a wireguard-go behind it ends by itself. */
    public void deleteInterface(String name) {
        runner.run(List.of("ip", "link", "delete", "dev", name));
    }

    /** Whether the kernel passes on IPv4 packets that come in by the interface. */
    public void setForwarding(String name, boolean on) {
        network.setForwarding(name, on);
    }

    /** A table of nftables that is the agent's own. */
    public FilterTable filterTable(String name) {
        return new FilterTable(runner, network, name);
    }

    /** TCP connections with machines in these networks, as far as they are known. */
    public List<Connection> connections(Collection<IpPrefix> networks) {
        return OpenConnections.with(runner, networks);
    }

    /** Who holds which port. */
    public PortHolder ports() {
        return new PortHolder(runner);
    }

    /**
     * Why a command about an interface has failed, for people: a port that is taken is named, with its holder and the
     * setting.
     */
    public MachineException explain(CommandException failure, String name, int listenPort) {
        return failure.isAddressInUse()
                ? new MachineException(
                        PortHolder.text(listenPort, ports().ofUdp(listenPort, name), "listenPort"), failure)
                : failure;
    }

    /** Runs several {@code ip} commands by one process. When one fails, the others are still carried out. */
    public void ip(List<String> commands) {
        if (!commands.isEmpty()) {
            runner.run(List.of("ip", "-force", "-batch", "-"), String.join("\n", commands) + "\n");
        }
    }

    /** Adds or removes routing rules; {@code ip} takes those of one family at a time. */
    public void rules(String verb, List<Rule> rules) {
        for (boolean ipv4 : new boolean[] {true, false}) {
            String commands = rules.stream()
                    .filter(rule -> rule.ipv4() == ipv4)
                    .map(rule -> "rule " + verb + " " + rule.words() + (verb.equals("add") ? Rule.OWNER : "") + "\n")
                    .collect(Collectors.joining());
            if (!commands.isEmpty()) {
                runner.run(List.of("ip", ipv4 ? "-4" : "-6", "-force", "-batch", "-"), commands);
            }
        }
    }

    /**
     * What a WireGuard that is a process says of its interface; empty where none answers, and {@link #wireguardDump} is
     * to be asked. A line of it holds the private key: parse it, never show it.
     */
    public Optional<String> userSpaceWireguard(String name) {
        return userSpace.read(name);
    }

    /**
     * Gives a WireGuard interface its private key. No program has to read the file for it: a security profile may keep
     * {@code wg} from all that is not in its own folder.
     */
    public void setPrivateKey(String name, Path keyFile) {
        PrivateKey32 key;
        try {
            key = IdentityKeys.read(keyFile);
        } catch (KeyFileException e) {
            throw new MachineException(String.valueOf(e.getMessage()), e);
        }
        if (!userSpace.setPrivateKey(name, key) && !network.setPrivateKey(name, key)) {
            // It knows best what is wrong.
            runner.run(List.of("wg", "set", name, "private-key", keyFile.toString()));
        }
    }

    /**
     * Hands settings to a WireGuard that is a process, without starting another one.
     *
     * @return false where none takes them: {@link #wireguard} then does, or says what is wrong
     */
    public boolean setUserSpaceWireguard(String name, String lines) {
        return userSpace.set(name, lines);
    }

    /** What the kernel's WireGuard says of an interface; empty where {@link #wireguardDump} is to be asked. */
    public Optional<WireGuardState> kernelWireguard(String name) {
        return kernel.apply(name);
    }

    /** What {@code wg show NAME dump} prints. Its first line holds the private key: parse it, never show it. */
    public String wireguardDump(String name) {
        return runner.run(List.of("wg", "show", name, "dump"));
    }

    /** Runs one {@code wg} command. */
    public void wireguard(List<String> arguments) {
        runner.run(arguments);
    }

    /** Sends a small datagram to each mesh address. */
    public void nudge(List<InetAddress> meshAddresses) {
        if (!meshAddresses.isEmpty()) {
            nudger.nudge(meshAddresses);
        }
    }
}
