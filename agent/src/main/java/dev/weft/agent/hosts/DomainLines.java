package dev.weft.agent.hosts;

import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.naming.DomainName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Derives the lines for a network's own domain from those for {@code .weft}. In the hosts file they follow the block,
 * each with its own marker: version 0.4 would take one inside it for the block's end, and never remove the rest.
 */
final class DomainLines {
    static final String KEY_FILES =
            "    GlobalKnownHostsFile /etc/ssh/ssh_known_hosts /etc/ssh/ssh_known_hosts2 /etc/ssh/weft_known_hosts";

    private static final String LABEL = "[a-z0-9](?:[a-z0-9-]{0,61}[a-z0-9])?";
    private static final Pattern IN_WEFT = Pattern.compile("(\\S+) (" + LABEL + ")\\.weft(?: .*)?");
    private static final Pattern IN_DOMAIN =
            Pattern.compile("[0-9a-fA-F.:]+ (?=\\S{1,253} )((" + LABEL + ")(?:\\." + LABEL + ")+) # weft ([a-z2-7]+)");

    private DomainLines() {}

    /** Whether the network wrote this line of the hosts file, for whichever domain. */
    static boolean isOf(NetworkId network, String line) {
        Matcher parts = IN_DOMAIN.matcher(line.stripTrailing());
        return parts.matches() && parts.group(3).equals(network.toString());
    }

    /** @param rest the hosts file without this network's lines; a name that it defines stays with that host */
    static List<String> forHosts(NetworkId network, List<String> block, DomainName domain, String rest) {
        Set<String> taken = HostsText.namesIn(rest, name -> name.endsWith(domain.text()));
        return block.stream()
                .map(IN_WEFT::matcher)
                .filter(parts -> parts.matches() && !taken.contains(parts.group(2) + "." + domain))
                .map(parts -> parts.group(1) + " " + parts.group(2) + "." + domain + " # weft " + network)
                .filter(line -> isOf(network, line))
                .toList();
    }

    /**
     * Makes ssh look up a host's key under its name in {@code .weft}. That covers only the names which the hosts file
     * leads to this network, so no other host in the domain is affected.
     */
    static List<String> forSsh(List<String> hostsLines, List<String> keyLines, DomainConsent consent) {
        Map<String, String> inDomain = new HashMap<>();
        hostsLines.stream()
                .map(IN_DOMAIN::matcher)
                .filter(parts -> parts.matches() && !parts.group(1).matches(".*\\.[0-9]+"))
                .forEach(parts -> inDomain.put(parts.group(2) + "." + HostNames.DOMAIN, parts.group(1)));
        List<String> lines = new ArrayList<>();
        for (String line : keyLines) {
            String[] names = line.split("[, ]", -1);
            String host = inDomain.get(names[0]);
            if (host != null && consent.acceptsHostKey(new DomainName(host))) {
                lines.addAll(List.of("Match host " + host, "    HostKeyAlias " + names[1], KEY_FILES));
            }
        }
        return lines;
    }
}
