package dev.weft.agent.access.virtual;

import static dev.weft.agent.access.virtual.VirtualMachine.GUESTS;
import static dev.weft.agent.access.virtual.VirtualMachine.MESH;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.access.GuestFile;
import dev.weft.agent.access.Machines;
import dev.weft.agent.dns.ResolverProbe;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.nodeplane.NodePlaneConfig;
import dev.weft.controlplane.nodeplane.SteppedPlane;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * {@link VirtualMachine}s of which all but {@link #CLOUD} are behind NATs that let only replies in. Only the control
 * plane's datagrams travel. A flow counts as open if both agents are in touch, and their kernels' peers and tables pass
 * it.
 */
final class NatSites implements AutoCloseable {
    static final String CLOUD = "cloud";
    static final String HOME = "home";
    static final String LAPTOP = "laptop";

    private static final long TICK_MILLIS = 500;
    private static final long MAPPING_MILLIS = 60_000;
    private static final long MAX_WAIT_MILLIS = 60_000;
    private static final InetAddress PRINTER = Endpoint.parseAddress("192.168.1.20");

    final Map<String, VirtualMachine> machines = new TreeMap<>();
    final Set<String> asleep = new HashSet<>();
    final Map<String, GuestFile> phones = new TreeMap<>();

    private final Path folder;
    private final boolean punches;
    private final Queue<Runnable> inFlight = new ArrayDeque<>();
    private final Map<List<InetAddress>, Long> mappedUntil = new HashMap<>();
    private int installed;

    /** @param punches whether two NATs allow a direct path */
    @SuppressWarnings("StaticAssignmentInConstructor") // the product pauses through a static method
    NatSites(Path folder, boolean punches) {
        this.folder = folder;
        this.punches = punches;
        VirtualTime.passing = millis -> {
            awake().forEach(name -> get(name).restartIfAsked());
            run(millis);
        };
    }

    VirtualMachine get(String name) {
        return Objects.requireNonNull(machines.get(name), name);
    }

    /** Puts a machine with an empty disk in the place of that name. */
    void install(String name, int host) {
        machines.put(
                name,
                new VirtualMachine(
                        name.equals(HOME) ? Machines.ROUTER : name, host, folder.resolve("m" + installed++)));
    }

    List<String> awake() {
        return machines.keySet().stream()
                .filter(name -> get(name).runs() && !asleep.contains(name))
                .toList();
    }

    void start(String name, String hostName) {
        get(name).start(hostName, new SteppedPlane.Wires() {
            @Override
            public void send(InetSocketAddress to, byte[] datagram) {
                mappedUntil.put(List.of(get(name).uplink, to.getAddress()), VirtualTime.millis + MAPPING_MILLIS);
                inFlight.add(() -> deliver(name, to, datagram));
            }

            @Override
            public void runUntil(BooleanSupplier condition) {
                assertThat(eventually(condition)).isTrue();
            }

            @Override
            public void settle() {
                run(2_000);
            }
        });
        run(2_000);
    }

    private void deliver(String from, InetSocketAddress to, byte[] datagram) {
        InetAddress source = get(from).uplink;
        boolean isReply = mappedUntil.getOrDefault(List.of(to.getAddress(), source), 0L) > VirtualTime.millis;
        awake().stream()
                .filter(name -> to.equals(new InetSocketAddress(get(name).uplink, NodePlaneConfig.DEFAULT_PORT)))
                .filter(name -> name.equals(CLOUD) || (isReply && (punches || from.equals(CLOUD))))
                .forEach(name -> get(name).plane().receive(datagram, new InetSocketAddress(source, to.getPort())));
    }

    boolean eventually(BooleanSupplier condition) {
        for (long end = VirtualTime.millis + MAX_WAIT_MILLIS; VirtualTime.millis < end && !condition.getAsBoolean(); ) {
            run(2_000);
        }
        return condition.getAsBoolean();
    }

    void run(long millis) {
        for (long end = VirtualTime.millis + millis; VirtualTime.millis < end; ) {
            List<VirtualMachine> awake = awake().stream().map(this::get).toList();
            awake.stream()
                    .filter(machine -> machine.plane().hasNews())
                    .forEach(machine -> machine.agent().catchUp());
            awake.forEach(machine -> new ServerName(machine.plane()).search(get(CLOUD).uplink));
            VirtualMachines.runPlanes(awake, inFlight, VirtualTime.millis + TICK_MILLIS);
        }
    }

    /** Does what agents do every few seconds without any news. */
    void checkPeriodically() {
        awake().forEach(name -> get(name).agent().catchUp());
    }

    /** Whether all hold the same entries, and show each other as alive. */
    boolean areInTouch() {
        return awake().stream()
                                .map(name -> get(name).plane().status().ledgerDigest())
                                .distinct()
                                .count()
                        == 1
                && awake().stream()
                        .allMatch(name ->
                                get(name).plane().snapshot().view().count(MemberStatus.ALIVE) == awake().size());
    }

    /** Every open flow, with its destination's address, and the server that answers each device's query for a name. */
    Set<String> flows(String queried) {
        Set<String> open = new TreeSet<>();
        checkPeriodically();
        for (String name : awake()) {
            get(name).meshAddress().ifPresent(source -> open.addAll(flows(name, get(name), source, queried)));
        }
        phones.forEach((name, file) -> {
            InetAddress source = Endpoint.parseAddress(file.address());
            VirtualMachine gateway = get(CLOUD);
            if ((file.endpoint().startsWith(ServerName.HOST)
                            || Endpoint.parse(file.endpoint()).address().equals(gateway.uplink))
                    && gateway.admits(GUESTS, file.publicKey(), source)) {
                open.addAll(flows(name, gateway, source, queried));
            }
        });
        return open;
    }

    private List<String> flows(String device, VirtualMachine sender, InetAddress source, String queried) {
        List<String> open = new ArrayList<>();
        ResolverProbe.ask(
                        sender.plane().snapshot(), sender.agent().nameDuties(), sender.addresses(MESH), source, queried)
                .ifPresent(server -> open.add(device + " asks " + server));
        for (String name : awake()) {
            VirtualMachine entry = get(name);
            for (InetAddress to : Stream.concat(
                            entry.meshAddress().stream(), Stream.of(PRINTER).filter(same -> name.equals(HOME)))
                    .toList()) {
                String out = to.equals(PRINTER) ? VirtualMachine.LAN : "";
                for (int port : List.of(22, 53, 80)) {
                    boolean isLocal = sender.equals(entry);
                    boolean leaves = phones.containsKey(device)
                            ? sender.accepts(new Filter.Segment(GUESTS, isLocal ? out : MESH, source, to, port))
                            : !isLocal;
                    if (leaves && (isLocal || passes(sender, entry, new Filter.Segment(MESH, out, source, to, port)))) {
                        open.add(device + " > " + (out.isEmpty() ? name : "printer") + ":" + port + " at "
                                + to.getHostAddress());
                    }
                }
            }
        }
        return open;
    }

    /** Whether one machine can open a connection to another's mesh address. */
    boolean connects(String from, String to, int port) {
        return (punches || get(CLOUD).runs())
                && passes(
                        get(from),
                        get(to),
                        new Filter.Segment(
                                MESH,
                                "",
                                get(from).meshAddress().orElseThrow(),
                                get(to).meshAddress().orElseThrow(),
                                port));
    }

    private static boolean passes(VirtualMachine sender, VirtualMachine entry, Filter.Segment segment) {
        return sender.admits(MESH, entry.agent().wireguardKey(), segment.destination())
                && entry.admits(MESH, sender.agent().wireguardKey(), segment.source())
                && entry.accepts(segment);
    }

    @Override
    public void close() {
        machines.values().forEach(VirtualMachine::stop);
    }
}
