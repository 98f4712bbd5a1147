package dev.weft.agent.reconcile;

import dev.weft.agent.finding.Code;
import dev.weft.agent.finding.Health;
import dev.weft.agent.kernel.InterfaceConfig;
import dev.weft.agent.os.CommandException;
import dev.weft.agent.os.CommandRunner;
import dev.weft.agent.os.ProcessRunner;
import dev.weft.agent.os.SteadyTime;
import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.os.machine.UserSpaceWireGuard;
import dev.weft.agent.wireguard.PeerState;
import dev.weft.agent.wireguard.WireGuardDump;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.identity.IdentityKeys;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.time.Clock;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * An isolated machine with its own network, mount and PID namespaces (mount, because wireguard-go keeps all sockets in
 * one folder). A {@code cat} process holds them. It exits with the test, however the test ends, and everything inside
 * dies with it.
 */
final class NamespaceNode implements AutoCloseable {
    private static final String SETUP =
            "mount --make-rprivate / && mount -t tmpfs tmpfs /run && mkdir /run/wireguard && echo ready && exec cat";

    final int number;
    final PublicKey32 key;
    final String privateKey;
    final Path keyFile;
    final List<List<String>> commands = Collections.synchronizedList(new ArrayList<>());
    private final Process holder;
    private final long pid;
    private final ProcessRunner inside;
    private final NamespaceNetwork network;
    private final Path sockets;

    NamespaceNode(int number, Path folder) throws IOException {
        this.number = number;
        holder = new ProcessBuilder(
                        "unshare",
                        "--mount",
                        "--net",
                        "--pid",
                        "--fork",
                        "--kill-child",
                        "--mount-proc",
                        "sh",
                        "-c",
                        SETUP)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        if (holder.getInputStream().read() != 'r') {
            holder.destroyForcibly();
            throw new IOException("no namespace could be made: the tests of the group 'lab' need root");
        }
        pid = holder.toHandle().children().findFirst().orElseThrow().pid();
        inside = ProcessRunner.local()
                .withPrefix(List.of("nsenter", "-t", String.valueOf(pid), "--net", "--mount", "--pid"));
        network = new NamespaceNetwork(pid);
        sockets = Path.of("/proc/" + pid + "/root/run/wireguard");
        privateKey = ProcessRunner.local().run(List.of("wg", "genkey")).strip();
        key = PublicKey32.parse(
                ProcessRunner.local().run(List.of("wg", "pubkey"), privateKey).strip());
        keyFile = Files.createFile(
                Files.createDirectories(
                                folder.resolve("node" + number),
                                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")))
                        .resolve(IdentityKeys.WIREGUARD_FILE),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(keyFile, privateKey + "\n", StandardCharsets.US_ASCII);
        run("ip", "link", "set", "lo", "up");
    }

    NamespaceNetwork network() {
        return network;
    }

    /** Links two nodes with a veth pair. Each interface is named after the node at the other end. */
    static void connect(NamespaceNode one, NamespaceNode other) {
        ProcessRunner network =
                ProcessRunner.local().withPrefix(List.of("nsenter", "-t", String.valueOf(one.pid), "--net"));
        network.run(List.of(
                "ip",
                "link",
                "add",
                "to" + other.number,
                "type",
                "veth",
                "peer",
                "name",
                "to" + one.number,
                "netns",
                String.valueOf(other.pid)));
        for (NamespaceNode node : List.of(one, other)) {
            NamespaceNode far = node == one ? other : one;
            node.run("ip", "addr", "add", node.underlay(far) + "/24", "dev", "to" + far.number);
            node.run("ip", "link", "set", "to" + far.number, "up");
        }
    }

    String underlay(NamespaceNode far) {
        int cable = Math.min(number, far.number) * 16 + Math.max(number, far.number);
        return "198.18." + cable + "." + number;
    }

    /** This node as another one sees it. */
    Member seenBy(NamespaceNode viewer, MemberStatus status) {
        String address = this == viewer ? "198.18.0.1" : underlay(viewer);
        return Worlds.member(number, status, key, Endpoint.parse(address + ":51820"));
    }

    Member seenBy(NamespaceNode viewer, List<String> endpoints) {
        Member member = seenBy(viewer, MemberStatus.ALIVE);
        return Worlds.withEndpoints(
                member, endpoints.stream().map(Endpoint::parse).toList());
    }

    InterfaceConfig configWithMtuOfUnderlay() {
        return config(25).withMtu(InterfaceConfig.MTU_OF_UNDERLAY);
    }

    InterfaceConfig config(int keepaliveSeconds) {
        return config("wg0", keepaliveSeconds);
    }

    InterfaceConfig config(String interfaceName, int keepaliveSeconds) {
        return new InterfaceConfig(interfaceName, 51820, keyFile, 1420, key, keepaliveSeconds, false);
    }

    /** The findings of the latest reconciler. */
    Health health = new Health();

    Reconciler reconciler(InterfaceConfig config, Machine machine, Clock clock, long pollMillis) {
        health = new Health();
        return new Reconciler(machine, Worlds.settings(config), health, clock, pollMillis);
    }

    ReconcilePass reconcilePass(InterfaceConfig config) {
        return new ReconcilePass(machine(), Worlds.settings(config), new Health(), new SteadyTime(Clock.system()));
    }

    /** Why the interface is not as desired; empty if it is. */
    String problem() {
        return health.evidence(Code.INTERFACE_BROKEN);
    }

    Machine machine() {
        return machine(inside);
    }

    Machine machine(ProcessRunner runner) {
        CommandRunner recording = new CommandRunner() {
            @Override
            public String run(List<String> command, String input) {
                commands.add(command);
                return runner.run(command, input);
            }

            @Override
            public boolean has(String program) {
                return runner.has(program);
            }
        };
        return new Machine(recording, network, this::nudge, new UserSpaceWireGuard(sockets));
    }

    /** The CPU time of all processes in the node, such as wireguard-go. */
    double cpuSeconds() {
        return holder.toHandle()
                .descendants()
                .mapToDouble(process -> process.info()
                                .totalCpuDuration()
                                .orElse(java.time.Duration.ZERO)
                                .toNanos()
                        / 1e9)
                .sum();
    }

    /** Whether the interface is provided by wireguard-go rather than the kernel. */
    boolean hasWireguardGo() {
        return Files.exists(sockets.resolve("wg0.sock"));
    }

    ProcessRunner runner() {
        return inside;
    }

    /** Does the same as the agent's nudger, from inside the namespace. */
    private void nudge(List<InetAddress> addresses) {
        List<String> command = new ArrayList<>(
                List.of("bash", "-c", "for address; do echo -n x >/dev/udp/$address/9; done 2>/dev/null", "nudge"));
        addresses.forEach(address -> command.add(address.getHostAddress()));
        try {
            inside.run(command);
        } catch (CommandException e) {
            // Ignored, as in the real nudger: the handshakes show whether it worked.
        }
    }

    String run(String... command) {
        return inside.run(List.of(command));
    }

    boolean pings(InetAddress address) {
        try {
            run("ping", "-n", "-c", "1", "-W", "0.1", address.getHostAddress());
            return true;
        } catch (CommandException e) {
            return false;
        }
    }

    Optional<PeerState> peer(NamespaceNode other) {
        return Optional.ofNullable(
                WireGuardDump.parse(run("wg", "show", "wg0", "dump")).peers().get(other.key));
    }

    List<IpPrefix> addresses() {
        return machine().link("wg0").stream()
                .flatMap(state -> state.link().addresses().stream())
                .filter(prefix -> !prefix.address().isLinkLocalAddress())
                .sorted()
                .toList();
    }

    boolean hasInterface() {
        return machine().link("wg0").isPresent();
    }

    /** The kernel's index of the interface, or 0 if it does not exist. */
    int interfaceIndex() {
        return machine().link("wg0").map(state -> state.link().index()).orElse(0);
    }

    List<String> wireguardProcesses() {
        return run("ps", "-eo", "pid,stat,comm")
                .lines()
                .map(String::strip)
                .filter(line -> line.endsWith("wireguard-go") && !line.contains(" Z"))
                .map(line -> line.substring(0, line.indexOf(' ')))
                .toList();
    }

    /** Simulates a crash of wireguard-go. With kernel WireGuard, deletes the interface instead. */
    void killWireguard() {
        List<String> processes = wireguardProcesses();
        if (processes.isEmpty()) {
            run("ip", "link", "delete", "wg0");
        }
        processes.forEach(process -> run("kill", "-9", process));
    }

    @Override
    public void close() {
        network.close();
        holder.descendants().forEach(ProcessHandle::destroyForcibly);
        holder.destroyForcibly();
        try {
            holder.waitFor(10, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
