package dev.weft.agent.link;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Snapshot;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Puts a verdict into words. */
final class LinkText {
    private LinkText() {}

    static String of(Cause cause, Link.State state, Member member, @Nullable Member relay, Links links) {
        String through = relay == null ? "a relay" : "the relay " + relay.name();
        return switch (cause) {
            case WORKS ->
                state == Link.State.UP
                        ? "its tunnel responds"
                        : "there is no direct path, so its traffic goes through " + through;
            case UNUSED, UNCHECKED, GONE, NO_PEER -> of(state);
            case CONNECTING -> "a handshake with it has just begun";
            case UNSTEADY -> "its tunnel has lost several probes in a row";
            case NO_RELAY ->
                "there is no direct path to it, and "
                        + (relay == null ? "no relay answers" : through + " does not answer");
            case RESTARTING -> "its agent is restarting, and " + of(state);
            case STOPPED, STAYS_STOPPED -> "its agent was shut down, and " + of(state);
            case AGENT_DOWN ->
                "its agent does not answer, and "
                        + (state.works()
                                ? of(state)
                                : "although its WireGuard does, no packet comes back through the tunnel");
            case UNTESTED -> "its agent does not answer, and " + of(state);
            case COORDINATOR_LOST ->
                "its agent answers through the tunnel, but its reports do not reach the coordinator";
            case UNREPORTED -> "its reports do not reach the coordinator, and " + of(state);
            case NO_HANDSHAKE ->
                "its WireGuard does not answer" + tried(member)
                        + ": a firewall may block that UDP port, or both machines are behind NATs that allow no direct path"
                        + relayAdvice(member, links);
            case SILENT ->
                "nothing comes back through its tunnel although there is a session: its firewall may drop"
                        + " what comes from the mesh, or its WireGuard port has been blocked since";
            case RELAY_SILENT ->
                "nothing comes back from it through " + through
                        + ": a firewall there may drop what is forwarded from the mesh interface to itself";
            case CLONED -> "its tunnel does not respond, and two machines run with the keys of one of its ends";
            case ROUTE_CONFLICT -> "another route on this machine takes its traffic";
            case NO_ANSWER ->
                (state == Link.State.DOWN ? of(state) : "its agent does not answer through the tunnel")
                        + ", and it is not known to be running";
            case OFFLINE -> "its tunnel does not respond either, so programs here cannot reach it";
        };
    }

    static String outOfReach(List<Member> needs) {
        return "it is out of reach without " + needs.stream().map(Member::name).collect(Collectors.joining(" or "))
                + ", which does not answer";
    }

    private static String of(Link.State state) {
        return switch (state) {
            case UP, RELAYED -> "its tunnel still responds";
            case DOWN -> "its tunnel does not respond";
            case IDLE -> "its tunnel is idle until the first packet";
            case UNKNOWN -> "it is not known yet whether its tunnel responds";
            case NONE -> "this machine has no WireGuard peer for it";
        };
    }

    private static String tried(Member member) {
        return member.endpoints().isEmpty()
                ? ""
                : member.endpoints().stream()
                        .map(Endpoint::toString)
                        .collect(Collectors.joining(", ", " (tried: ", ")"));
    }

    private static String relayAdvice(Member peer, Links links) {
        Snapshot snapshot = links.snapshot();
        if (peer.meshIp4() == null
                || snapshot.view().member(snapshot.self()).map(Member::meshIp4).isEmpty()) {
            return "; one of the two has no IPv4 address in the mesh, so they need a relay that forwards IPv6"
                    + " ('weft config set relay true' and net.ipv6.conf.all.forwarding=1 on a member that both reach)";
        }
        boolean hasRelay = snapshot.view().members().stream()
                .anyMatch(member -> member.status().isPresent() && Relays.isRelay(member));
        return hasRelay
                ? "; no relay that both have a tunnel with was found"
                : new Relays(links)
                        .spareFor(peer)
                        .map(spare -> "; " + spare.name()
                                + " can carry their traffic if both reach it ('weft config set relay true' on "
                                + spare.name() + ")")
                        .orElse(
                                "; no other member that answers is known to have a public address, so add one, or run 'weft config set relay true' on a member that both reach");
    }
}
