package dev.weft.agent.diagnosis;

import dev.weft.agent.finding.Code;
import dev.weft.agent.finding.Finding;
import dev.weft.agent.wireguard.RelayPorts;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.program.command.Remedy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares each member's state with that of its tunnel, and names the likely cause where either is down. */
final class TunnelFindings {
    private final Snapshot snapshot;
    private final Map<PublicKey32, Tunnel> tunnels;
    private final Set<NodeId> unreached;

    private TunnelFindings(Snapshot snapshot, Map<PublicKey32, Tunnel> tunnels, Set<NodeId> unreached) {
        this.snapshot = snapshot;
        this.tunnels = tunnels;
        this.unreached = unreached;
    }

    /** @param unreached members that have had time to get a session but have none */
    static List<Finding> of(
            Snapshot snapshot, Map<PublicKey32, Tunnel> tunnels, Set<NodeId> unreached, int listenPort) {
        TunnelFindings check = new TunnelFindings(snapshot, tunnels, unreached);
        List<Finding> findings = new ArrayList<>(check.ofLiving(listenPort));
        findings.addAll(check.ofDead());
        return findings;
    }

    private List<Finding> ofLiving(int listenPort) {
        List<Member> alive = others(MemberStatus.ALIVE)
                .filter(member -> tunnels.containsKey(member.wireguardKey()))
                .toList();
        List<Member> broken = alive.stream().filter(this::isBroken).toList();
        List<Finding> findings = new ArrayList<>();
        if (broken.size() > 1 && broken.size() == alive.size()) {
            findings.add(Code.NO_TUNNEL_WORKS.found(
                    "no tunnel works although " + broken.size() + " members are alive: a firewall on this machine or on"
                            + " its way out may block UDP port " + listenPort + " (WireGuard)"));
        }
        broken.forEach(member -> findings.add(explain(member)));
        return findings;
    }

    private List<Finding> ofDead() {
        List<Finding> findings = new ArrayList<>();
        List<Member> gone = new ArrayList<>();
        List<Member> untried = new ArrayList<>();
        for (Member member : others(MemberStatus.DEAD).toList()) {
            if (tunnel(member).isUp()) {
                findings.add(Code.AGENT_DOWN
                        .found(
                                member,
                                member.name()
                                        + ": agent down, tunnel up: programs reach it as before, but it learns of no change of"
                                        + " the network until its agent runs again, or can be reached")
                        .mendedBy(Remedy.on(member.name(), "", "weft up")));
            } else {
                (tunnel(member).isIdle() ? untried : gone).add(member);
            }
        }
        if (!gone.isEmpty()) {
            findings.add(Code.MEMBERS_DEAD.found("neither the agent nor the tunnel answers on " + Names.of(gone)
                    + ": 'weft explain " + Names.argument(gone.get(0), snapshot.view()) + "' says since when"));
        }
        if (!untried.isEmpty()) {
            findings.add(Code.MEMBERS_DEAD.found(
                    "the agent does not answer on " + Names.of(untried) + ", and the tunnel is idle: 'weft ping "
                            + Names.argument(untried.get(0), snapshot.view()) + "' tries it"));
        }
        return findings;
    }

    private Stream<Member> others(MemberStatus status) {
        return snapshot.view().members().stream()
                .filter(member -> member.status() == status && !member.id().equals(snapshot.self()));
    }

    /** A tunnel whose first attempt has only just begun does not count. */
    private boolean isBroken(Member member) {
        Tunnel tunnel = tunnel(member);
        return tunnel.isDown() && (unreached.contains(member.id()) || tunnel.hadHandshake());
    }

    private Tunnel tunnel(Member member) {
        return tunnels.getOrDefault(member.wireguardKey(), Tunnel.NONE);
    }

    private Finding explain(Member member) {
        String alive = member.name() + " is alive, but ";
        String relay = tunnel(member).relay();
        if (relay != null) {
            return Code.RELAY_SILENT.found(
                    member,
                    alive + "nothing comes back from it through the relay " + relay
                            + ": a firewall there may drop what is forwarded from the mesh interface to itself");
        }
        if (!unreached.contains(member.id())) {
            return Code.TUNNEL_SILENT.found(
                    member,
                    alive + "nothing comes back through its tunnel although there is a session: its firewall may drop"
                            + " what comes from the mesh, or its WireGuard port has been blocked since");
        }
        String tried = member.endpoints().stream().map(Endpoint::toString).collect(Collectors.joining(", "));
        return Code.TUNNEL_UNANSWERED.found(
                member,
                alive + "its WireGuard does not answer" + (tried.isEmpty() ? "" : " (tried: " + tried + ")")
                        + ": a firewall may block that UDP port, or both machines are behind NATs that allow no direct path"
                        + relayAdvice(member));
    }

    private String relayAdvice(Member peer) {
        NodeId relay = snapshot.reach().relays().get(peer.id());
        if (relay != null && !RelayPorts.canNest(snapshot.view(), snapshot.self(), peer.id(), relay)) {
            return "; their relay could read the traffic, which both ends must allow with 'readableRelays = true'"
                    + (snapshot.view().owners().refusesReadableRelays()
                            ? " (it is off by default in this network)"
                            : "")
                    + ": upgrade Weft on the relay and on both ends";
        }
        boolean hasRelay = snapshot.view().members().stream()
                .anyMatch(member -> member.status().isPresent()
                        && member.services().stream()
                                .anyMatch(service -> service.name().equals(Service.RELAY)));
        return hasRelay
                ? "; no relay that both have a tunnel with was found"
                : "; a member that both reach can carry their traffic ('weft config set relay true' there)";
    }
}
