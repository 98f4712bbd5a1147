package dev.weft.agent.nat;

import dev.weft.agent.nat.PunchSchedule.Range;
import dev.weft.controlplane.DataPath;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Snapshot;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Knows which flows wait for two NATs to open, and which end must hold back. That is the end whose outer endpoint is
 * new: by the time the other learns of it, this one's router is open, so the other need not wait.
 */
final class Punching {

    /** The longest wait for a member to report this machine's outer endpoint. */
    static final long MAX_INTRODUCTION_MILLIS = 6_000;

    /** The time for an announcement to reach the others' WireGuard. */
    static final long GOSSIP_MILLIS = 1_500;

    /** The time for a record to be stored in the DHT, and for an end that is looking for it to read it. */
    static final long RENDEZVOUS_MILLIS = 15_000;

    private final PunchSchedule schedule = new PunchSchedule();
    private final Predicate<Endpoint> leavesFromPrivateAddress;
    private Set<Flow> expected = Set.of();
    private List<Endpoint> opened = List.of();
    private Optional<Endpoint> learned = Optional.empty();
    private long introducedMillis = Long.MIN_VALUE;
    private long publishedMillis = Long.MIN_VALUE;

    Punching(Predicate<Endpoint> leavesFromPrivateAddress) {
        this.leavesFromPrivateAddress = leavesFromPrivateAddress;
    }

    /** WireGuard is about to send its first packets since the machine has joined or booted. */
    void arrive(Snapshot snapshot, long nowMillis) {
        if (NatPeers.hasIntroducer(snapshot)) {
            introducedMillis = nowMillis + MAX_INTRODUCTION_MILLIS;
        }
    }

    void expect(List<Endpoint> control, List<Endpoint> wireguard) {
        expected = Stream.concat(Flow.across(Flow.Port.CONTROL, control), Flow.across(Flow.Port.WIREGUARD, wireguard))
                .limit(PunchSchedule.MAX_FLOWS)
                .collect(Collectors.toSet());
    }

    void setOpened(List<Endpoint> endpoints) {
        opened = endpoints;
    }

    boolean isExpected(Flow flow) {
        return expected.contains(flow);
    }

    /** The DHT has reported this outer endpoint of WireGuard. */
    void learned(Endpoint outer, long nowMillis) {
        if (!learned.equals(Optional.of(outer))) {
            learned = Optional.of(outer);
            publishedMillis = nowMillis + RENDEZVOUS_MILLIS;
        }
    }

    /** @param isLearning whether the DHT's first report is still to come */
    Map<Flow, Range> ranges(Snapshot snapshot, DataPath path, boolean isLearning, long nowMillis, long epochSeconds) {
        if (snapshot.reach().observed().stream()
                .anyMatch(own -> Flow.isOuter(own) && NatPeers.isAnnounced(snapshot, own))) {
            introducedMillis = Math.min(introducedMillis, nowMillis + GOSSIP_MILLIS);
        }
        boolean isArriving = nowMillis < introducedMillis;
        boolean isUnpublished = (isLearning && learned.isEmpty()) || nowMillis < publishedMillis;
        Stream<Flow> ofMembers = NatPeers.flows(
                snapshot,
                member -> isArriving
                        ? !path.sessions().containsKey(member)
                        : path.unreached().contains(member));
        List<Flow> unanswered = Stream.concat(expected.stream(), ofMembers)
                .distinct()
                .filter(flow -> !NatPeers.isAnswered(flow, snapshot, path) && leavesFromPrivateAddress.test(flow.to()))
                .toList();
        // Once the agents talk, each knows the other's endpoints.
        Set<Flow> ofLiveMembers =
                NatPeers.flows(snapshot, member -> !expected.isEmpty()).collect(Collectors.toSet());
        return schedule.at(
                unanswered,
                flow -> (isExpected(flow) && !ofLiveMembers.contains(flow))
                        ? (isUnpublished && !opened.contains(flow.to()))
                        : isArriving,
                this::isExpected,
                epochSeconds);
    }
}
