package dev.weft.agent.os.netlink;

import dev.weft.agent.os.ChangesKernel;
import dev.weft.agent.os.LibC;
import dev.weft.agent.os.MachineException;
import dev.weft.agent.os.network.Ipv4Settings;
import dev.weft.agent.os.network.Link;
import dev.weft.agent.os.network.LinkState;
import dev.weft.agent.os.network.Lookup;
import dev.weft.agent.os.network.NetworkChange;
import dev.weft.agent.os.network.NetworkState;
import dev.weft.agent.os.network.Route;
import dev.weft.agent.os.network.Rule;
import dev.weft.agent.os.network.TableRoute;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.PrivateKey32;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Queries this machine's network through netlink. No process is started, and a response takes under a millisecond. */
public final class Netlink implements NetworkState {
    /** A dump is retried if its content changes while it is being read. */
    private static final int MAX_TRIES = 5;

    private static final int ANY_TYPE = 0;
    private static final int ANSWER_WITHIN_MILLIS = 5_000;

    private final FilterQueries filter = new FilterQueries();
    private final HeldTables held = new HeldTables(filter);

    /** The monitor guards this and the field below, for one request at a time. */
    private final NetlinkChannel channel = new NetlinkChannel(NetlinkSocket.ROUTE, ANSWER_WITHIN_MILLIS);

    /** Null until the host turns out to have very many routes. */
    private @Nullable RouteListings listings;

    @Override
    public List<Link> links() {
        return links(list(NetlinkRequest.allLinks()), list(NetlinkRequest.addresses(0)));
    }

    @Override
    public List<Route> routes() {
        Map<Integer, String> names = list(NetlinkRequest.allLinks()).stream()
                .filter(RouteMessage.OfLink.class::isInstance)
                .map(RouteMessage.OfLink.class::cast)
                .collect(Collectors.toMap(RouteMessage.OfLink::index, RouteMessage.OfLink::name, (one, other) -> one));
        return routes(0)
                .map(route -> route.through(names.getOrDefault(route.index(), "")))
                .toList();
    }

    @Override
    public Optional<InetAddress> sourceTo(InetAddress address) {
        try {
            return list(NetlinkRequest.routeTo(address), RouteMessage::source).stream()
                    .findFirst();
        } catch (NetlinkException e) {
            // No route to the address, or none for its family.
            return Optional.empty();
        }
    }

    @Override
    public Optional<String> deviceFor(Lookup packet) {
        try {
            int input = packet.input().isEmpty() ? 0 : indexOf(packet.input());
            return list(NetlinkRequest.routeOf(packet, input), RouteMessage::routeLookup).stream()
                    .findFirst()
                    .flatMap(path -> linkOf(path.index()))
                    .map(RouteMessage.OfLink::name);
        } catch (NetlinkException e) {
            return Optional.of(Lookup.REFUSED);
        }
    }

    @Override
    public OptionalInt mtuTo(InetAddress address) {
        try {
            return list(NetlinkRequest.routeTo(address), RouteMessage::routeLookup).stream()
                    .mapToInt(path -> path.mtu() > 0 ? path.mtu() : mtuOf(path.index()))
                    .filter(mtu -> mtu > 0)
                    .findFirst();
        } catch (NetlinkException e) {
            return OptionalInt.empty();
        }
    }

    @Override
    public boolean passesIpv6() {
        try {
            return isOnForAll(LibC.AF_INET6, RouteMessage.ALL_FORWARDING);
        } catch (NetlinkException e) {
            // A kernel without IPv6.
            return false;
        }
    }

    private boolean isOnForAll(int family, int setting) {
        return list(NetlinkRequest.settingsOfAll(family), message -> RouteMessage.isOn(message, setting))
                .contains(true);
    }

    @Override
    public Map<String, Ipv4Settings> ipv4Settings() {
        boolean checksAll = isOnForAll(LibC.AF_INET, RouteMessage.ALL_RP_FILTER);
        Map<String, Ipv4Settings> settings = new TreeMap<>();
        for (RouteMessage message : list(NetlinkRequest.allLinks())) {
            if (message instanceof RouteMessage.OfLink link && link.properties().master() == 0) {
                Ipv4Settings own = link.ipv4();
                settings.put(
                        link.name(),
                        new Ipv4Settings(own.forwards(), checksAll || own.checksSource(), own.usesSourceMark()));
            }
        }
        return settings;
    }

    private int mtuOf(int index) {
        return linkOf(index).map(RouteMessage.OfLink::mtu).orElse(0);
    }

    private Optional<RouteMessage.OfLink> linkOf(int index) {
        return list(NetlinkRequest.link(index)).stream()
                .filter(message -> message instanceof RouteMessage.OfLink && message.index() == index)
                .map(RouteMessage.OfLink.class::cast)
                .findFirst();
    }

    @Override
    public Optional<LinkState> link(String name) {
        try {
            List<RouteMessage> found = list(NetlinkRequest.link(name));
            int index = found.stream().mapToInt(RouteMessage::index).findFirst().orElse(0);
            return links(found, list(NetlinkRequest.addresses(index))).stream()
                    .filter(one -> one.name().equals(name))
                    .findFirst()
                    .map(one -> new LinkState(
                            one,
                            routes(one.index())
                                    .map(route -> route.through(name))
                                    .toList()));
        } catch (NetlinkException e) {
            // The interface may vanish between two requests. The kernel returns ERANGE for an invalid interface name.
            if (e.errorNumber() == LibC.ENODEV || e.errorNumber() == LibC.ERANGE) {
                return Optional.empty();
            }
            throw e;
        }
    }

    @Override
    public List<TableRoute> routesThrough(String name) {
        return link(name).stream()
                .flatMap(state -> routes(state.link().index()))
                .map(route -> new TableRoute(
                        route.destination(), name, route.table(), route.mtu(), route.metric(), route.isOnLink()))
                .toList();
    }

    @Override
    public List<TableRoute> unreachableRoutes() {
        return routes(RouteMessage.UNREACHABLE, 0)
                .map(route -> TableRoute.unreachable(route.destination(), route.table(), route.metric()))
                .toList();
    }

    @Override
    public Set<String> filterTables() {
        return filter.tables().stream().map(HeldTables::original).collect(Collectors.toSet());
    }

    @Override
    public boolean holdFilterTable(String table, int generation) {
        return held.hold(table, generation);
    }

    @Override
    public void releaseFilterTable(String table) {
        held.release(table);
    }

    @Override
    public List<Rule> rules() {
        return Stream.of(LibC.AF_INET, LibC.AF_INET6)
                .flatMap(family -> ofFamily(() -> list(NetlinkRequest.rules(family))).orElse(List.of()).stream())
                .filter(RouteMessage.OfRule.class::isInstance)
                .map(message -> ((RouteMessage.OfRule) message).rule())
                .distinct()
                .toList();
    }

    @Override
    @ChangesKernel
    public void setForwarding(String name, boolean on) {
        set(name, RouteMessage.FORWARDING, on);
    }

    @Override
    @ChangesKernel
    public void setSourceMark(String name, boolean on) {
        set(name, RouteMessage.SOURCE_MARK, on);
    }

    private void set(String name, int ipv4Setting, boolean on) {
        int index = indexOf(name);
        list(NetlinkRequest.ipv4Setting(index, ipv4Setting, on));
    }

    private int indexOf(String name) {
        return list(NetlinkRequest.link(name)).stream()
                .mapToInt(RouteMessage::index)
                .findFirst()
                .orElse(0);
    }

    @Override
    @ChangesKernel
    public void setRoute(TableRoute route, Optional<InetAddress> source) {
        change("add", route, index -> NetlinkRequest.newRoute(route, index, source));
    }

    @Override
    @ChangesKernel
    public void removeRoute(TableRoute route) {
        change("remove", route, index -> NetlinkRequest.deleteRoute(route, index));
    }

    private void change(String verb, TableRoute route, IntFunction<NetlinkRequest> request) {
        try {
            int index = route.isUnreachable() ? 0 : indexOf(route.device());
            list(request.apply(index));
        } catch (NetlinkException e) {
            throw new MachineException("cannot " + verb + " the route " + route.words() + ": " + e.getMessage(), e);
        }
    }

    @Override
    @ChangesKernel
    public void switchOff(int index) {
        list(NetlinkRequest.linkDown(index));
    }

    @Override
    @ChangesKernel
    public boolean createWireGuard(String name) {
        try {
            list(NetlinkRequest.newWireGuard(name));
            return true;
        } catch (NetlinkException e) {
            if (e.errorNumber() == LibC.EOPNOTSUPP) {
                return false;
            }
            throw new MachineException("cannot create interface " + name + ": " + e.getMessage(), e);
        }
    }

    @Override
    @ChangesKernel
    public boolean setPrivateKey(String name, PrivateKey32 key) {
        try (KernelWireGuard kernel = new KernelWireGuard()) {
            return kernel.setPrivateKey(name, key);
        }
    }

    @Override
    public OptionalInt filterGeneration() {
        return filter.generation();
    }

    @Override
    public Map<String, Long> filterCounters(String table) {
        return filter.counters(table);
    }

    @Override
    public AutoCloseable watch(Consumer<NetworkChange> listener) {
        return NetworkWatch.start(listener);
    }

    private Stream<RouteMessage.OfRoute> routes(int index) {
        return routes(RouteMessage.UNICAST, index);
    }

    private synchronized Stream<RouteMessage.OfRoute> routes(int type, int index) {
        return Stream.of(LibC.AF_INET, LibC.AF_INET6)
                .map(family -> new RouteListings.Question(family, type, index))
                .map(question -> listings == null ? select(question) : listings.answer(question, this::select))
                .flatMap(selection -> selection.routes().stream())
                // A lazy stream would run outside the lock.
                .toList()
                .stream();
    }

    private RouteSelection select(RouteListings.Question question) {
        Supplier<RouteSelection> empty = () -> new RouteSelection(question::asksFor);
        // Routes of other types, such as a list of blocked ranges, make a table slow to walk too, so they are counted.
        int type = question.type() == RouteMessage.UNICAST && question.index() == 0 ? ANY_TYPE : question.type();
        RouteSelection selection = ofFamily(() -> collect(
                        NetlinkRequest.routes(question.family(), type, question.index()), empty, RouteSelection::take))
                .orElseGet(empty);
        if (listings == null && selection.isOfLargeTable()) {
            listings = new RouteListings();
        }
        return selection;
    }

    private static List<Link> links(List<RouteMessage> links, List<RouteMessage> addresses) {
        Map<Integer, List<IpPrefix>> prefixes = new LinkedHashMap<>();
        Map<Integer, Set<IpPrefix>> transientAddresses = new LinkedHashMap<>();
        for (RouteMessage message : addresses) {
            if (message instanceof RouteMessage.OfAddress address) {
                prefixes.computeIfAbsent(address.index(), index -> new ArrayList<>())
                        .add(address.address());
                if (address.isTransient()) {
                    transientAddresses
                            .computeIfAbsent(address.index(), index -> new HashSet<>())
                            .add(address.address());
                }
            }
        }
        return links.stream()
                .filter(RouteMessage.OfLink.class::isInstance)
                .map(RouteMessage.OfLink.class::cast)
                .map(link -> new Link(
                        link.index(),
                        link.name(),
                        link.up(),
                        link.loopback(),
                        link.mtu(),
                        prefixes.getOrDefault(link.index(), List.of()),
                        link.properties()
                                .withTransientAddresses(transientAddresses.getOrDefault(link.index(), Set.of()))))
                .toList();
    }

    private List<RouteMessage> list(NetlinkRequest request) {
        return list(request, RouteMessage::read);
    }

    /** Lists one address family; empty if the kernel does not support it. */
    private static <T> Optional<T> ofFamily(Supplier<T> listing) {
        try {
            return Optional.of(listing.get());
        } catch (NetlinkException e) {
            if (e.errorNumber() == LibC.EAFNOSUPPORT || e.errorNumber() == LibC.EOPNOTSUPP) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private <T> List<T> list(NetlinkRequest request, Function<NetlinkMessage, Optional<T>> reader) {
        return this.<List<T>>collect(
                request,
                ArrayList::new,
                (found, message) -> reader.apply(message).ifPresent(found::add));
    }

    /** Retries if the list changed while it was being read. */
    private synchronized <T> T collect(NetlinkRequest request, Supplier<T> empty, BiConsumer<T, NetlinkMessage> taker) {
        for (int tries = 0; tries < MAX_TRIES; tries++) {
            try {
                T found = empty.get();
                if (channel.ask(request, message -> taker.accept(found, message))) {
                    return found;
                }
            } catch (NetlinkSocket.OverrunException e) {
                channel.close();
            } catch (NetlinkException e) {
                throw e;
            } catch (MachineException e) {
                channel.close();
                throw e;
            }
        }
        throw new MachineException("the interfaces and routes of this machine change faster than they can be listed");
    }
}
