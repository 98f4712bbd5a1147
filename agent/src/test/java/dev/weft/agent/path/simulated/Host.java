package dev.weft.agent.path.simulated;

import dev.weft.agent.os.Clock;
import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.os.machine.Nudger;
import dev.weft.agent.os.machine.StandInSocket;
import dev.weft.agent.os.machine.UserSpaceWireGuard;
import dev.weft.agent.testing.FakeKernel;
import dev.weft.agent.testing.FakeWireGuard;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.IpPrefix;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A {@link FakeKernel} that forwards packets, from its boot until its power is cut. */
final class Host extends FakeKernel implements Nudger, Clock {
    static final int WIREGUARD_PORT = 51_820;
    static final int CONTROL_PORT = 51_821;
    private static final int ECHO_PORT = 7;
    private static final int FIRST_RELAY_PORT = 61_000;

    private record Cable(String name, Place place, IpPrefix address) {}

    /** ICMP's answer to an echo request, or to a datagram for a closed port. */
    private record Icmp(Runnable arrived) {}

    final World world;

    /** What is sent to these endpoints goes into a connection over TCP. */
    final Map<Endpoint, Consumer<Datagram>> loopback = new HashMap<>();

    @Nullable
    Consumer<Datagram> agent;

    WireGuardModel wireguard;
    long clockAheadMillis;
    long sleptMillis;
    boolean sendsIcmp = true;
    boolean forwards = true;

    /** The preferred first. */
    private final List<Cable> cables = new ArrayList<>();

    private final Tables tables = new Tables(this);
    private List<IpPrefix> meshAddresses = List.of();
    private boolean isOn = true;
    private @Nullable Long asleepSinceMillis;
    private @Nullable InetAddress vpnAddress;

    /** The hosts to which another VPN leads, by their addresses in it and in their LANs. */
    private final Map<InetAddress, Host> vpnRoutes = new HashMap<>();

    private int lastNumber;

    Host(World world) {
        this.world = world;
        wireguard = new WireGuardModel(this);
    }

    /** The new link gets the default route. */
    void plug(Place place, List<IpPrefix> addresses) {
        String name = "eth" + ++lastNumber;
        plugIn(name, addresses.get(0).toString());
        addresses.stream().skip(1).forEach(address -> type("ip addr add " + address + " dev " + name));
        for (IpPrefix address : addresses) {
            type("ip route add " + (address.isIpv4() ? "0.0.0.0/0" : "::/0") + " dev " + name + " metric "
                    + (10_000 - lastNumber));
            cables.add(0, new Cable(name, place, address));
            place.segment.attached.put(address.address(), this::receive);
        }
    }

    void unplug(Predicate<Place> which) {
        List<Cable> gone =
                cables.stream().filter(cable -> which.test(cable.place)).toList();
        cables.removeAll(gone);
        gone.forEach(cable -> cable.place.segment.attached.remove(cable.address.address()));
        gone.stream().map(Cable::name).distinct().forEach(name -> type("ip link delete dev " + name));
    }

    void suspend() {
        unplug(any -> true);
        wireguard.suspend();
        asleepSinceMillis = world.time.millis;
    }

    void resume() {
        long millis = world.time.millis - Objects.requireNonNull(asleepSinceMillis);
        asleepSinceMillis = null;
        sleptMillis += millis;
        wireguard.resume(millis);
    }

    boolean isAsleep() {
        return asleepSinceMillis != null;
    }

    /** Starts another VPN, which passes every NAT and has its routes in a table of its own. */
    InetAddress startVpn() {
        if (vpnAddress == null) {
            vpnAddress = Endpoint.parseAddress(world.nextIpv4().replace("198.18.", "100.100."));
            plugIn("tailscale0", vpnAddress.getHostAddress() + "/32");
        }
        return vpnAddress;
    }

    void routeByVpn(InetAddress address, Host owner) {
        startVpn();
        vpnRoutes.put(address, owner);
        type("ip route replace " + IpPrefix.host(address) + " dev tailscale0 table 52");
    }

    /** The machine's own LAN is exempt. */
    Optional<Host> byVpn(InetAddress to) {
        return Optional.ofNullable(vpnRoutes.get(to))
                .filter(any -> cables.stream()
                        .noneMatch(cable -> cable.address.network().contains(to)));
    }

    private boolean has(InetAddress address) {
        return cables.stream().anyMatch(cable -> address.equals(vpnAddress) || address.equals(cable.address.address()));
    }

    void cutPower() {
        unplug(any -> true);
        isOn = false;
    }

    boolean runs(WireGuardModel model) {
        return isOn && wireguard.equals(model);
    }

    @Override
    protected FakeWireGuard newWireGuard() {
        wireguard = new WireGuardModel(this);
        return wireguard;
    }

    @Override
    public Machine machine() {
        return new Machine(this, this, this, new UserSpaceWireGuard(Path.of("/nonexistent")));
    }

    List<IpPrefix> meshAddresses() {
        if (meshAddresses.isEmpty()) {
            meshAddresses = link("wg0").map(state -> state.link().addresses()).orElse(List.of());
        }
        return meshAddresses;
    }

    private Optional<InetAddress> meshSource(InetAddress to) {
        return meshAddresses().stream()
                .filter(own -> own.network().contains(to))
                .map(IpPrefix::address)
                .findFirst();
    }

    private Optional<Cable> cableTo(InetAddress to, @Nullable InetAddress source) {
        return cables.stream()
                .filter(cable -> cable.address.isIpv4() == (to instanceof Inet4Address))
                .min(Comparator.comparing(
                                (Cable cable) -> !cable.address.address().equals(source))
                        .thenComparing(cable -> !cable.address.network().contains(to)));
    }

    @Override
    public Optional<InetAddress> sourceTo(InetAddress to) {
        return to.isLoopbackAddress()
                ? Optional.of(to)
                : meshSource(to)
                        .or(() -> byVpn(to).map(any -> vpnAddress))
                        .or(() -> cableTo(to, null).map(cable -> cable.address.address()));
    }

    /** Returns false where the sender would get an error. */
    boolean send(@Nullable InetAddress source, int port, Endpoint to, int bytes, Object payload) {
        if (to.address().isLoopbackAddress()) {
            loopback.getOrDefault(to, closed -> {})
                    .accept(new Datagram(new Endpoint(to.address(), port), to, bytes, payload));
            return true;
        }
        Optional<InetAddress> inMesh = meshSource(to.address());
        if (inMesh.isPresent()) {
            return wireguard.send(new Datagram(new Endpoint(inMesh.get(), port), to, bytes, payload));
        }
        Host inVpn = byVpn(to.address()).orElse(null);
        if (inVpn != null) {
            world.time.after(world.internet.delayMillis, () -> {
                if (!cables.isEmpty() && inVpn.has(to.address())) {
                    inVpn.receive(new Datagram(new Endpoint(startVpn(), port), to, bytes, payload));
                }
            });
            return true;
        }
        return cableTo(to.address(), source)
                .flatMap(cable -> tables.leaving(
                                new Datagram(new Endpoint(cable.address.address(), port), to, bytes, payload))
                        .map(datagram -> {
                            cable.place.segment.send(datagram);
                            return true;
                        }))
                .orElse(false);
    }

    void receive(Datagram datagram) {
        if (!tables.admits(datagram)) {
            return;
        }
        if (datagram.to().port() == WIREGUARD_PORT) {
            wireguard.receive(datagram);
        } else if (datagram.to().port() == CONTROL_PORT && agent != null) {
            agent.accept(datagram);
        }
    }

    void receiveFromMesh(Datagram datagram) {
        int port = datagram.to().port();
        if (datagram.payload() instanceof Icmp answer) {
            answer.arrived.run();
        } else if (datagram.payload() instanceof Runnable echoed) {
            send(null, port, datagram.from(), datagram.bytes(), new Icmp(echoed));
        } else if (port >= FIRST_RELAY_PORT) {
            tables.relayed(datagram).filter(any -> forwards).ifPresent(wireguard::send);
        } else if (port == WIREGUARD_PORT || (port == CONTROL_PORT && agent != null)) {
            receive(datagram);
        } else if (sendsIcmp) {
            send(null, port, datagram.from(), datagram.bytes() + 28, new Icmp(() -> {}));
        }
    }

    /** Sends a packet of a stream, to which nothing answers. */
    void stream(InetAddress address, Runnable arrived) {
        if (isOn && !isAsleep() && meshSource(address).isPresent()) {
            send(null, ECHO_PORT, new Endpoint(address, ECHO_PORT), 1_000, new Icmp(arrived));
        }
    }

    boolean ping(InetAddress address, Runnable answered) {
        return meshSource(address).isPresent() && send(null, ECHO_PORT, new Endpoint(address, ECHO_PORT), 56, answered);
    }

    @Override
    public void nudge(List<InetAddress> addresses) {
        addresses.forEach(address -> send(null, ECHO_PORT, new Endpoint(address, 9), 1, ""));
    }

    /** There is no DHT, so nothing answers it. */
    @Override
    public StandInSocket openStandIn() {
        int port = 30_000 + ++lastNumber;
        return new StandInSocket() {
            @Override
            public int port() {
                return port;
            }

            @Override
            public void send(Endpoint to, byte[] datagram) {
                Host.this.send(null, port, to, datagram.length, datagram);
            }

            @Override
            public void drain(BiConsumer<Endpoint, byte[]> receiver) {}

            @Override
            public void close() {}
        };
    }

    long wallMillis() {
        return world.startMillis + world.time.millis + clockAheadMillis;
    }

    @Override
    public long monotonicMillis() {
        return world.time.millis - sleptMillis;
    }

    @Override
    public long epochSeconds() {
        return wallMillis() / 1_000;
    }
}
