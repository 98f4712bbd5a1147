package dev.weft.agent.os.machine;

import dev.weft.agent.os.CommandRunner;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.identity.IpPrefix;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Lists this machine's sockets with {@code ss}, and tells clients from servers. */
final class OpenConnections {
    /** Where Linux begins to pick ports for clients, by default. */
    private static final int FIRST_EPHEMERAL_PORT = 32_768;

    private static final int LOCAL = 3;
    private static final int REMOTE = 4;
    private static final String IPV4_AS_IPV6 = "[::ffff:";

    private OpenConnections() {}

    /** The TCP connections with machines in these networks. */
    static List<Connection> tcp(CommandRunner runner, Collection<IpPrefix> networks) {
        List<String> open = connected(runner, "-Htn", networks);
        if (open.isEmpty()) {
            return List.of();
        }
        Set<Integer> listening = listening(runner, "-Hltn");
        return open.stream()
                .map(line -> {
                    int local = port(line, LOCAL);
                    Endpoint remote = Endpoint.parse(field(line, REMOTE));
                    // A server may have stopped listening since it accepted the connection.
                    boolean isIncoming = listening.contains(local) || isClientOf(remote.port(), local);
                    return new Connection(remote.address(), remote.port(), local, isIncoming);
                })
                .toList();
    }

    /** The UDP ports on which machines in these networks may have begun a flow: all but those of evident clients. */
    static Set<Integer> udpServers(CommandRunner runner, Collection<IpPrefix> networks) {
        Set<Integer> ports = new TreeSet<>(listening(runner, "-Hlun"));
        connected(runner, "-Hun", networks).stream()
                .filter(line -> !isClientOf(port(line, LOCAL), port(line, REMOTE)))
                .forEach(line -> ports.add(port(line, LOCAL)));
        return ports;
    }

    private static boolean isClientOf(int port, int otherPort) {
        return port >= FIRST_EPHEMERAL_PORT && otherPort < FIRST_EPHEMERAL_PORT;
    }

    private static List<String> connected(CommandRunner runner, String options, Collection<IpPrefix> networks) {
        String wanted = networks.stream().map(network -> "dst " + network).collect(Collectors.joining(" or "));
        return runner.run(List.of("ss", options, "state", "connected", "exclude", "time-wait", "( " + wanted + " )"))
                .lines()
                .toList();
    }

    private static Set<Integer> listening(CommandRunner runner, String options) {
        return runner.run(List.of("ss", options))
                .lines()
                .map(line -> port(line, LOCAL))
                .collect(Collectors.toSet());
    }

    private static int port(String line, int number) {
        String field = field(line, number);
        return (int) Service.number(field.substring(field.lastIndexOf(':') + 1));
    }

    /** Returns the field without its interface suffix, and an IPv4-mapped address as plain IPv4. */
    private static String field(String line, int number) {
        String[] fields = line.strip().split("\\s+", -1);
        String field = number < fields.length ? fields[number].replaceAll("%[^]:]*", "") : "";
        return field.startsWith(IPV4_AS_IPV6)
                ? field.substring(IPV4_AS_IPV6.length()).replace("]", "")
                : field;
    }
}
