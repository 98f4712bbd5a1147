package dev.weft.agent.access.virtual;

import static dev.weft.agent.access.virtual.VirtualMachine.GUESTS;
import static dev.weft.agent.access.virtual.VirtualMachine.MESH;

import dev.weft.agent.access.GuestFile;
import dev.weft.agent.access.Machines;
import dev.weft.agent.cli.CommandRun;
import dev.weft.agent.dns.ResolverProbe;
import dev.weft.agent.http.console.SessionMark;
import dev.weft.agent.wireguard.PeerState;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.nodeplane.NodePlaneConfig;
import dev.weft.controlplane.nodeplane.SteppedPlane;
import dev.weft.controlplane.routing.Guest;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** The wires and the time between {@link VirtualMachine}s. {@code OneProcess} makes it. */
public final class VirtualMachines implements Machines {
    /** How often the agents look at what their control planes have heard. */
    private static final long TICK_MILLIS = 250;

    private static final long QUIET_MILLIS = 2_000;
    private static final long MAX_WAIT_MILLIS = 120_000;

    /** Members that took each other for dead try again within this time. */
    private static final Duration REUNION = Duration.ofSeconds(40);

    private final Path folder;
    private final Map<String, VirtualMachine> machines = new LinkedHashMap<>();
    private final Map<String, Phone> guests = new HashMap<>();
    private final Queue<Runnable> inFlight = new ArrayDeque<>();
    private List<Set<String>> groups = List.of();
    private long lastNewsMillis;

    private record Phone(PublicKey32 key, InetAddress address, InetAddress gateway) {}

    public VirtualMachines(Path folder, long seed) {
        this.folder = folder;
        VirtualTime.begin(seed, millis -> {
            running().forEach(VirtualMachine::restartIfAsked);
            run(millis);
        });
    }

    private VirtualMachine machine(String label) {
        return machines.computeIfAbsent(
                label, same -> new VirtualMachine(label, machines.size() + 1, folder.resolve(label)));
    }

    private List<VirtualMachine> running() {
        return machines.values().stream().filter(VirtualMachine::runs).toList();
    }

    private Optional<VirtualMachine> at(InetAddress address) {
        return machines.values().stream()
                .filter(machine -> address.equals(machine.uplink) || address.equals(machine.inLan))
                .findFirst();
    }

    private boolean areConnected(VirtualMachine one, VirtualMachine other) {
        return groups.stream().allMatch(group -> group.contains(one.label) == group.contains(other.label));
    }

    @Override
    public Printed weft(String label, String input, List<String> arguments) {
        VirtualMachine machine = upToDate(label);
        CommandRun run = CommandRun.withInput(input, machine.folder, arguments.toArray(String[]::new));
        if (machine.runs() && machine.agent().isDown()) {
            machine.stop();
        }
        return new Printed(run.exitCode(), run.out(), run.err());
    }

    @Override
    public Printed killed(String label, List<String> arguments) {
        String before = ledger(label);
        Requests.isKilled = () -> !ledger(label).equals(before);
        try {
            Printed printed = weft(label, "", arguments);
            if (Requests.isKilled.getAsBoolean()) {
                stop(label);
                inFlight.clear();
            }
            return printed;
        } finally {
            Requests.isKilled = () -> false;
        }
    }

    @Override
    public Printed inConsole(String device, String id, String owner, List<String> arguments) {
        Requests.session = Guest.withMembers(machine(owner).plane().snapshot().view()).stream()
                .filter(node -> node.id().toString().equals(id))
                .map(node -> new SessionMark(node.id(), node.name()))
                .findFirst()
                .orElse(null);
        try {
            return Requests.session == null ? new Printed(1, "", "no session") : weft(owner, "", arguments);
        } finally {
            Requests.session = null;
        }
    }

    @Override
    public Path files() {
        return folder;
    }

    @Override
    public Path socket(String label) {
        return upToDate(label).socket();
    }

    @Override
    public void start(String label, String name) {
        VirtualMachine from = machine(label);
        from.start(name, new SteppedPlane.Wires() {
            @Override
            public void send(InetSocketAddress to, byte[] datagram) {
                inFlight.add(() -> deliver(from, to.getAddress(), datagram));
            }

            @Override
            public void runUntil(BooleanSupplier condition) {
                VirtualMachines.this.runUntil(condition);
            }

            @Override
            public void settle() {
                VirtualMachines.this.settle();
            }
        });
    }

    private void deliver(VirtualMachine from, InetAddress address, byte[] datagram) {
        at(address).filter(to -> to.runs() && areConnected(from, to)).ifPresent(to -> {
            InetAddress source = address.equals(to.inLan) ? from.inLan : from.uplink;
            if (source != null) {
                to.plane().receive(datagram, new InetSocketAddress(source, NodePlaneConfig.DEFAULT_PORT));
            }
        });
    }

    @Override
    public void stop(String label) {
        machine(label).stop();
    }

    @Override
    public boolean runs(String label) {
        return machines.containsKey(label) && machine(label).runs();
    }

    @Override
    public String ledger(String label) {
        return machine(label).plane().status().ledgerDigest();
    }

    @Override
    public void backUp(String label) {
        machine(label).copy("state", "backup");
    }

    @Override
    public void restore(String label) {
        machine(label).copy("backup", "state");
    }

    @Override
    public void connect(String guest, Path configuration) {
        GuestFile file = GuestFile.read(configuration);
        guests.put(
                guest,
                new Phone(
                        file.publicKey(),
                        Endpoint.parseAddress(file.address()),
                        Endpoint.parse(file.endpoint()).address()));
    }

    @Override
    public void partition(List<Set<String>> now) {
        boolean heals = !groups.isEmpty();
        groups = List.copyOf(now);
        if (heals) {
            run(REUNION.toMillis());
        }
    }

    @Override
    public Instant now() {
        return Instant.ofEpochMilli(VirtualTime.currentTimeMillis());
    }

    @Override
    public void pass(Duration time) {
        run(time.toMillis());
    }

    @Override
    public void settle() {
        lastNewsMillis = VirtualTime.millis;
        runUntil(() -> VirtualTime.millis - lastNewsMillis >= QUIET_MILLIS);
        // What the mere passing of time changes, such as the end of a trial, where the probes go.
        running().stream().filter(machine -> machine.inLan != null).forEach(this::catchUp);
    }

    private void runUntil(BooleanSupplier condition) {
        long end = VirtualTime.millis + MAX_WAIT_MILLIS;
        while (!condition.getAsBoolean()) {
            if (VirtualTime.millis >= end) {
                throw new AssertionError("the agents do not come to rest");
            }
            run(TICK_MILLIS);
        }
    }

    private void run(long millis) {
        for (long end = VirtualTime.millis + millis; VirtualTime.millis < end; ) {
            List<VirtualMachine> running = running();
            for (VirtualMachine machine : running) {
                if (machine.plane().hasNews()) {
                    lastNewsMillis = VirtualTime.millis;
                    catchUp(machine);
                }
            }
            runPlanes(running, inFlight, Math.min(end, VirtualTime.millis + TICK_MILLIS));
        }
    }

    static void runPlanes(List<VirtualMachine> running, Queue<Runnable> inFlight, long end) {
        while (VirtualTime.millis < end) {
            long next = end;
            for (int left = inFlight.size(); left > 0; left--) {
                inFlight.remove().run();
            }
            for (VirtualMachine machine : running) {
                if (machine.plane().nextWakeMillis() <= VirtualTime.millis) {
                    machine.plane().wake();
                }
                next = Math.min(next, machine.plane().nextWakeMillis());
            }
            VirtualTime.millis = Math.max(VirtualTime.millis + 1, inFlight.isEmpty() ? next : 0);
        }
    }

    private void catchUp(VirtualMachine machine) {
        if (machine.inLan != null || machine.meshAddress().isEmpty()) {
            shakeHands(machine);
            machine.agent().catchUp();
        } else {
            // Their confirmations would double the work, so a command says that it still waits for them.
            machine.plane().publish();
        }
        machine.maintain();
    }

    private VirtualMachine upToDate(String label) {
        VirtualMachine machine = machine(label);
        if (machine.runs() && machine.inLan == null) {
            shakeHands(machine);
            machine.agent().reconcile();
        }
        return machine;
    }

    /** Does what WireGuard does by itself: neighbours in the LAN talk over that. */
    private void shakeHands(VirtualMachine machine) {
        Map<PublicKey32, PeerState> peers = machine.peers(MESH);
        long now = now().getEpochSecond();
        for (VirtualMachine other : machines.values()) {
            PeerState peer = other.hasRun() ? peers.get(other.agent().wireguardKey()) : null;
            if (peer != null && areConnected(machine, other)) {
                InetAddress address = machine.inLan != null && other.inLan != null ? other.inLan : other.uplink;
                Endpoint endpoint = new Endpoint(address, 51_820);
                if (!peer.endpoint().equals(Optional.of(endpoint))) {
                    machine.kernel.type("wg set " + MESH + " peer " + peer.key() + " endpoint " + endpoint);
                }
                long bytes = 1_001 + VirtualTime.millis;
                machine.kernel.setCounters(MESH, peer.key(), now, bytes, bytes);
            }
        }
    }

    @Override
    public Set<Port> reachable(String device, Collection<Port> ports) {
        return ports.stream().filter(port -> reaches(device, port)).collect(Collectors.toSet());
    }

    private boolean reaches(String device, Port port) {
        VirtualMachine target = upToDate(port.machine());
        VirtualMachine entry = port.atLan() ? machine(ROUTER) : target;
        InetAddress destination =
                port.atLan() ? target.inLan : target.meshAddress().orElse(null);
        String out = port.atLan() ? VirtualMachine.LAN : "";
        if (destination == null || (port.atLan() && !offersLan(entry))) {
            return false;
        }
        Phone guest = guests.get(device);
        VirtualMachine sender =
                guest == null ? machine(device) : at(guest.gateway()).orElseThrow();
        InetAddress source = guest == null ? sender.meshAddress().orElse(null) : guest.address();
        if (source == null || (guest != null && !sender.admits(GUESTS, guest.key(), source))) {
            return false;
        }
        if (guest != null) {
            boolean isLast = sender.equals(entry);
            boolean passes =
                    sender.accepts(new Filter.Segment(GUESTS, isLast ? out : MESH, source, destination, port.number()));
            if (isLast || !passes) {
                return passes;
            }
        }
        return areConnected(sender, entry)
                && entry.admits(MESH, sender.agent().wireguardKey(), source)
                && entry.accepts(new Filter.Segment(MESH, out, source, destination, port.number()));
    }

    /** Whether the machine's tables hand packets for the LAN on to it. */
    private static boolean offersLan(VirtualMachine router) {
        return router.kernel.filterTables().stream()
                .anyMatch(table -> router.kernel.table(table).contains("ip daddr { " + LAN + " } masquerade"));
    }

    @Override
    public Optional<String> lookUp(String device, String label, String name) {
        VirtualMachine machine = machine(label);
        Phone guest = guests.get(device);
        if (guest != null && !machine.admits(GUESTS, guest.key(), guest.address())) {
            return Optional.empty();
        }
        return (guest == null ? machine(device).meshAddress() : Optional.of(guest.address()))
                .flatMap(source -> ResolverProbe.ask(
                        machine.plane().snapshot(),
                        machine.agent().nameDuties(),
                        machine.addresses(MESH),
                        source,
                        name));
    }

    @Override
    public void close() {
        machines.values().forEach(VirtualMachine::stop);
        VirtualTime.passing = millis -> {};
    }
}
