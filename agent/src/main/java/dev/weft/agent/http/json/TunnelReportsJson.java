package dev.weft.agent.http.json;

import dev.weft.controlplane.TunnelReport;
import dev.weft.controlplane.identity.NodeId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Connectivity between members, from their reports on their own tunnels.
 *
 * @param reports from the members that responded; always includes this node's own
 */
public record TunnelReportsJson(List<ReportJson> reports) {
    /**
     * One member's report.
     *
     * @param id of that member
     * @param usual the state of all tunnels that are not listed: {@code up}, {@code down} or {@code unknown}
     * @param others the tunnels in a different state, by member id
     * @param relays maps the id of each relayed member to the id of its relay
     */
    public record ReportJson(String id, String usual, Map<String, String> others, Map<String, String> relays) {}

    public static TunnelReportsJson of(Map<NodeId, TunnelReport> reports) {
        return new TunnelReportsJson(new TreeMap<>(reports)
                .entrySet().stream()
                        .map(entry -> new ReportJson(
                                entry.getKey().toString(),
                                entry.getValue().usual().word(),
                                texts(entry.getValue().others(), TunnelReport.State::word),
                                texts(entry.getValue().relays(), NodeId::toString)))
                        .toList());
    }

    private static <T> Map<String, String> texts(Map<NodeId, T> values, Function<T, String> text) {
        return values.entrySet().stream()
                .collect(Collectors.toMap(
                        entry -> entry.getKey().toString(),
                        entry -> text.apply(entry.getValue()),
                        (one, other) -> one,
                        TreeMap::new));
    }
}
