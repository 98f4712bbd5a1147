package dev.weft.agent.link;

import dev.weft.agent.path.TunnelState;
import dev.weft.agent.routing.Inbound;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.TunnelProbe;
import dev.weft.controlplane.TunnelReport;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.rules.MemberNames;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * All evidence on this machine's links at one moment, from which alone the verdicts follow.
 *
 * @param isCurrent whether the control plane hears from its source, so that the members' states are up to date
 * @param unreached members that have had time to get a direct session but have none
 * @param obstacles what is known to be in the way to a member, so that no firewall is blamed
 * @param open the current members that can be reached from outside
 */
public record Links(
        Snapshot snapshot,
        boolean isCurrent,
        Map<PublicKey32, TunnelState> paths,
        Set<NodeId> unreached,
        Map<NodeId, TunnelProbe> probes,
        Map<NodeId, Cause> obstacles,
        List<Member> open) {
    public Links(
            Snapshot snapshot,
            boolean isCurrent,
            Map<PublicKey32, TunnelState> paths,
            Set<NodeId> unreached,
            Map<NodeId, TunnelProbe> probes,
            Map<NodeId, Cause> obstacles) {
        this(
                snapshot,
                isCurrent,
                paths,
                unreached,
                probes,
                obstacles,
                snapshot.view().members().stream()
                        .filter(member -> MemberNames.isCurrent(member)
                                && Inbound.of(member, snapshot.view()).isOpen())
                        .toList());
    }

    /** The verdict on the link to a member of the snapshot. */
    public Link to(Member member) {
        return new Verdict(this, member).link();
    }

    /** The verdicts for all members but this machine, also former ones. */
    public List<Link> all() {
        return snapshot.view().members().stream()
                .filter(member -> !member.id().equals(snapshot.self()))
                .map(this::to)
                .toList();
    }

    /** The verdicts in the four states that members tell each other. */
    public TunnelReport report() {
        SortedMap<NodeId, TunnelReport.State> states = new TreeMap<>();
        SortedMap<NodeId, NodeId> relays = new TreeMap<>();
        for (Link link : all()) {
            Member relay = link.relay();
            if (link.state() == Link.State.RELAYED && relay != null) {
                relays.put(link.member().id(), relay.id());
            } else if (link.state() == Link.State.UP) {
                states.put(link.member().id(), TunnelReport.State.UP);
            } else if (link.state() == Link.State.DOWN) {
                states.put(link.member().id(), TunnelReport.State.DOWN);
            }
        }
        return new TunnelReport(TunnelReport.State.UNKNOWN, states, relays);
    }
}
