package dev.weft.agent.path;

import dev.weft.controlplane.Endpoint;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the rendezvous needs of this machine's router while it searches.
 *
 * @param reflectors nodes of the DHT that can tell this machine its outer endpoints
 * @param control the endpoints of agents for which the router is to be opened
 * @param wireguard the same for their tunnels
 * @param opened those of both whose own router is known to be open for this machine
 */
public record Meeting(
        List<Endpoint> reflectors, List<Endpoint> control, List<Endpoint> wireguard, List<Endpoint> opened) {
    public static final Meeting NONE = new Meeting(List.of(), List.of(), List.of(), List.of());

    Set<Flow> flows() {
        return Stream.concat(Flow.across(Flow.Port.CONTROL, control), Flow.across(Flow.Port.WIREGUARD, wireguard))
                .limit(PunchSchedule.MAX_FLOWS)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }
}
