package dev.weft.agent.link;

import dev.weft.agent.link.Link.State;
import dev.weft.agent.path.TcpEndpoints;
import dev.weft.agent.path.TunnelState;
import dev.weft.controlplane.Account;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Observation.Reason;
import dev.weft.controlplane.TunnelProbe;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Weighs the path, the probes and the membership of one member. Its agent answers the probes, so their silence speaks
 * against the tunnel only while that agent is known to run.
 */
final class Verdict {
    private static final TunnelProbe UNPROBED = new TunnelProbe(OptionalLong.empty(), 0, OptionalInt.empty(), false);

    private final Links links;
    private final Member member;
    private final Account account;
    private final TunnelState path;
    private final TunnelProbe probe;
    private final boolean isDead;

    Verdict(Links links, Member member) {
        this.links = links;
        this.member = member;
        account = links.snapshot().account(member);
        path = links.paths().getOrDefault(member.wireguardKey(), TunnelState.unknown());
        isDead = member.status() == MemberStatus.DEAD;
        TunnelProbe last = links.probes().getOrDefault(member.id(), UNPROBED);
        // Probes from the other side of a death or a return say nothing about the present.
        probe = last.isSinceDeath() == isDead ? last : UNPROBED;
    }

    Link link() {
        State state = state();
        Cause cause = cause(state);
        Member relay = relay();
        boolean isAway = isAway(cause, state);
        List<Member> needs = cause == Cause.NO_RELAY && !Relays.isRelay(member)
                ? new Relays(links).missedFor(member)
                : isAway && cause != Cause.STAYS_STOPPED ? new Relays(links).neededFor(member) : List.of();
        TunnelState outer =
                relay == null ? path : links.paths().getOrDefault(relay.wireguardKey(), TunnelState.unknown());
        return new Link(
                member,
                state,
                cause,
                needs.isEmpty() ? LinkText.of(cause, state, member, relay, links) : LinkText.outOfReach(needs),
                isAway,
                needs,
                path,
                relay,
                (hasSession() || relay != null)
                        && outer.endpoint().filter(TcpEndpoints::isOverTcp).isPresent(),
                state.works() && probe.isAnswered() ? probe.roundTripMillis() : OptionalLong.empty(),
                state.works()
                        ? links.probes().getOrDefault(member.id(), UNPROBED).packetBytes()
                        : OptionalInt.empty());
    }

    private boolean isAway(Cause cause, State state) {
        return switch (cause) {
            case OFFLINE, UNTESTED, UNREPORTED -> true;
            case STAYS_STOPPED -> !state.works() && path.status() != TunnelState.Status.UNCONFIRMED;
            // Where nobody checks the members, silence is all the evidence that will come.
            case NO_ANSWER -> member.status() == MemberStatus.UNKNOWN || !links.isCurrent();
            default -> false;
        };
    }

    private State state() {
        if (!links.paths().containsKey(member.wireguardKey())) {
            return State.NONE;
        } else if (hasSession() && !isDead && probe.isSilent()) {
            return isKnownAlive() ? State.DOWN : State.UNKNOWN;
        }
        return switch (path.status()) {
            case UP -> State.UP;
            case RELAYED -> State.RELAYED;
            case DOWN -> State.DOWN;
            case IDLE -> State.IDLE;
            case UNCONFIRMED -> State.UNKNOWN;
            // WireGuard does not count packets that it could not send. A nested tunnel is unreached even while it
            // works.
            case UNKNOWN ->
                isUnreached() && !(isDead && path.isNested() && path.sentBytes() > 0) ? State.DOWN : State.UNKNOWN;
        };
    }

    private Cause cause(State state) {
        Reason reason = account.now().reason();
        if (!isDead && !member.status().isPresent()) {
            return Cause.GONE;
        } else if (reason.isPlanned()
                && (member.status() != MemberStatus.ALIVE || !state.works())
                && !account.isMissed()) {
            return reason == Reason.RESTARTING ? Cause.RESTARTING : Cause.STOPPED;
        }
        return isDead ? ofDead(state, reason) : ofPresent(state);
    }

    private Cause ofDead(State state, Reason reason) {
        if (state.works() && probe.isAnswered()) {
            return links.isCurrent() ? Cause.COORDINATOR_LOST : Cause.WORKS;
        } else if (reason == Reason.STOPPED) {
            return Cause.STAYS_STOPPED;
        } else if (state == State.DOWN) {
            return Cause.OFFLINE;
        } else if (reason == Reason.COORDINATOR && probe.unansweredProbes() < probesForAgentDown()) {
            return Cause.UNREPORTED;
        }
        return state.works() || path.status() == TunnelState.Status.UNCONFIRMED ? Cause.AGENT_DOWN : Cause.UNTESTED;
    }

    /**
     * If the agent has just answered, its answers are also what shows the tunnel as up. Two of the slow probes give
     * WireGuard the time to show that the line has failed.
     */
    private int probesForAgentDown() {
        return TunnelProbe.BLOCKED_PROBES + (probe.roundTripMillis().isPresent() ? 2 : 0);
    }

    private Cause ofPresent(State state) {
        return switch (state) {
            case UP, RELAYED -> Cause.WORKS;
            case NONE -> Cause.NO_PEER;
            case DOWN -> links.obstacles().getOrDefault(member.id(), ofBroken());
            case IDLE, UNKNOWN ->
                hasSession()
                        ? Cause.NO_ANSWER
                        : member.status() == MemberStatus.UNKNOWN || !links.isCurrent()
                                ? Cause.UNCHECKED
                                : Cause.UNUSED;
        };
    }

    private Cause ofBroken() {
        if (!hasSession() && !isUnreached()) {
            return Cause.CONNECTING;
        } else if (!isKnownAlive() || isLosingTouch()) {
            return Cause.NO_ANSWER;
        } else if (lacksRelay()) {
            return Cause.NO_RELAY;
        } else if (hasSession() && probe.unansweredProbes() < TunnelProbe.BLOCKED_PROBES) {
            return Cause.UNSTEADY;
        } else if (!hasSession() && path.isNewSearch() && new Relays(links).mayCarry(member)) {
            return Cause.CONNECTING;
        }
        return path.relay().isPresent() ? Cause.RELAY_SILENT : hasSession() ? Cause.SILENT : Cause.NO_HANDSHAKE;
    }

    private boolean lacksRelay() {
        Member relay = relay();
        return relay == null
                ? !hasSession() && !new Relays(links).missedFor(member).isEmpty()
                : !new Relays(links).answers(relay);
    }

    private boolean hasSession() {
        return path.status() == TunnelState.Status.UP || path.status() == TunnelState.Status.RELAYED;
    }

    private boolean isUnreached() {
        return links.unreached().contains(member.id());
    }

    private boolean isKnownAlive() {
        return member.status() == MemberStatus.ALIVE
                && links.isCurrent()
                && account.now().reason() == Reason.NONE;
    }

    /** Members are probed in turn, so while no tunnel works and one is suspected, this one may be next. */
    private boolean isLosingTouch() {
        return links.paths().values().stream()
                        .map(TunnelState::status)
                        .noneMatch(status -> status == TunnelState.Status.UP)
                && links.snapshot().view().count(MemberStatus.SUSPECT) > 0;
    }

    /** A former member may have had the same key. */
    private @Nullable Member relay() {
        return path.relay()
                .flatMap(key -> links.snapshot().view().members().stream()
                        .filter(other -> other.wireguardKey().equals(key))
                        .min(Comparator.comparing(other -> !other.status().isPresent())))
                .orElse(null);
    }
}
