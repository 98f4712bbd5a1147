package dev.weft.agent.reconcile.plan;

import dev.weft.agent.os.machine.Connection;
import dev.weft.agent.os.machine.FilterTable;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.rules.PortSet;
import java.net.Inet4Address;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Generates the nftables table. Members with the same open ports share a chain, so a packet costs two lookups however
 * many rules there are; rare cases are checked last. Every packet is filtered, not just a connection's first, so a new
 * rule ends forbidden connections immediately. Replies on connections that this machine opened are always accepted.
 */
final class TableText {
    /** Verdicts about connections that were open when the table was written; see {@link #connections}. */
    private static final String KNOWN = "known";

    /** The chain for connections that the rules have ended. */
    private static final String ENDED = "ended";

    private static final String INCOMING = "incoming";

    /** The port for packets that wake a tunnel; nothing listens on it. */
    private static final int DISCARD_PORT = 9;

    private final String table;
    private final String interfaceName;
    private final int controlPort;
    private final int untrackedPort;
    private final Map<String, String> chains = new LinkedHashMap<>();
    private final SortedMap<String, String> ipv4 = new TreeMap<>();
    private final SortedMap<String, String> ipv6 = new TreeMap<>();
    private String others = "";

    /** @param untrackedPort see {@link AccessTable#of} */
    TableText(String table, String interfaceName, int controlPort, int untrackedPort) {
        this.table = table;
        this.interfaceName = interfaceName;
        this.controlPort = controlPort;
        this.untrackedPort = untrackedPort;
    }

    /** @param source the origin of the rules that close the remaining ports */
    void others(PortSet ports, String source) {
        others = chain(ports, source);
    }

    void sender(Member member, PortSet ports, String source) {
        String chain = chain(ports, source);
        if (member.meshIp4() != null) {
            ipv4.put(member.meshIp4().getHostAddress(), chain);
        }
        ipv6.put(member.meshIp6().getHostAddress(), chain);
    }

    private String chain(PortSet ports, String source) {
        return name("ports", body(ports, source));
    }

    private String name(String kind, String body) {
        return chains.computeIfAbsent(body, same -> kind + (chains.size() + 1));
    }

    private String body(PortSet ports, String source) {
        if (ports.isAll()) {
            return "    accept\n";
        }
        String rest = name(
                "closed",
                (ports.isEmpty() ? "" : "    icmp type echo-request accept\n    icmpv6 type echo-request accept\n")
                        + "    jump spared\n    limit rate 10/minute burst 5 packets log prefix \"weft: refused on "
                        + interfaceName + " by rules " + source + ": \"\n    goto " + FilterTable.REFUSING_CHAIN
                        + "\n");
        String open = ports.isEmpty()
                ? ""
                : "    meta l4proto { tcp, udp } ct original proto-dst { "
                        + ports.toString().replace(",", ", ") + " } accept\n";
        return open + "    goto " + rest + "\n";
    }

    String write() {
        StringBuilder text = new StringBuilder("table inet " + table + " {\n");
        text.append(chain(
                "spared",
                // Lets a refused sender report that it has closed the connection.
                "    ct state related accept\n    tcp flags & rst == rst accept\n    udp dport " + DISCARD_PORT
                        + " drop\n"));
        text.append(
                chain(
                        FilterTable.REFUSING_CHAIN,
                        "    counter\n    meta l4proto tcp reject with tcp reset\n    reject with icmpx type admin-prohibited\n"));
        text.append(chain(ENDED, "    jump spared\n    goto " + FilterTable.REFUSING_CHAIN + "\n"));
        chains.forEach((body, name) -> text.append(chain(name, body)));
        text.append(senders("senders4", "ipv4_addr", ipv4)).append(senders("senders6", "ipv6_addr", ipv6));
        text.append(chain(
                INCOMING,
                "    ct direction reply accept\n    ip saddr vmap @senders4\n    ip6 saddr vmap @senders6\n    goto "
                        + others + "\n"));
        String ownPort = controlPort == 0 ? "" : "    udp dport " + controlPort + " accept\n";
        text.append(chain(
                "input",
                "    type filter hook input priority filter - 10; policy accept;\n    iifname != \"" + interfaceName
                        + "\" accept\n" + ownPort + "    goto " + INCOMING + "\n"));
        text.append(chain(
                "forward",
                "    type filter hook forward priority filter - 10; policy accept;\n    iifname \"" + interfaceName
                        + "\" oifname != \"" + interfaceName + "\" goto " + INCOMING + "\n"));
        if (untrackedPort != 0) {
            text.append(chain("untracked_in", untracked("prerouting", "dport")));
            text.append(chain("untracked_out", untracked("output", "sport")));
        }
        return text.append("}\n").toString();
    }

    private String untracked(String hook, String portOfThisMachine) {
        return "    type filter hook " + hook + " priority raw; policy accept;\n    udp " + portOfThisMachine + " "
                + untrackedPort + " notrack\n";
    }

    /**
     * Commands for connections that were open before the table existed. The kernel may not have tracked them, and would
     * treat the next sender as the initiator. If there are none, packets incur no extra lookup.
     *
     * @param allowed selects the connections that may continue; the others are ended
     */
    static String connections(String table, List<Connection> open, Predicate<Connection> allowed) {
        StringBuilder commands = new StringBuilder();
        for (boolean ipv4 : new boolean[] {true, false}) {
            String map = KNOWN + (ipv4 ? "4" : "6");
            String family = ipv4 ? "ip" : "ip6";
            String elements = open.stream()
                    .filter(connection -> connection.remote() instanceof Inet4Address == ipv4)
                    .map(connection -> connection.remote().getHostAddress() + " . " + connection.remotePort() + " . "
                            + connection.localPort() + " : "
                            + (allowed.test(connection) ? "accept" : "goto " + ENDED))
                    .distinct()
                    .collect(Collectors.joining(",\n  "));
            if (!elements.isEmpty()) {
                commands.append("add map inet %s %s { type %s . inet_service . inet_service : verdict; }\n"
                        .formatted(table, map, ipv4 ? "ipv4_addr" : "ipv6_addr"));
                commands.append("add element inet %s %s { %s }\n".formatted(table, map, elements));
                commands.append("insert rule inet %s %s %s saddr . tcp sport . tcp dport vmap @%s\n"
                        .formatted(table, INCOMING, family, map));
            }
        }
        return commands.toString();
    }

    private static String chain(String name, String body) {
        return "  chain " + name + " {\n" + body + "  }\n";
    }

    private static String senders(String name, String address, SortedMap<String, @Nullable String> chainOf) {
        String elements = chainOf.entrySet().stream()
                .map(entry -> entry.getKey() + " : goto " + entry.getValue())
                .collect(Collectors.joining(",\n      "));
        return "  map " + name + " {\n    type " + address + " : verdict\n"
                + (elements.isEmpty() ? "" : "    elements = {\n      " + elements + " }\n") + "  }\n";
    }
}
