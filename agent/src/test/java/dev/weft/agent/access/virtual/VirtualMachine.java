package dev.weft.agent.access.virtual;

import dev.weft.agent.access.Machines;
import dev.weft.agent.config.AgentConfigReader;
import dev.weft.agent.daemon.AgentPaths;
import dev.weft.agent.daemon.RunningSettings;
import dev.weft.agent.daemon.SteppedAgent;
import dev.weft.agent.http.AgentServer;
import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.os.machine.UserSpaceWireGuard;
import dev.weft.agent.os.network.NetworkState;
import dev.weft.agent.testing.FakeKernel;
import dev.weft.agent.testing.Folders;
import dev.weft.agent.wireguard.PeerState;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.nodeplane.SteppedPlane;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One machine: its files, its kernel, and its agent while that runs. */
final class VirtualMachine {
    static final String MESH = "wg0";
    static final String GUESTS = "wg0-guests";
    static final String LAN = "lan0";

    final String label;
    final Path folder;
    final InetAddress uplink;
    final @Nullable InetAddress inLan;
    final FakeKernel kernel = new FakeKernel();
    private @Nullable SteppedAgent agent;
    private @Nullable AgentServer server;
    private SteppedPlane.@Nullable Wires wires;

    VirtualMachine(String label, int number, Path folder) {
        this.label = label;
        this.folder = folder;
        uplink = Endpoint.parseAddress("198.18.0." + number);
        kernel.plugIn("eth0", uplink.getHostAddress() + "/24");
        kernel.type("ip route add 0.0.0.0/0 via 198.18.0.254 dev eth0");
        int host = List.of(Machines.ROUTER, Machines.SERVER).indexOf(label);
        inLan = host < 0 ? null : Endpoint.parseAddress(Machines.LAN.replace("0/24", Integer.toString(2 + host)));
        if (inLan != null) {
            kernel.plugIn(LAN, inLan.getHostAddress() + "/24");
        }
    }

    Path socket() {
        return folder.resolve("run/weft.sock");
    }

    void start(String name, SteppedPlane.Wires wires) {
        AgentPaths paths = new AgentPaths(folder.resolve("state"), socket(), folder.resolve("weft.toml"));
        this.wires = wires;
        start(new RunningSettings(paths, AgentConfigReader.read(paths.configFile(), name), () -> name));
    }

    /** Does what the launcher does when a command has asked for it. */
    void restartIfAsked() {
        if (agent().isRestarting()) {
            stop();
            start(agent().settings());
        }
    }

    private void start(RunningSettings settings) {
        agent = new SteppedAgent(
                new SteppedPlane(folder.resolve("state"), Objects.requireNonNull(wires)), withRouteLookups(), settings);
        agent.start();
        server = AgentServer.start(agent, socket());
    }

    /** The fake kernel does not say where a packet would go, which an agent asks before it vouches for a caller. */
    private Machine withRouteLookups() {
        InvocationHandler lookups = (proxy, method, arguments) -> {
            if (method.getName().equals("leadsInto")) {
                return kernel.routesThrough((String) arguments[1]).stream()
                        .anyMatch(route -> route.destination().contains((InetAddress) arguments[0]));
            }
            try {
                return method.invoke(kernel, arguments);
            } catch (InvocationTargetException e) {
                throw e.getTargetException();
            }
        };
        NetworkState network = (NetworkState)
                Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {NetworkState.class}, lookups);
        return new Machine(kernel, network, addresses -> {}, new UserSpaceWireGuard(folder.resolve("absent")));
    }

    void maintain() {
        Objects.requireNonNull(server).maintain();
    }

    boolean runs() {
        return server != null;
    }

    boolean hasRun() {
        return agent != null;
    }

    /** The one that runs, or ran last. */
    SteppedAgent agent() {
        return Objects.requireNonNull(agent, label);
    }

    SteppedPlane plane() {
        return agent().controlPlane();
    }

    void stop() {
        if (server != null) {
            server.close();
            server = null;
            plane().close();
        }
    }

    Map<PublicKey32, PeerState> peers(String device) {
        return kernel.link(device).isEmpty()
                ? Map.of()
                : kernel.machine().wireguard(device).read().peers();
    }

    List<IpPrefix> addresses(String device) {
        return kernel.link(device).stream()
                .flatMap(state -> state.link().addresses().stream())
                .map(address -> IpPrefix.host(address.address()))
                .toList();
    }

    Optional<InetAddress> meshAddress() {
        return addresses(MESH).stream()
                .filter(IpPrefix::isIpv4)
                .<InetAddress>map(IpPrefix::address)
                .findFirst();
    }

    /** Whether WireGuard takes a packet with this source from the holder of the key. */
    boolean admits(String device, PublicKey32 key, InetAddress source) {
        PeerState peer = peers(device).get(key);
        return peer != null && peer.allowedIps().stream().anyMatch(range -> range.contains(source));
    }

    boolean accepts(Filter.Segment segment) {
        return new Filter(kernel.table("weft_" + MESH)).accepts(segment);
    }

    /** Replaces one of its folders with a copy of another. */
    void copy(String from, String to) {
        Folders.replace(folder.resolve(from), folder.resolve(to));
    }
}
