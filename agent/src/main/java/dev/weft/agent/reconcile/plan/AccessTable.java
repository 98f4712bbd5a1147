package dev.weft.agent.reconcile.plan;

import dev.weft.agent.os.machine.Connection;
import dev.weft.agent.os.machine.FilterTable;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.rules.AuthorRules;
import dev.weft.controlplane.rules.Incoming;
import dev.weft.controlplane.rules.PortSet;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * This machine's access rules as an nftables table. It filters packets that arrive on the mesh interface for the
 * machine itself or for hosts behind it, such as containers. Relayed mesh traffic is filtered by its receiver.
 *
 * @param text input for {@code nft}; empty if no rules bind this machine, in which case there is no table
 * @param sources the entries that contain the rules, as shown to users
 * @param named the ports open to addresses that have their own rules
 * @param others the ports open to all other addresses
 */
public record AccessTable(String text, List<String> sources, Map<InetAddress, PortSet> named, PortSet others) {
    public static final AccessTable NONE = new AccessTable("", List.of(), Map.of(), PortSet.ALL);

    public AccessTable {
        sources = List.copyOf(sources);
        named = Map.copyOf(named);
    }

    /** The name of an interface's table, which nothing else uses. */
    public static String nameOf(String interfaceName) {
        return FilterTable.OWN_PREFIX + interfaceName.replaceAll("[^A-Za-z0-9]", "_");
    }

    /** Whether a connection from that address to that port is allowed. */
    public boolean admits(InetAddress sender, int port) {
        return named.getOrDefault(sender, others).contains(port);
    }

    /** Commands that keep or end the connections that were open before the table existed. */
    public String connections(List<Connection> open, String interfaceName) {
        return TableText.connections(
                nameOf(interfaceName),
                open,
                connection -> !connection.isIncoming() || admits(connection.remote(), connection.localPort()));
    }

    /**
     * Builds the table for this node's incoming traffic.
     *
     * @param untrackedPort the port whose encrypted packets are exempt from connection tracking, which the kernel
     *     applies to all packets once any table uses it; 0 if other firewalls may need them tracked
     */
    public static AccessTable of(Incoming incoming, View view, String interfaceName, int untrackedPort) {
        if (incoming.isFree()) {
            return NONE;
        }
        PortSet others = incoming.fromOthers();
        List<Member> exceptions = new ArrayList<>();
        Map<InetAddress, PortSet> named = new HashMap<>();
        for (NodeId sender : incoming.named()) {
            PortSet ports = incoming.from(sender);
            view.member(sender).filter(member -> !ports.equals(others)).ifPresent(member -> {
                exceptions.add(member);
                named.put(member.meshIp6(), ports);
                if (member.meshIp4() != null) {
                    named.put(member.meshIp4(), ports);
                }
            });
        }
        AuthorRules refusing = incoming.refuses(null);
        TableText text =
                new TableText(nameOf(interfaceName), interfaceName, controlPort(incoming, view), untrackedPort);
        text.others(others, refusing == null ? "" : source(refusing));
        for (Member member : exceptions) {
            AuthorRules word = incoming.refuses(member.id());
            text.sender(member, named.getOrDefault(member.meshIp6(), others), word == null ? "" : source(word));
        }
        return new AccessTable(
                text.write(),
                List.copyOf(new TreeSet<>(
                        incoming.words().stream().map(AccessTable::source).toList())),
                named,
                others);
    }

    private static String source(AuthorRules word) {
        return word.signed() == null ? "in weft.toml" : word.signed().entry().shortText();
    }

    /** The port on which other agents probe this one inside the tunnel, or 0; see {@code TunnelPaths}. */
    private static int controlPort(Incoming incoming, View view) {
        return view.member(incoming.receiver())
                .map(Member::controlEndpoints)
                .filter(endpoints -> !endpoints.isEmpty())
                .map(endpoints -> endpoints.get(endpoints.size() - 1).port())
                .orElse(0);
    }
}
