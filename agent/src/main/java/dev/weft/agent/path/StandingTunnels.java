package dev.weft.agent.path;

import dev.weft.agent.routing.Topology;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.MeshSize;
import dev.weft.controlplane.Reach;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.invite.TcpUrl;
import dev.weft.controlplane.rules.MemberNames;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Decides which tunnels are standing, and which have a session only while they are used. In a small mesh all are
 * standing. In a large one that would cost the square of its size, so a tunnel is on demand unless WireGuard alone
 * might fail to begin it, or its state decides something:
 *
 * <ul>
 *   <li>either end has stated a {@link StandingWish} for it;
 *   <li>this machine has no route to the other's first endpoint, so that WireGuard would not even count its attempts;
 *   <li>the other is a router, an exit or a gateway, offers TCP, or may be needed as a relay.
 * </ul>
 */
public final class StandingTunnels {

    /** A member that this many others fail to reach is closed to all. */
    static final int COMPLAINTS = 3;

    /** Both ends take the relays with the lowest ids, and so have some in common. */
    static final int RELAYS = 4;

    /** After a start, it takes this long at most to hear that this machine is still behind a NAT. */
    static final long SETTLE_MILLIS = 60_000;

    /** A handshake that fails this soon after the member was in doubt, or has joined, says nothing about firewalls. */
    static final long DOUBT_MILLIS = 30_000;

    private final Set<NodeId> unreachable = new TreeSet<>();
    private final Map<NodeId, Long> doubtedAt = new HashMap<>();
    private boolean isStarted;
    private long keepsAllUntil = Long.MIN_VALUE;
    private volatile StandingWish wish = StandingWish.NONE;

    /**
     * What this machine knows about itself.
     *
     * @param needsAll whether its settings ask for keepalives, or it is connected over TCP
     * @param unreached members that got no session in time
     * @param isRoutable whether there is a route to an address
     */
    public record Site(boolean needsAll, Set<NodeId> unreached, Predicate<InetAddress> isRoutable) {}

    /** What this machine has to state. */
    public StandingWish wish() {
        return wish;
    }

    /** Updates the wish, and returns the members whose tunnel is on demand. */
    public Set<NodeId> onDemand(Snapshot snapshot, Topology topology, Site site, long nowMillis) {
        NodeId self = snapshot.self();
        List<Member> members = snapshot.view().members().stream()
                .filter(MemberNames::isCurrent)
                .toList();
        if (members.size() <= MeshSize.SMALL) {
            wish = StandingWish.NONE;
            return Set.of();
        }
        Map<NodeId, StandingWish> wishes = StandingWish.in(snapshot.view());
        resume(wishes.getOrDefault(self, StandingWish.NONE), nowMillis);
        Set<NodeId> failed =
                snapshot.view().count(MemberStatus.SUSPECT) < MeshSize.SUSPECTS_OF_A_SPLIT ? site.unreached : Set.of();
        noteFailures(
                members,
                member -> wishes.getOrDefault(member, StandingWish.NONE).covers(self),
                failed,
                nowMillis);
        long complaints =
                wishes.values().stream().filter(other -> other.names(self)).count();
        Reach reach = snapshot.reach();
        boolean isBehindNat =
                !reach.observed().isEmpty() || !reach.observedControl().isEmpty();
        StandingWish own = isBehindNat || site.needsAll || complaints >= COMPLAINTS || nowMillis < keepsAllUntil
                ? StandingWish.ALL
                : StandingWish.of(unreachable);
        wish = own;

        Set<NodeId> serving = new HashSet<>(reach.relays().values());
        topology.routes().forEach(route -> serving.add(route.router()));
        topology.guests().keySet().forEach(guest -> serving.add(guest.gateway()));
        if (members.stream().anyMatch(member -> hasNoRecentDoubt(member) && failed.contains(member.id()))) {
            members.stream()
                    .filter(member -> member.status().isPresent() && offers(member, Service.RELAY))
                    .map(Member::id)
                    .sorted()
                    .limit(RELAYS)
                    .forEach(serving::add);
        }
        return members.stream()
                .filter(member -> !member.id().equals(self) && !serving.contains(member.id()))
                .filter(member -> !own.covers(member.id()))
                .filter(member ->
                        !wishes.getOrDefault(member.id(), StandingWish.NONE).covers(self))
                .filter(member -> !offers(member, TcpUrl.SERVICE))
                .filter(member -> !member.endpoints().isEmpty()
                        && site.isRoutable.test(member.endpoints().get(0).address()))
                .map(Member::id)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Resumes from what the agent's last run announced. */
    private void resume(StandingWish stated, long nowMillis) {
        if (!isStarted) {
            isStarted = true;
            unreachable.addAll(stated.members());
            keepsAllUntil = stated.withAll() ? nowMillis + SETTLE_MILLIS : Long.MIN_VALUE;
        }
    }

    private void noteFailures(List<Member> members, Predicate<NodeId> triesToo, Set<NodeId> failed, long nowMillis) {
        doubtedAt.values().removeIf(at -> nowMillis - at >= DOUBT_MILLIS);
        for (Member member : members) {
            if (!member.status().isUndoubted() || Peer.isJoining(member)) {
                doubtedAt.put(member.id(), nowMillis);
            } else if (failed.contains(member.id())
                    && hasNoRecentDoubt(member)
                    && !triesToo.test(member.id())
                    && !wish.withAll()) {
                unreachable.add(member.id());
            }
        }
        if (!unreachable.isEmpty()) {
            unreachable.retainAll(members.stream().map(Member::id).collect(Collectors.toSet()));
        }
    }

    private boolean hasNoRecentDoubt(Member member) {
        return !doubtedAt.containsKey(member.id());
    }

    static boolean offers(Member member, String service) {
        for (Service offered : member.services()) {
            if (offered.name().equals(service)) {
                return true;
            }
        }
        return false;
    }
}
