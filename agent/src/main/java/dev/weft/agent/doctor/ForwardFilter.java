package dev.weft.agent.doctor;

import dev.weft.agent.finding.Code;
import dev.weft.agent.os.machine.FilterTable;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Checks whether another packet filter drops what this machine forwards as a router, an exit, a gateway or a relay. */
final class ForwardFilter {
    private static final String TOPIC = "forwarding";
    private static final Pattern DROPS = Pattern.compile("(?m)hook forward [^;]*; policy drop|^-P FORWARD DROP$");

    private static final Pattern DROPPING_CHAIN =
            Pattern.compile("chain ([\\w.-]+) \\{[^{}]*?hook forward [^;]*; policy drop");
    private static final Pattern TABLE = Pattern.compile("(?m)^table (\\w+ [\\w.-]+) \\{");

    private ForwardFilter() {}

    /**
     * Assumes that an interface may pass if another program's rules mention it.
     *
     * @param interfaces those of Weft on which packets for other hosts arrive
     * @param ask returns a command's output; empty if it fails
     */
    static Check look(List<String> interfaces, Function<List<String>, String> ask) {
        if (ask.apply(List.of("firewall-cmd", "--state")).strip().equals("running")) {
            String trusted = ask.apply(List.of("firewall-cmd", "--zone=trusted", "--list-interfaces"));
            return judge(
                    interfaces,
                    trusted,
                    "firewalld",
                    "firewall-cmd --permanent --zone=trusted --add-interface=%1$s; firewall-cmd --reload");
        }
        String rules = ask.apply(List.of("nft", "list", "ruleset"))
                        .replaceAll("(?ms)^table inet " + FilterTable.OWN_PREFIX + ".*?^}", "")
                + ask.apply(List.of("iptables", "-S"));
        if (!DROPS.matcher(rules).find()) {
            return Check.fine(TOPIC, "no other packet filter drops it by default");
        }
        String ufw = ask.apply(List.of("ufw", "status"));
        if (ufw.startsWith("Status: active")) {
            String forwarded = ufw.lines().filter(line -> line.contains("FWD")).collect(Collectors.joining("\n"));
            return judge(interfaces, forwarded, "ufw", "ufw route allow in on %1$s; ufw route allow out on %1$s");
        }
        if (rules.contains("DOCKER-USER")) {
            return judge(
                    interfaces,
                    rules,
                    "Docker",
                    "iptables -I DOCKER-USER -i %1$s -j ACCEPT; iptables -I DOCKER-USER -o %1$s -j ACCEPT");
        }
        Matcher chain = DROPPING_CHAIN.matcher(rules);
        if (rules.contains("-P FORWARD DROP") || !chain.find()) {
            return judge(
                    interfaces,
                    rules,
                    "iptables",
                    "iptables -I FORWARD -i %1$s -j ACCEPT; iptables -I FORWARD -o %1$s -j ACCEPT");
        }
        String table = TABLE.matcher(rules.substring(0, chain.start()))
                .results()
                .map(found -> found.group(1))
                .reduce("inet filter", (earlier, later) -> later);
        String insert = "nft insert rule " + table + " " + chain.group(1);
        return judge(
                interfaces, rules, "nftables", insert + " iifname %1$s accept; " + insert + " oifname %1$s accept");
    }

    private static Check judge(List<String> interfaces, String rules, String filter, String remedy) {
        List<String> blocked = interfaces.stream()
                .filter(name -> !Pattern.compile("(?<![\\w-])" + Pattern.quote(name) + "(?![\\w-])")
                        .matcher(rules)
                        .find())
                .toList();
        return blocked.isEmpty()
                ? Check.fine(TOPIC, filter + " has rules for " + String.join(" and ", interfaces))
                : Check.found(
                        TOPIC,
                        Code.FORWARDING_BLOCKED,
                        filter + " drops what this machine forwards; as root: "
                                + blocked.stream().map(remedy::formatted).collect(Collectors.joining("; ")));
    }
}
