package dev.weft.lab.page;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.weft.agent.http.json.MemberJson;
import dev.weft.agent.http.json.MembersJson;
import dev.weft.agent.http.json.TunnelJson;
import dev.weft.lab.Lab;
import dev.weft.lab.network.Faults;
import dev.weft.lab.network.LabState;
import dev.weft.lab.network.Uplink;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of a lab.
 *
 * @param name of the lab
 * @param faults a sentence describing the injected faults; empty if there are none
 * @param groups numbers of nodes that are cut off from all others; empty without a partition
 * @param nodes ordered by number
 * @param log the lines after the requested line number
 */
record LabSnapshotJson(
        String name, String faults, List<List<Integer>> groups, List<NodeJson> nodes, List<LabLog.Line> log) {
    /**
     * One node.
     *
     * @param agent {@code running}, {@code ended}, {@code left} or {@code silent} (running but unresponsive)
     * @param lossPercent packet loss in each direction
     * @param delayMillis delay of incoming packets
     * @param uplink how it is connected to the bridge
     * @param sees the members in its view; null if its agent does not respond
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record NodeJson(
            int number,
            String name,
            String agent,
            int lossPercent,
            int delayMillis,
            Uplink uplink,
            @Nullable List<SightJson> sees) {}

    /**
     * One member as one node sees it.
     *
     * @param shown the status as {@code weft members} words it, which tells a planned stop from a death
     * @param tunnel as in {@link TunnelJson}; null for the node itself
     * @param relay the member that relays its traffic; null if it is not relayed
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record SightJson(
            String id,
            String name,
            String status,
            String shown,
            boolean admin,
            @Nullable String tunnel,
            @Nullable String relay) {
        static SightJson of(MemberJson member) {
            TunnelJson tunnel = member.tunnel();
            return new SightJson(
                    member.id(),
                    member.name(),
                    member.status(),
                    member.statusText(),
                    member.admin(),
                    tunnel == null ? null : tunnel.state(),
                    tunnel == null || tunnel.relay() == null
                            ? null
                            : tunnel.relay().name());
        }
    }

    /** Queries all nodes in parallel. */
    static LabSnapshotJson of(Lab lab, LabState state, List<LabLog.Line> log) {
        Faults faults = state.faults();
        List<NodeJson> nodes = state.nodes().parallelStream()
                .map(node -> {
                    boolean runs = lab.agents().runs(node);
                    MembersJson members = runs ? lab.agents().pollMembers(node).orElse(null) : null;
                    return new NodeJson(
                            node.number(),
                            node.name(),
                            runs ? members == null ? "silent" : "running" : node.left() ? "left" : "ended",
                            amount(faults.lossPercents(), node),
                            amount(faults.delayMillis(), node),
                            node.uplink(),
                            members == null
                                    ? null
                                    : members.members().stream()
                                            .map(SightJson::of)
                                            .toList());
                })
                .toList();
        return new LabSnapshotJson(lab.folder().name(), faults.sentence(), faults.groups(), nodes, log);
    }

    private static int amount(Map<Integer, Integer> amounts, LabState.Node node) {
        return amounts.getOrDefault(node.number(), 0);
    }
}
