package dev.weft.agent.link;

import dev.weft.agent.path.TunnelState;
import dev.weft.agent.routing.Inbound;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.TunnelProbe;
import dev.weft.controlplane.rules.MemberNames;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Which relays this machine misses, and who could stand in. */
public record Relays(Links links) {
    /** The relays that could carry a pair behind NATs, if none of them answers; otherwise empty. */
    List<Member> missedFor(Member peer) {
        if (isOpen(peer)
                || links.snapshot()
                        .view()
                        .member(links.snapshot().self())
                        .filter(this::isOpen)
                        .isPresent()) {
            return List.of();
        }
        List<Member> relays = thirds(peer).filter(Relays::isRelay).toList();
        return relays.stream().anyMatch(this::answers) ? List.of() : relays;
    }

    /**
     * The members without which a silent one is out of reach: its relays, or else the public members, through which two
     * machines behind NATs find each other. One of those that answers would have news of a member that runs.
     */
    List<Member> neededFor(Member silent) {
        List<Member> open = links.open();
        if (links.isCurrent() && open.stream().anyMatch(member -> member.status() == MemberStatus.ALIVE)) {
            return List.of();
        }
        List<Member> relays = isRelay(silent) ? List.of() : missedFor(silent);
        return !relays.isEmpty() || isOpen(silent) || open.stream().anyMatch(this::answers) ? relays : open;
    }

    /**
     * A member that does not relay yet, and may be reached by both ends. One behind a provider's NAT does not know that
     * it can.
     */
    public Optional<Member> spareFor(Member peer) {
        boolean isOnlyChoice = thirds(peer).limit(2).count() == 1;
        return (isOnlyChoice ? thirds(peer) : thirds(peer, links.open()))
                .filter(other -> answers(other) && !isRelay(other))
                .findFirst();
    }

    /** Whether a relay answers that could carry the tunnel to the peer. */
    boolean mayCarry(Member peer) {
        return thirds(peer).anyMatch(other -> isRelay(other) && answers(other));
    }

    boolean answers(Member relay) {
        TunnelProbe probe = links.probes().get(relay.id());
        return relay.status().isUndoubted()
                && links.paths()
                                .getOrDefault(relay.wireguardKey(), TunnelState.unknown())
                                .status()
                        != TunnelState.Status.DOWN
                && (probe == null || !probe.isSilent());
    }

    public static boolean isRelay(Member member) {
        return member.services().stream().anyMatch(service -> service.name().equals(Service.RELAY));
    }

    private boolean isOpen(Member member) {
        return Inbound.of(member, links.snapshot().view()).isOpen();
    }

    private Stream<Member> thirds(Member peer) {
        return thirds(peer, links.snapshot().view().members());
    }

    private Stream<Member> thirds(Member peer, List<Member> members) {
        return members.stream()
                .filter(MemberNames::isCurrent)
                .filter(other -> !other.id().equals(peer.id())
                        && !other.id().equals(links.snapshot().self()));
    }
}
