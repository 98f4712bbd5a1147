package dev.weft.agent.os.network;

import dev.weft.agent.os.ChangesKernel;
import dev.weft.controlplane.identity.PrivateKey32;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;

/** A machine's interfaces, addresses and routes, as reported by its kernel. */
public interface NetworkState {
    /** Follows a table's name in that of its {@link #holdFilterTable held copy}. */
    String HELD = ".held";

    /** All interfaces. */
    List<Link> links();

    /** The unicast routes of all tables, IPv4 and IPv6; of many thousands, only those that tell most. */
    List<Route> routes();

    /** The source address for packets to {@code address}; empty if there is no route. Nothing is sent. */
    default Optional<InetAddress> sourceTo(InetAddress address) {
        return Optional.empty();
    }

    /**
     * The interface by which a packet would leave, or {@link Lookup#REFUSED}; empty if the kernel does not tell. It
     * applies its routing rules, its settings for forwarding and its check of sources. Nothing is sent.
     */
    default Optional<String> deviceFor(Lookup packet) {
        return Optional.empty();
    }

    /** The path MTU to the address, as far as the kernel knows; empty if there is no route. Nothing is sent. */
    default OptionalInt mtuTo(InetAddress address) {
        return OptionalInt.empty();
    }

    /** Whether the kernel forwards IPv6 packets; an interface's own flag does not indicate this. */
    default boolean passesIpv6() {
        return false;
    }

    /** An interface and its routes. Empty when there is no such interface. */
    Optional<LinkState> link(String name);

    /**
     * Creates a kernel WireGuard interface.
     *
     * @return false when this kernel has no WireGuard
     */
    @ChangesKernel
    boolean createWireGuard(String name);

    /**
     * Sets the private key of a kernel WireGuard interface.
     *
     * @return false if it is not a kernel WireGuard interface
     */
    @ChangesKernel
    default boolean setPrivateKey(String name, PrivateKey32 key) {
        return false;
    }

    /** Sets whether the kernel forwards IPv4 packets that arrive on the interface. */
    @ChangesKernel
    void setForwarding(String name, boolean on);

    /** Sets whether the kernel checks the source of IPv4 packets that arrive on the interface with their mark. */
    @ChangesKernel
    void setSourceMark(String name, boolean on);

    /** The settings in effect, by interface. The ports of bridges and bonds have none. */
    Map<String, Ipv4Settings> ipv4Settings();

    /** Sets the interface with this index down. */
    @ChangesKernel
    void switchOff(int index);

    /** A number that changes with every change to nftables; empty if the kernel does not report it. */
    default OptionalInt filterGeneration() {
        return OptionalInt.empty();
    }

    /** The packets that each named counter of an nftables table has seen; none if there is no such table. */
    default Map<String, Long> filterCounters(String table) {
        return Map.of();
    }

    /** All routing rules whose action is known. */
    List<Rule> rules();

    /** The routes through an interface, in all tables; none if it does not exist. */
    List<TableRoute> routesThrough(String name);

    /** The routes of type {@code unreachable}, in all tables. */
    List<TableRoute> unreachableRoutes();

    /** Adds a route, in place of one with the same {@link TableRoute#key}. */
    @ChangesKernel
    void setRoute(TableRoute route, Optional<InetAddress> source);

    @ChangesKernel
    void removeRoute(TableRoute route);

    /** The names of the nftables tables of the family {@code inet}. A held copy counts as its original. */
    Set<String> filterTables();

    /**
     * Makes or renews a copy of a table that {@code nft flush ruleset} skips, and that ends with this process. That
     * counts as one change to nftables.
     *
     * @return false, with the former copy left in place, if nftables is no longer at that {@link #filterGeneration} or
     *     the kernel is older than 5.12
     */
    @ChangesKernel
    boolean holdFilterTable(String table, int generation);

    /** Removes the held copy of a table, if there is one. */
    @ChangesKernel
    void releaseFilterTable(String table);

    /** Reports every later change on a dedicated thread, until the result is closed. */
    AutoCloseable watch(Consumer<NetworkChange> listener);
}
