package dev.weft.agent.reconcile.desired;

import dev.weft.agent.kernel.Footprint;
import dev.weft.agent.os.machine.Connection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The local ports of sockets that were open before the first table. The kernel may not have tracked their flows, and
 * takes whoever sends next for the initiator. So what looks like a reply to a server among them is filtered as a
 * request, and what looks like a request to a client is accepted. Each table hands them on while they stay open.
 *
 * @param ports by the name of their set in the table
 */
public record UntrackedSockets(Map<String, Set<Integer>> ports) {
    static final String TCP_SERVERS = "untracked_tcp_servers";
    static final String UDP_SERVERS = "untracked_udp_servers";
    static final String TCP_CLIENTS = "untracked_tcp_clients";
    static final List<String> SETS = List.of(TCP_SERVERS, UDP_SERVERS, TCP_CLIENTS);

    public static final UntrackedSockets NONE = new UntrackedSockets(Map.of());

    /**
     * Finds the sockets for the next table.
     *
     * @param listing the present table as nft lists it; empty if there is none
     * @param connections called only if needed, like {@code udpServers}
     */
    public static UntrackedSockets of(
            String listing, Supplier<List<Connection>> connections, Supplier<Set<Integer>> udpServers) {
        Map<String, Set<Integer>> before = new HashMap<>();
        SETS.forEach(set -> elements(listing, set).ifPresent(ports -> before.put(set, ports)));
        if (before.size() == SETS.size() && before.values().stream().allMatch(Set::isEmpty)) {
            return NONE;
        }
        Map<Boolean, Set<Integer>> tcp = connections.get().stream()
                .collect(Collectors.partitioningBy(
                        Connection::isIncoming, Collectors.mapping(Connection::localPort, Collectors.toSet())));
        Map<String, Set<Integer>> open = new TreeMap<>(Map.of(
                TCP_SERVERS, new TreeSet<>(tcp.getOrDefault(true, Set.of())),
                TCP_CLIENTS, new TreeSet<>(tcp.getOrDefault(false, Set.of())),
                UDP_SERVERS, new TreeSet<>(udpServers.get())));
        open.forEach((set, ports) -> ports.retainAll(before.getOrDefault(set, ports)));
        return new UntrackedSockets(open);
    }

    private static Optional<Set<Integer>> elements(String listing, String set) {
        Matcher matcher = Pattern.compile("set " + set + " \\{([^}]*)}").matcher(listing);
        return matcher.find()
                ? Optional.of(Pattern.compile("\\b[0-9]{1,5}\\b")
                        .matcher(matcher.group(1))
                        .results()
                        .map(number -> Integer.valueOf(number.group()))
                        .collect(Collectors.toSet()))
                : Optional.empty();
    }

    /** The commands that fill the sets of an interface's table. */
    public String commands(String interfaceName) {
        return ports.entrySet().stream()
                .filter(set -> !set.getValue().isEmpty())
                .map(set -> set.getValue().stream()
                        .map(String::valueOf)
                        .collect(Collectors.joining(
                                ", ",
                                "add element inet " + new Footprint(interfaceName).accessTable() + " " + set.getKey()
                                        + " { ",
                                " }\n")))
                .collect(Collectors.joining());
    }
}
