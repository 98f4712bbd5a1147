package dev.weft.agent.cli.inventory;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What an inventory says of the whole network. Null stands for what it does not mention.
 *
 * @param domain the network's own, or {@code none}
 * @param aliases the member of each; an empty name removes it
 * @param dns the servers of each domain; an empty list removes them
 * @param rules their text
 * @param prune whether the members, roles and names that are not mentioned go
 */
record Network(
        List<Host> hosts,
        @Nullable String domain,
        Map<String, @Nullable String> aliases,
        Map<String, @Nullable List<String>> dns,
        @Nullable String rules,
        @Nullable String rulesIfVersion,
        boolean rulesIfNobodyGains,
        boolean prune) {
    Network {
        hosts = Objects.requireNonNullElse(hosts, List.of());
        aliases = Objects.requireNonNullElse(aliases, Map.of());
        dns = Objects.requireNonNullElse(dns, Map.of());
    }
}
