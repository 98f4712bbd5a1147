package dev.weft.agent.world;

import dev.weft.agent.hosts.NameDuties;
import dev.weft.agent.os.network.Link;
import dev.weft.agent.os.network.Lookup;
import dev.weft.agent.os.network.NetworkChange;
import dev.weft.agent.os.network.TableRoute;
import dev.weft.agent.testing.FakeKernel;
import dev.weft.agent.testing.FakeWireGuard;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.surroundings.Surroundings;
import java.io.Closeable;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A {@link FakeKernel} that carries packets, from its boot until its power is cut. It goes by the routes of all tables,
 * and does not read the routing rules.
 */
final class Kernel extends FakeKernel {
    static final int WIREGUARD_PORT = 51_820;
    static final int CONTROL_PORT = 51_821;

    private static final int ECHO_PORT = 7;
    private static final int FIRST_RELAY_PORT = 61_000;
    private static final int ICMP_BYTES = 28;
    private static final InetAddress LOOPBACK = Endpoint.parseAddress("127.0.0.1");

    /** The routes that a socket may take. */
    enum Way {
        /** Those of the main table, as for WireGuard and the agent. */
        UNDERLAY,
        TUNNEL,
        ANY
    }

    /** ICMP's "port unreachable". */
    record Refusal() {}

    private record EchoRequest(Runnable answered) {}

    /** An answer to one, or a packet of a stream to which nothing answers. */
    private record Arrival(Runnable arrived) {}

    private record Cable(String name, Place place, IpPrefix address) {}

    private record Tunnel(String name, WireGuardModel wireguard, List<IpPrefix> addresses) {}

    /** Sends a packet, and returns false where the sender gets an error. */
    interface Outlet {
        boolean send(Datagram datagram);
    }

    /** The way out for one destination. */
    record Hop(String device, InetAddress source, Outlet out) {}

    final World world;
    final Ports ports;
    final Node node;
    boolean sendsIcmp = true;
    boolean forwards = true;

    /** The preferred first. */
    private final List<Cable> cables = new ArrayList<>();

    private final Tables tables = new Tables(this);
    private final Forwarding forwarding = new Forwarding(this);
    private final List<Consumer<NetworkChange>> watchers = new ArrayList<>();

    /** The hosts to which another VPN leads, by their addresses in it and in their LANs. */
    private final Map<InetAddress, Kernel> vpnRoutes = new HashMap<>();

    private @Nullable List<Tunnel> tunnels;
    private List<TableRoute> tunnelRoutes = List.of();
    private long sleptMillis;
    private boolean isOn = true;
    private boolean hasDefaultRoutes = true;
    private @Nullable Long asleepSinceMillis;
    private @Nullable InetAddress vpnAddress;
    private int lastNumber;

    Kernel(Node node) {
        this.node = node;
        this.world = node.world;
        ports = new Ports(this);
        super.watch(change -> watchers.forEach(watcher -> watcher.accept(change)));
    }

    @Override
    protected void tableLoaded(String name) {
        tables.loaded(name);
    }

    /** The listener gets a thread of its process. */
    @Override
    public synchronized AutoCloseable watch(Consumer<NetworkChange> listener) {
        VirtualProcess process = (VirtualProcess) Surroundings.current();
        Executor thread = process.worker("network-watch");
        Consumer<NetworkChange> watcher = change -> thread.execute(() -> listener.accept(change));
        watchers.add(watcher);
        Closeable end = () -> watchers.remove(watcher);
        process.held.add(end);
        return end;
    }

    /** The new link gets the default route. */
    void plug(Place place, List<IpPrefix> addresses) {
        String name = "eth" + ++lastNumber;
        plugIn(name, addresses.get(0).toString());
        addresses.stream().skip(1).forEach(address -> type("ip addr add " + address + " dev " + name));
        for (IpPrefix address : addresses) {
            Cable cable = new Cable(name, place, address);
            cables.add(0, cable);
            if (hasDefaultRoutes) {
                defaultRoute("add", cable);
            }
            place.segment.attached.put(address.address(), datagram -> receive(name, datagram));
        }
    }

    private void defaultRoute(String verb, Cable cable) {
        int metric = 10_000 - Integer.parseInt(cable.name.substring("eth".length()));
        type("ip route " + verb + " " + (cable.address.isIpv4() ? "0.0.0.0/0" : "::/0") + " dev " + cable.name
                + " metric " + metric);
    }

    void setDefaultRoutes(boolean exist) {
        if (hasDefaultRoutes != exist) {
            hasDefaultRoutes = exist;
            cables.forEach(cable -> defaultRoute(exist ? "add" : "del", cable));
        }
    }

    void unplug(Predicate<Place> which) {
        List<Cable> gone =
                cables.stream().filter(cable -> which.test(cable.place)).toList();
        cables.removeAll(gone);
        gone.forEach(cable -> cable.place.segment.attached.remove(cable.address.address()));
        gone.stream().map(Cable::name).distinct().forEach(name -> type("ip link delete dev " + name));
    }

    boolean isOnline() {
        return hasDefaultRoutes && !cables.isEmpty();
    }

    void suspend() {
        unplug(any -> true);
        tunnels().forEach(tunnel -> tunnel.wireguard.suspend());
        asleepSinceMillis = world.time.millis;
    }

    void resume() {
        long millis = world.time.millis - Objects.requireNonNull(asleepSinceMillis);
        asleepSinceMillis = null;
        sleptMillis += millis;
        tunnels().forEach(tunnel -> tunnel.wireguard.resume(millis));
    }

    boolean isAsleep() {
        return asleepSinceMillis != null;
    }

    void cutPower() {
        unplug(any -> true);
        isOn = false;
    }

    boolean isOn() {
        return isOn;
    }

    long wallMillis() {
        return world.wallMillis() + node.clockAheadMillis;
    }

    long monotonicMillis() {
        return Objects.requireNonNullElse(asleepSinceMillis, world.time.millis) - sleptMillis;
    }

    /** Starts another VPN, which passes every NAT and has its routes in a table of its own. */
    InetAddress startVpn() {
        if (vpnAddress == null) {
            vpnAddress = Endpoint.parseAddress(world.nextIpv4().replace("198.18.", "100.100."));
            plugIn("tailscale0", vpnAddress.getHostAddress() + "/32");
        }
        return vpnAddress;
    }

    void routeByVpn(InetAddress address, Kernel owner) {
        startVpn();
        vpnRoutes.put(address, owner);
        type("ip route replace " + IpPrefix.host(address) + " dev tailscale0 table 52");
    }

    /** The machine's own LAN is exempt. */
    Optional<Kernel> byVpn(InetAddress to) {
        return Optional.ofNullable(vpnRoutes.get(to))
                .filter(any -> cables.stream()
                        .noneMatch(cable -> cable.address.network().contains(to)));
    }

    @Override
    protected FakeWireGuard newWireGuard() {
        return new WireGuardModel(this);
    }

    @Override
    protected void changed() {
        tunnels = null;
    }

    private List<Tunnel> tunnels() {
        if (tunnels == null) {
            List<Tunnel> found = new ArrayList<>();
            tunnelRoutes = new ArrayList<>(unreachableRoutes());
            for (Link link : links()) {
                wireguardOf(link.name()).filter(any -> link.up()).ifPresent(wireguard -> {
                    found.add(new Tunnel(link.name(), (WireGuardModel) wireguard, link.addresses()));
                    tunnelRoutes.addAll(routesThrough(link.name()));
                });
            }
            tunnelRoutes.sort(Comparator.comparingInt(
                            (TableRoute route) -> -route.destination().prefixLength())
                    .thenComparingLong(TableRoute::metric));
            tunnels = found;
        }
        return tunnels;
    }

    private Optional<Tunnel> tunnel(Predicate<Tunnel> which) {
        for (Tunnel tunnel : tunnels()) {
            if (which.test(tunnel)) {
                return Optional.of(tunnel);
            }
        }
        return Optional.empty();
    }

    boolean runs(WireGuardModel model) {
        return isOn && tunnel(each -> each.wireguard.equals(model)).isPresent();
    }

    /** The WireGuard of the mesh's interface, or of a phone. */
    Optional<WireGuardModel> mesh() {
        return tunnel(any -> true).map(Tunnel::wireguard);
    }

    List<IpPrefix> meshAddresses() {
        return tunnel(any -> true).map(Tunnel::addresses).orElse(List.of());
    }

    List<Surroundings.OwnAddress> ownAddresses() {
        return links().stream()
                .flatMap(link -> link.addresses().stream()
                        .map(own -> new Surroundings.OwnAddress(
                                own.address(), own.prefixLength(), !link.name().matches("eth.*|lo"))))
                .toList();
    }

    boolean has(InetAddress address) {
        if (address.isLoopbackAddress() || (address.equals(vpnAddress) && !cables.isEmpty())) {
            return true;
        }
        for (Cable cable : cables) {
            if (address.equals(cable.address.address())) {
                return true;
            }
        }
        for (Tunnel tunnel : tunnels()) {
            for (IpPrefix own : tunnel.addresses) {
                if (own.address().equals(address)) {
                    return true;
                }
            }
        }
        return false;
    }

    Optional<Hop> hop(Way way, InetAddress to, @Nullable InetAddress source) {
        if (has(to)) {
            return Optional.of(new Hop(
                    "lo",
                    to instanceof Inet4Address && to.isLoopbackAddress() ? LOOPBACK : to,
                    datagram -> later(0, () -> receive("lo", datagram))));
        }
        Cable cable = way == Way.TUNNEL ? null : cableTo(to, source);
        int onLink = cable != null && cable.address.contains(to) ? cable.address.prefixLength() : -1;
        for (TableRoute route : tunnelRoutes) {
            if (route.destination().prefixLength() > onLink
                    && (way != Way.UNDERLAY || route.table() == TableRoute.MAIN)
                    && route.destination().contains(to)) {
                return tunnel(each -> each.name.equals(route.device())).flatMap(tunnel -> into(tunnel, to));
            }
        }
        Kernel inVpn = vpnRoutes.isEmpty() ? null : byVpn(to).orElse(null);
        if (inVpn != null) {
            return Optional.of(new Hop(
                    "tailscale0",
                    startVpn(),
                    datagram -> later(world.internet.delayMillis, () -> {
                        if (isOnline() && inVpn.isOnline() && inVpn.has(to)) {
                            inVpn.receive("tailscale0", datagram.sentBy(node));
                        }
                    })));
        }
        return cable == null
                ? Optional.empty()
                : Optional.of(new Hop(cable.name, cable.address.address(), datagram -> leave(cable, datagram)));
    }

    /** The guests' interface borrows the mesh's addresses. */
    private Optional<Hop> into(Tunnel tunnel, InetAddress to) {
        for (IpPrefix own : tunnel.addresses.isEmpty() ? meshAddresses() : tunnel.addresses) {
            if (own.isIpv4() == (to instanceof Inet4Address)) {
                return Optional.of(new Hop(tunnel.name, own.address(), tunnel.wireguard::send));
            }
        }
        return Optional.empty();
    }

    private boolean later(long millis, Runnable arrival) {
        world.time.after(millis, arrival);
        return true;
    }

    private boolean leave(Cable cable, Datagram datagram) {
        Optional<Datagram> leaving = tables.leaving(
                datagram.from().address().equals(cable.address.address())
                                || !has(datagram.from().address())
                        ? datagram
                        : datagram.between(
                                new Endpoint(
                                        cable.address.address(), datagram.from().port()),
                                datagram.to()));
        leaving.ifPresent(packet -> world.carry(node, cable.place.segment, packet));
        return leaving.isPresent();
    }

    /** That with the source's address, or else with the destination in its network, or else the preferred. */
    private @Nullable Cable cableTo(InetAddress to, @Nullable InetAddress source) {
        Cable best = null;
        int bestFit = hasDefaultRoutes ? -1 : 0;
        for (Cable cable : cables) {
            boolean isOnLink = cable.address.contains(to);
            int fit = (isOnLink || hasDefaultRoutes) && cable.address.address().equals(source) ? 2 : isOnLink ? 1 : 0;
            if (fit > bestFit && cable.address.isIpv4() == (to instanceof Inet4Address)) {
                best = cable;
                bestFit = fit;
            }
        }
        return best;
    }

    Optional<InetAddress> sourceTo(Way way, InetAddress to) {
        return hop(way, to, null).map(Hop::source);
    }

    @Override
    public Optional<InetAddress> sourceTo(InetAddress to) {
        return sourceTo(Way.UNDERLAY, to);
    }

    @Override
    public Optional<String> deviceFor(Lookup packet) {
        // The world reads no routing rules, so it knows only the ways of the main table.
        return packet.source() != null
                ? Optional.empty()
                : hop(Way.ANY, packet.destination(), null)
                        .map(hop -> hop.device)
                        .filter(device -> device.startsWith("wg"));
    }

    /** Returns false where the sender would get an error. */
    boolean send(Way way, @Nullable InetAddress source, int port, Endpoint to, int bytes, Object payload) {
        Hop hop = isOn && !isAsleep() ? hop(way, to.address(), source).orElse(null) : null;
        if (hop == null) {
            return false;
        }
        InetAddress from = source != null
                        && has(source)
                        && (source instanceof Inet4Address) == (to.address() instanceof Inet4Address)
                ? source
                : hop.source;
        return hop.out.send(new Datagram(new Endpoint(from, port), to, bytes, payload));
    }

    void receiveFromTunnel(WireGuardModel wireguard, Datagram datagram) {
        tunnel(each -> each.wireguard.equals(wireguard)).ifPresent(tunnel -> {
            if (datagram.to().port() >= FIRST_RELAY_PORT
                    && (datagram.to().port() != NameDuties.DNS_PORT
                            || datagram.from().port() == WIREGUARD_PORT)
                    && !datagram.isTcp()
                    && has(datagram.to().address())) {
                tables.relayed(datagram).filter(any -> forwards).ifPresent(wireguard::send);
            } else if (tables.admits(datagram)) {
                take(tunnel.name, datagram, Way.ANY);
            }
        });
    }

    private void receive(String device, Datagram datagram) {
        if (isOn
                && !world.isCut(datagram.sender(), node)
                // As systemd sets it, Linux takes nothing from a source to which it has no route.
                && (hasDefaultRoutes
                        || hop(Way.ANY, datagram.from().address(), null).isPresent())
                && tables.admits(datagram)
                && !forwarding.takesReply(datagram)) {
            take(device, datagram, Way.UNDERLAY);
        }
    }

    /** A reply leaves by the way {@code back}. */
    private void take(String device, Datagram datagram, Way back) {
        if (!has(datagram.to().address())) {
            if (forwards) {
                forwarding.pass(device, datagram);
            }
        } else if (forwarding.admits(device, "", datagram)) {
            answer(datagram, back);
        }
    }

    private void answer(Datagram datagram, Way back) {
        Endpoint to = datagram.to();
        Object payload = datagram.payload();
        if (payload instanceof Connection.Packet packet) {
            ports.receive(datagram, packet, back);
        } else if (payload instanceof Arrival arrival) {
            arrival.arrived.run();
        } else if (payload instanceof EchoRequest request) {
            send(back, to.address(), to.port(), datagram.from(), datagram.bytes(), new Arrival(request.answered));
        } else if (!takesUdp(datagram) && sendsIcmp && !(payload instanceof Refusal)) {
            send(back, to.address(), to.port(), datagram.from(), datagram.bytes() + ICMP_BYTES, new Refusal());
        }
    }

    /** A socket that passes WireGuard's messages on needs them as bytes. */
    private boolean takesUdp(Datagram datagram) {
        Optional<Tunnel> tunnel =
                tunnel(each -> each.wireguard.port() == datagram.to().port());
        if (tunnel.isPresent()) {
            tunnel.get().wireguard.receive(world.parcels.unwrap(datagram));
            return true;
        }
        return ports.deliver(
                datagram.payload() instanceof byte[] || datagram.payload() instanceof Refusal
                        ? datagram
                        : world.parcels.wrap(datagram));
    }

    /** Sends a packet of a stream, to which nothing answers. */
    void stream(InetAddress address, Runnable arrived) {
        send(Way.ANY, null, ECHO_PORT, new Endpoint(address, ECHO_PORT), 1_000, new Arrival(arrived));
    }

    boolean ping(InetAddress address, Runnable answered) {
        return send(Way.ANY, null, ECHO_PORT, new Endpoint(address, ECHO_PORT), 56, new EchoRequest(answered));
    }
}
