package dev.weft.agent.path;

import dev.weft.controlplane.Endpoint;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Where nodes of the DHT see this machine's two ports over IPv4.
 *
 * @param isSymmetric whether each node sees another port, so that none is of use to a member
 * @param problem why an endpoint is missing, for people; empty before the first answer is due
 */
public record OuterEndpoints(
        Optional<Endpoint> control, Optional<Endpoint> wireguard, boolean isSymmetric, String problem) {

    public static final OuterEndpoints UNKNOWN = missing("");

    /** A single node may lie. */
    private static final int MIN_AGREEING = 2;

    private static final int MIN_DIFFERING = 3;

    public static OuterEndpoints missing(String problem) {
        return new OuterEndpoints(Optional.empty(), Optional.empty(), false, problem);
    }

    /** Judges the nodes' reports, of which each node has at most one for each port. */
    static OuterEndpoints of(List<Endpoint> control, List<Endpoint> wireguard) {
        if (differ(control) || differ(wireguard)) {
            return new OuterEndpoints(
                    Optional.empty(),
                    Optional.empty(),
                    true,
                    "this machine is behind a symmetric NAT, which takes a new port for each peer");
        }
        OuterEndpoints agreed = new OuterEndpoints(majority(control), majority(wireguard), false, "");
        return agreed.control.isPresent() && agreed.wireguard.isPresent()
                ? agreed
                : missing("too few nodes of the DHT agree on this machine's outer ports");
    }

    private static boolean differ(List<Endpoint> reports) {
        return majority(reports.stream().map(Endpoint::address).toList())
                .map(address -> reports.stream()
                        .filter(report -> report.address().equals(address))
                        .toList())
                .filter(there ->
                        there.size() >= MIN_DIFFERING && Set.copyOf(there).size() == there.size())
                .isPresent();
    }

    private static <T> Optional<T> majority(List<T> reports) {
        int needed = Math.max(MIN_AGREEING, reports.size() / 2 + 1);
        return reports.stream()
                .filter(report -> Collections.frequency(reports, report) >= needed)
                .findFirst();
    }

    /** Whether asking again at once would tell nothing new. */
    boolean isConclusive() {
        return isSymmetric || wireguard.isPresent();
    }
}
