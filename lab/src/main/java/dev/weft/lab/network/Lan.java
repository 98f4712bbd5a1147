package dev.weft.lab.network;

import dev.weft.lab.process.ProcessMark;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A network beside the lab's bridge. One plain host, which runs no agent, is also its switch.
 *
 * @param host holds that host's network namespace
 */
public record Lan(ProcessMark host) {
    /** The name of the interface on the host and on each node. */
    public static final String INTERFACE = "lan0";

    /** @param addresses the plain host's, each with its prefix length */
    public void make(List<String> addresses) {
        UnderlayNetwork.ipBatch(
                host, "link set lo up\nlink add " + INTERFACE + " type bridge\n" + configure(addresses));
    }

    /** @param addresses the node's, each with its prefix length */
    public void plugIn(int number, ProcessMark nodeHost, List<String> addresses) {
        UnderlayNetwork.ipBatch(host, """
                link add p%1$d type veth peer name %2$s netns %3$d
                link set p%1$d master %2$s up
                """.formatted(number, INTERFACE, nodeHost.pid()));
        UnderlayNetwork.ipBatch(nodeHost, configure(addresses));
    }

    private static String configure(List<String> addresses) {
        return addresses.stream()
                .map(address ->
                        "address add " + address + " dev " + INTERFACE + (address.contains(":") ? " nodad\n" : "\n"))
                .collect(Collectors.joining("", "link set " + INTERFACE + " up\n", ""));
    }

    /**
     * The last part of a node's address in a home network: 101 for node1, and never that of the router or the plain
     * host.
     */
    public static int hostPart(int number) {
        return 101 + (number - 1) % 150;
    }
}
