package dev.weft.agent.reconcile.desired;

import static dev.weft.agent.reconcile.desired.NftText.family;
import static dev.weft.agent.reconcile.desired.NftText.join;

import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.routing.Ranges;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Finds the networks that lose the internet when their gateway, this machine, uses an exit. The exit accepts their
 * packets only from a site, or with this machine's address. The agent does not lend them that address by itself, since
 * it cannot know which networks were meant to have no way out.
 */
public record StrandedHosts(RoutingLayout layout) {
    /** A single packet may just have been between the two counters. */
    private static final int MIN_PACKETS = 2;

    /** @param counters the packets that each counter of the routing table has seen */
    public List<IpPrefix> networks(Map<String, Long> counters) {
        return candidates().stream()
                .filter(lan -> counters.getOrDefault(counter("sent", lan), 0L) >= MIN_PACKETS
                        && counters.getOrDefault(counter("translated", lan), 0L) == 0)
                .toList();
    }

    /** Counts what they send towards the exit, ahead of all filters, and what leaves with another source. */
    String chains() {
        if (candidates().isEmpty()) {
            return "";
        }
        List<String> sent =
                new ArrayList<>(List.of("oifname != \"" + layout.names().meshInterface() + "\" accept"));
        sent.addAll(NftText.perRange(
                "%s daddr %s accept", join(Ranges.PRIVATE, layout.topology().mesh(), layout.remoteRanges())));
        List<String> translated = new ArrayList<>(sent);
        StringBuilder counters = new StringBuilder();
        for (IpPrefix lan : candidates()) {
            counters.append(
                    "  counter %s { }\n  counter %s { }\n".formatted(counter("sent", lan), counter("translated", lan)));
            sent.add("%s saddr %s counter name %s".formatted(family(lan), lan, counter("sent", lan)));
            translated.add("ct original %1$s saddr %2$s %1$s saddr != %2$s counter name %3$s"
                    .formatted(family(lan), lan, counter("translated", lan)));
        }
        return counters
                + NftText.chain("hosts_sent", "filter hook forward priority filter - 20", sent)
                + NftText.chain("hosts_translated", "filter hook postrouting priority srcnat + 10", translated);
    }

    private List<IpPrefix> candidates() {
        if (layout.exit() == null) {
            return List.of();
        }
        List<IpPrefix> sites = layout.topology().ownLans(route -> !route.masquerade());
        return new OwnNetworks(layout.host())
                .served().stream()
                        .filter(lan -> sites.stream().noneMatch(site -> site.contains(lan)))
                        .toList();
    }

    private static String counter(String what, IpPrefix lan) {
        return what + "_" + lan.toString().replaceAll("\\W", "_");
    }
}
