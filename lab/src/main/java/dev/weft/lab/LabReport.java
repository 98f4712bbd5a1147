package dev.weft.lab;

import dev.weft.agent.http.json.MemberJson;
import dev.weft.lab.network.LabState;
import dev.weft.lab.network.Uplink;
import dev.weft.lab.process.ProcessMark;
import dev.weft.lab.process.ProcessTable;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The output of {@code weft lab status}.
 *
 * @param name the lab's name
 * @param folder where all its files are
 * @param faults a description of the injected faults, or {@code none}
 * @param nodes ordered by number, followed by the coordinator if there is one
 */
public record LabReport(String name, String folder, String faults, List<NodeReport> nodes) {
    /**
     * One node.
     *
     * @param name {@code node1}, …, or {@code coordinator}
     * @param address in the underlay
     * @param uplink how it is connected, as {@code weft lab nat} names it
     * @param agent {@code running}, {@code ended} or {@code left}
     * @param agentPid null when the agent does not run
     * @param chat {@code running} or {@code ended}; null in a lab without chats
     * @param alive how many members it considers alive, itself included; 0 if its agent does not respond
     * @param members how many members it knows, in whatever state
     * @param meshIp4 its own mesh address; null when its agent does not answer
     * @param meshIp6 likewise
     */
    public record NodeReport(
            String name,
            String address,
            Uplink uplink,
            String agent,
            @Nullable Long agentPid,
            @Nullable String chat,
            long alive,
            int members,
            @Nullable String meshIp4,
            @Nullable String meshIp6) {}

    public static LabReport of(Lab lab) {
        LabState state = lab.state();
        return new LabReport(
                lab.folder().name(),
                lab.folder().path().toString(),
                state.faults().describe(),
                state.hosts().stream().map(node -> report(lab.agents(), node)).toList());
    }

    private static @Nullable String chat(LabState.Node node) {
        ProcessMark chat = node.chat();
        return chat == null ? null : ProcessTable.runs(chat) ? "running" : "ended";
    }

    private static NodeReport report(Agents agents, LabState.Node node) {
        ProcessMark agent = node.agent();
        boolean running = agent != null && ProcessTable.runs(agent);
        List<MemberJson> members =
                agents.members(node).map(view -> view.members()).orElse(List.of());
        MemberJson self = members.stream().filter(MemberJson::self).findFirst().orElse(null);
        return new NodeReport(
                node.name(),
                node.uplink() == Uplink.IPV6_ONLY ? node.ipv6Address() : node.address(),
                node.uplink(),
                running ? "running" : node.left() ? "left" : "ended",
                agent != null && running ? agent.pid() : null,
                chat(node),
                members.stream()
                        .filter(member -> member.status().equals("alive"))
                        .count(),
                members.size(),
                self == null ? null : self.meshIp4(),
                self == null ? null : self.meshIp6());
    }
}
