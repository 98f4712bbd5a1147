package dev.weft.agent.os.machine;

import dev.weft.agent.os.CommandRunner;
import dev.weft.agent.os.MachineException;
import dev.weft.agent.os.network.IpPrefix;
import dev.weft.controlplane.Endpoint;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Lists TCP connections with {@code ss}. A connection counts as incoming if its local port has a listener. */
final class OpenConnections {
    static final int MAX = 10_000;
    private static final String IPV4_AS_IPV6 = "[::ffff:";

    private OpenConnections() {}

    static List<Connection> with(CommandRunner runner, Collection<IpPrefix> networks) {
        if (networks.isEmpty()) {
            return List.of();
        }
        String wanted = networks.stream().map(network -> "dst " + network).collect(Collectors.joining(" or "));
        try {
            List<String> open = runner.run(List.of("ss", "-Htn", "state", "established", "( " + wanted + " )"))
                    .lines()
                    .limit(MAX)
                    .toList();
            if (open.isEmpty()) {
                return List.of();
            }
            Set<Integer> listening = runner.run(List.of("ss", "-Hltn"))
                    .lines()
                    .map(line -> Endpoint.parse(field(line, 3).replace("*:", "0.0.0.0:"))
                            .port())
                    .collect(Collectors.toSet());
            List<Connection> found = new ArrayList<>();
            for (String line : open) {
                Endpoint local = Endpoint.parse(field(line, 2));
                Endpoint remote = Endpoint.parse(field(line, 3));
                found.add(new Connection(
                        remote.address(), remote.port(), local.port(), listening.contains(local.port())));
            }
            return found;
        } catch (MachineException | IllegalArgumentException e) {
            // Without ss, connections that the kernel has not been tracking may be cut.
            return List.of();
        }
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
