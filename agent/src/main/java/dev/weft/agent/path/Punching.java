package dev.weft.agent.path;

import dev.weft.agent.path.Flow.Range;
import dev.weft.controlplane.DataPath;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.invite.Contact;
import java.net.Inet4Address;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/**
 * Knows which flows wait for two NATs to open, and which end must hold back. That is the end whose outer endpoint is
 * new: by the time the other learns of it, this one's router is open, so the other need not wait.
 */
public final class Punching {
    /** The longest wait for a member to report this machine's outer endpoint. */
    private static final long MAX_INTRODUCTION_MILLIS = 6_000;

    /** The time for an announcement to reach the others' WireGuard. */
    private static final long GOSSIP_MILLIS = 1_500;

    /** The time for a record to be stored in the DHT, and for an end that is looking for it to read it. */
    private static final long RENDEZVOUS_MILLIS = 15_000;

    /** Shorter than the 30 s for which NATs keep an unanswered mapping. */
    private static final long REOPEN_MILLIS = 20_000;

    private final Supplier<RandomGenerator> random;
    private final PunchSchedule schedule = new PunchSchedule();
    private final Map<Flow, Long> openedMillis = new HashMap<>();
    private Meeting meeting = Meeting.NONE;
    private @Nullable OuterSurvey survey;
    private Optional<Endpoint> learned = Optional.empty();
    private Set<NodeId> heardDirectly = Set.of();
    private boolean hasArrived;
    private long introducedMillis = Long.MIN_VALUE;
    private long publishedMillis = Long.MIN_VALUE;
    private Map<Flow, Range> ranges = Map.of();
    private long wakeMillis = Long.MAX_VALUE;

    Punching(Supplier<RandomGenerator> random) {
        this.random = random;
    }

    /** Takes what the rendezvous asks for from now on. */
    public void attend(Meeting next) {
        meeting = next;
        survey = next.reflectors().isEmpty()
                ? null
                : Objects.requireNonNullElseGet(survey, () -> new OuterSurvey(random.get()));
    }

    /** Takes an answer to one of the {@link Orders#datagrams}. */
    public void received(Flow flow, byte[] datagram) {
        if (survey != null) {
            survey.received(flow, datagram);
        }
    }

    public OuterEndpoints outer() {
        return survey == null ? OuterEndpoints.UNKNOWN : survey.result();
    }

    /** Returns the endpoints that WireGuard's packets can reach again from now on. */
    List<Endpoint> step(Situation now, DataPath path, Orders orders) {
        long millis = now.millis();
        arrive(now);
        learn(millis, orders);
        List<Endpoint> held =
                ranges.keySet().stream().map(Flow::to).filter(this::holdsBack).toList();
        ranges = ranges(now, path);
        openedMillis
                .entrySet()
                .removeIf(
                        opened -> millis - opened.getValue() >= REOPEN_MILLIS || !ranges.containsKey(opened.getKey()));
        ranges.forEach((flow, range) -> {
            if (range != Range.NOWHERE && openedMillis.putIfAbsent(flow, millis) == null) {
                orders.datagrams().put(flow, new byte[0]);
            }
        });
        wakeMillis = LongStream.of(introducedMillis, publishedMillis)
                .filter(end -> end > millis && !ranges.isEmpty())
                .reduce(survey == null ? Long.MAX_VALUE : survey.dueMillis(), Math::min);
        return held.stream().filter(endpoint -> !holdsBack(endpoint)).toList();
    }

    /** A machine that has joined or booted holds back until a member has seen it, and has passed that on. */
    private void arrive(Situation now) {
        Snapshot snapshot = now.snapshot();
        if (!hasArrived && snapshot.standing() != Snapshot.Standing.JOINING) {
            hasArrived = true;
            boolean hasIntroducer = others(snapshot)
                    .anyMatch(member ->
                            !isBehindNat(member) && member.endpoints().stream().anyMatch(Flow::isOuter));
            if (hasIntroducer && now.wireguard().publicKey().isEmpty()) {
                introducedMillis = now.millis() + MAX_INTRODUCTION_MILLIS;
            }
        }
        if (now.millis() < introducedMillis
                && snapshot.view().member(snapshot.self()).stream()
                        .flatMap(self -> self.endpoints().stream())
                        .anyMatch(own ->
                                Flow.isOuter(own) && snapshot.reach().observed().contains(own))) {
            introducedMillis = Math.min(introducedMillis, now.millis() + GOSSIP_MILLIS);
        }
    }

    private void learn(long nowMillis, Orders orders) {
        OuterEndpoints before = outer();
        if (survey != null) {
            orders.datagrams().putAll(survey.step(meeting.reflectors(), nowMillis));
        }
        OuterEndpoints found = outer();
        if (!found.equals(before)) {
            orders.note(
                    Level.INFO,
                    "nat.outer",
                    "result",
                    found.wireguard().map(Endpoint::toString).orElse(found.problem()));
        }
        if (found.wireguard().isPresent() && !found.wireguard().equals(learned)) {
            learned = found.wireguard();
            publishedMillis = nowMillis + RENDEZVOUS_MILLIS;
        } else if (learned.isEmpty() && !found.equals(before) && !found.isConclusive()) {
            // A newcomer knows few nodes at first, and the next rounds mostly succeed. An early packet costs minutes.
            publishedMillis = nowMillis + RENDEZVOUS_MILLIS;
        }
    }

    private Map<Flow, Range> ranges(Situation now, DataPath path) {
        Snapshot snapshot = now.snapshot();
        boolean isArriving = now.millis() < introducedMillis;
        boolean isUnpublished =
                (outer().equals(OuterEndpoints.UNKNOWN) && learned.isEmpty()) || now.millis() < publishedMillis;
        Set<Flow> expected = meeting.flows();
        // A way that has just opened for the agents ends a pause, and gets the patience of a new one.
        Set<NodeId> opened = new HashSet<>(snapshot.reach().directSigns().keySet());
        opened.removeAll(heardDirectly);
        heardDirectly = snapshot.reach().directSigns().keySet();
        Stream<Flow> ofMembers = flows(
                snapshot,
                member -> isArriving
                        ? !path.sessions().containsKey(member)
                        : (path.unreached().contains(member) && !opened.contains(member)));
        List<Flow> unanswered = Stream.concat(expected.stream(), ofMembers)
                .distinct()
                .filter(flow ->
                        !isAnswered(flow, snapshot, path) && now.uplinks().isPrivateTowards(flow.to()))
                .toList();
        // Once the agents talk, each knows the other's endpoints.
        Set<Flow> ofLiveMembers = flows(snapshot, member -> !expected.isEmpty()).collect(Collectors.toSet());
        Map<Flow, Range> all = schedule.at(
                unanswered,
                flow -> (expected.contains(flow) && !ofLiveMembers.contains(flow))
                        ? (isUnpublished && !meeting.opened().contains(flow.to()))
                        : isArriving,
                expected::contains,
                now.systemSeconds());
        all.entrySet().removeIf(flow -> flow.getValue() == Range.PEER && !expected.contains(flow.getKey()));
        return all;
    }

    /** The WireGuard flows to those of the chosen live members that seem to be behind a NAT. */
    private static Stream<Flow> flows(Snapshot snapshot, Predicate<NodeId> isChosen) {
        return others(snapshot)
                .filter(member -> isChosen.test(member.id()) && isBehindNat(member))
                .flatMap(member ->
                        Flow.across(Flow.Port.WIREGUARD, member.endpoints()).limit(1));
    }

    private static boolean isAnswered(Flow flow, Snapshot snapshot, DataPath path) {
        return flow.port() == Flow.Port.WIREGUARD
                ? path.sessions().containsValue(flow.to())
                : others(snapshot).anyMatch(member -> member.controlEndpoints().contains(flow.to()));
    }

    private static Stream<Member> others(Snapshot snapshot) {
        return snapshot.view().members().stream()
                .filter(member -> member.status().isPresent() && !member.id().equals(snapshot.self()));
    }

    static boolean isBehindNat(Member member) {
        return !StandingTunnels.offers(member, Service.RELAY)
                && member.endpoints().stream()
                        .anyMatch(own -> own.address() instanceof Inet4Address && Contact.isPrivate(own));
    }

    boolean holdsBack(Endpoint wireguard) {
        return ranges.getOrDefault(new Flow(Flow.Port.WIREGUARD, wireguard), Range.PEER) != Range.PEER;
    }

    /** Null while nothing needs the {@link PunchTable}. */
    @Nullable
    Map<Flow, Range> ranges() {
        return survey == null && ranges.isEmpty() ? null : ranges;
    }

    long wakeMillis() {
        return wakeMillis;
    }
}
