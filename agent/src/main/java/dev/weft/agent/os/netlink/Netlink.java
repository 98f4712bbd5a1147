package dev.weft.agent.os.netlink;

import dev.weft.agent.os.ChangesKernel;
import dev.weft.agent.os.LibC;
import dev.weft.agent.os.MachineException;
import dev.weft.agent.os.network.Ipv4Settings;
import dev.weft.agent.os.network.Link;
import dev.weft.agent.os.network.LinkState;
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

    private static final int ANSWER_WITHIN_MILLIS = 5_000;

    private final FilterQueries filter = new FilterQueries();
    private @Nullable NetlinkSocket socket;
    private int sequence;

    @Override
    public synchronized List<Link> links() {
        return links(list(NetlinkRequest::allLinks), list(() -> NetlinkRequest.addresses(0)));
    }

    @Override
    public synchronized List<Route> routes() {
        Map<Integer, String> names = list(NetlinkRequest::allLinks).stream()
                .filter(RouteMessage.OfLink.class::isInstance)
                .map(RouteMessage.OfLink.class::cast)
                .collect(Collectors.toMap(RouteMessage.OfLink::index, RouteMessage.OfLink::name, (one, other) -> one));
        return routes(0)
                .map(route -> route.through(names.getOrDefault(route.index(), "")))
                .toList();
    }

    @Override
    public synchronized Optional<InetAddress> sourceTo(InetAddress address) {
        try {
            return list(() -> NetlinkRequest.routeTo(address), RouteMessage::source).stream()
                    .findFirst();
        } catch (NetlinkException e) {
            // No route to the address, or none for its family.
            return Optional.empty();
        }
    }

    @Override
    public synchronized boolean leadsInto(InetAddress address, String name) {
        try {
            List<RouteMessage> links = list(() -> NetlinkRequest.link(name));
            return list(() -> NetlinkRequest.ordinaryRouteTo(address), RouteMessage::routeLookup).stream()
                    .anyMatch(path -> links.stream().anyMatch(link -> link.index() == path.index()));
        } catch (NetlinkException e) {
            // No such interface, or no route.
            return false;
        }
    }

    @Override
    public synchronized OptionalInt mtuTo(InetAddress address) {
        try {
            return list(() -> NetlinkRequest.routeTo(address), RouteMessage::routeLookup).stream()
                    .mapToInt(path -> path.mtu() > 0 ? path.mtu() : mtuOf(path.index()))
                    .filter(mtu -> mtu > 0)
                    .findFirst();
        } catch (NetlinkException e) {
            return OptionalInt.empty();
        }
    }

    @Override
    public synchronized boolean passesIpv6() {
        try {
            return isOnForAll(LibC.AF_INET6, RouteMessage.ALL_FORWARDING);
        } catch (NetlinkException e) {
            // A kernel without IPv6.
            return false;
        }
    }

    private boolean isOnForAll(int family, int setting) {
        return list(() -> NetlinkRequest.settingsOfAll(family), message -> RouteMessage.isOn(message, setting))
                .contains(true);
    }

    @Override
    public synchronized Map<String, Ipv4Settings> ipv4Settings() {
        boolean checksAll = isOnForAll(LibC.AF_INET, RouteMessage.ALL_RP_FILTER);
        Map<String, Ipv4Settings> settings = new TreeMap<>();
        for (RouteMessage message : list(NetlinkRequest::allLinks)) {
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
        return list(NetlinkRequest::allLinks).stream()
                .filter(message -> message instanceof RouteMessage.OfLink && message.index() == index)
                .mapToInt(message -> ((RouteMessage.OfLink) message).mtu())
                .findFirst()
                .orElse(0);
    }

    @Override
    public synchronized Optional<LinkState> link(String name) {
        try {
            List<RouteMessage> found = list(() -> NetlinkRequest.link(name));
            int index = found.stream().mapToInt(RouteMessage::index).findFirst().orElse(0);
            return links(found, list(() -> NetlinkRequest.addresses(index))).stream()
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
    public synchronized List<TableRoute> routesThrough(String name) {
        return link(name).stream()
                .flatMap(state -> routes(state.link().index()))
                .map(route -> new TableRoute(route.destination(), name, route.table(), route.mtu(), route.metric()))
                .toList();
    }

    @Override
    public synchronized List<TableRoute> unreachableRoutes() {
        return routes(RouteMessage.UNREACHABLE, 0)
                .map(route -> TableRoute.unreachable(route.destination(), route.table(), route.metric()))
                .toList();
    }

    @Override
    public Set<String> filterTables() {
        return filter.tables();
    }

    @Override
    public synchronized List<Rule> rules() {
        return Stream.of(LibC.AF_INET, LibC.AF_INET6)
                .flatMap(family -> listOfFamily(() -> NetlinkRequest.rules(family)).stream())
                .filter(RouteMessage.OfRule.class::isInstance)
                .map(message -> ((RouteMessage.OfRule) message).rule())
                .distinct()
                .toList();
    }

    @Override
    @ChangesKernel
    public synchronized void setForwarding(String name, boolean on) {
        set(name, RouteMessage.FORWARDING, on);
    }

    @Override
    @ChangesKernel
    public synchronized void setSourceMark(String name, boolean on) {
        set(name, RouteMessage.SOURCE_MARK, on);
    }

    private void set(String name, int ipv4Setting, boolean on) {
        int index = indexOf(name);
        list(() -> NetlinkRequest.ipv4Setting(index, ipv4Setting, on));
    }

    private int indexOf(String name) {
        return list(() -> NetlinkRequest.link(name)).stream()
                .mapToInt(RouteMessage::index)
                .findFirst()
                .orElse(0);
    }

    @Override
    @ChangesKernel
    public synchronized void setRoute(TableRoute route, Optional<InetAddress> source) {
        change("add", route, index -> NetlinkRequest.newRoute(route, index, source));
    }

    @Override
    @ChangesKernel
    public synchronized void removeRoute(TableRoute route) {
        change("remove", route, index -> NetlinkRequest.deleteRoute(route, index));
    }

    private void change(String verb, TableRoute route, IntFunction<NetlinkRequest> request) {
        try {
            int index = route.isUnreachable() ? 0 : indexOf(route.device());
            list(() -> request.apply(index));
        } catch (NetlinkException e) {
            throw new MachineException("cannot " + verb + " the route " + route.words() + ": " + e.getMessage(), e);
        }
    }

    @Override
    @ChangesKernel
    public synchronized void switchOff(int index) {
        list(() -> NetlinkRequest.linkDown(index));
    }

    @Override
    @ChangesKernel
    public synchronized boolean createWireGuard(String name) {
        try {
            list(() -> NetlinkRequest.newWireGuard(name));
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

    private Stream<RouteMessage.OfRoute> routes(int type, int index) {
        // Query each family separately: a kernel without IPv6 responds with the other family, which is filtered out.
        return Stream.concat(
                        listOfFamily(() -> NetlinkRequest.routes(LibC.AF_INET, type, index)).stream()
                                .filter(message -> isOfFamily(message, true)),
                        listOfFamily(() -> NetlinkRequest.routes(LibC.AF_INET6, type, index)).stream()
                                .filter(message -> isOfFamily(message, false)))
                .map(RouteMessage.OfRoute.class::cast)
                .filter(route -> route.type() == type && (index == 0 || route.index() == index));
    }

    private static boolean isOfFamily(RouteMessage message, boolean ipv4) {
        return message instanceof RouteMessage.OfRoute route
                && route.destination().isIpv4() == ipv4;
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

    private List<RouteMessage> list(Supplier<NetlinkRequest> request) {
        return list(request, RouteMessage::read);
    }

    /** Lists one address family; empty if the kernel does not support it. */
    private List<RouteMessage> listOfFamily(Supplier<NetlinkRequest> request) {
        try {
            return list(request);
        } catch (NetlinkException e) {
            if (e.errorNumber() == LibC.EAFNOSUPPORT || e.errorNumber() == LibC.EOPNOTSUPP) {
                return List.of();
            }
            throw e;
        }
    }

    /** Retries with a fresh request if the list changed while it was being read. */
    private <T> List<T> list(Supplier<NetlinkRequest> request, Function<NetlinkMessage, Optional<T>> reader) {
        for (int tries = 0; tries < MAX_TRIES; tries++) {
            try {
                Optional<List<T>> answer = ask(request.get(), reader);
                if (answer.isPresent()) {
                    return answer.get();
                }
            } catch (NetlinkSocket.OverrunException e) {
                closeSocket();
            } catch (NetlinkException e) {
                throw e;
            } catch (MachineException e) {
                closeSocket();
                throw e;
            }
        }
        throw new MachineException("the interfaces and routes of this machine change faster than they can be listed");
    }

    private <T> Optional<List<T>> ask(NetlinkRequest request, Function<NetlinkMessage, Optional<T>> reader)
            throws NetlinkSocket.OverrunException {
        NetlinkSocket open = openSocket();
        sequence++;
        open.send(request.bytes(sequence));
        List<T> found = new ArrayList<>();
        boolean consistent = true;
        while (true) {
            List<NetlinkMessage> messages = open.receive(ANSWER_WITHIN_MILLIS);
            if (messages.isEmpty()) {
                throw new MachineException(
                        "the kernel did not answer on netlink within " + ANSWER_WITHIN_MILLIS + " ms");
            }
            for (NetlinkMessage message : messages) {
                if (message.sequence() != sequence) {
                    continue;
                }
                consistent &= (message.flags() & NetlinkMessage.DUMP_INTERRUPTED) == 0;
                if (message.endsAnswer()) {
                    return consistent ? Optional.of(found) : Optional.empty();
                }
                reader.apply(message).ifPresent(found::add);
            }
        }
    }

    private NetlinkSocket openSocket() {
        NetlinkSocket open = socket;
        if (open == null) {
            open = NetlinkSocket.open(NetlinkSocket.NO_CHANGES);
            socket = open;
        }
        return open;
    }

    private void closeSocket() {
        NetlinkSocket open = socket;
        if (open != null) {
            open.close();
            socket = null;
        }
    }
}
