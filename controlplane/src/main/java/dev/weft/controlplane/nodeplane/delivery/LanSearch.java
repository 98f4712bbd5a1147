package dev.weft.controlplane.nodeplane.delivery;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.LocalFacts;
import dev.weft.controlplane.MeshSize;
import dev.weft.controlplane.collection.LruMap;
import dev.weft.controlplane.detector.Shuffle;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.nodeplane.step.CoreClock;
import dev.weft.controlplane.nodeplane.step.DropReason;
import dev.weft.controlplane.nodeplane.step.Outbox;
import dev.weft.controlplane.nodeplane.wire.Beacons;
import dev.weft.controlplane.time.Backoff;
import dev.weft.controlplane.time.TokenBucket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Asks the LAN for silent members with {@link Beacons}, and answers theirs. Two members lose each other only if both
 * have moved, so the search begins anew when this node starts or moves, but not when another falls silent.
 */
public final class LanSearch {
    /** Members that are still where they were have answered by then, so an ordinary start needs no beacon. */
    private static final long FIRST_GAP_MILLIS = 500;

    private static final long MAX_GAP_MILLIS = 600_000;
    /** After a power cut, a machine without a battery has the wrong time. A beacon of each member arrives by then. */
    private static final long UNSET_CLOCK_MILLIS = MAX_GAP_MILLIS + 60_000;

    private static final int MAX_OWN_ADDRESSES = 32;
    private static final int MAX_PORTS = 4;
    private static final int MAX_FORMER_ADDRESSES = 8;
    private static final int MAX_REMEMBERED = 1_024;
    /** Each datagram that is read costs up to a key for each slot, and gets at most one answer. */
    private static final int READ_PER_SECOND = 20;

    private static final int READ_AT_ONCE = 200;

    private final NodeId self;
    private final CoreClock clock;
    private final PeerDirectory directory;
    private final LedgerMembership members;
    private final ActiveRole activeRole;
    private final Beacons beacons;
    private final Outbox outbox;
    private final RandomGenerator random;
    private final FormerAddresses former;
    private final Backoff gaps = new Backoff(FIRST_GAP_MILLIS, MAX_GAP_MILLIS);
    private final TokenBucket reads = new TokenBucket(READ_PER_SECOND, READ_AT_ONCE);
    /** The beacons that this node has sent or answered. */
    private final LruMap<Long, Boolean> handled = new LruMap<>(MAX_REMEMBERED);
    /** The members not heard since this node found itself alone. The detector takes longer to suspect them. */
    private final Set<NodeId> missing = new HashSet<>();

    private List<LanAddress> addresses = List.of();
    private List<Endpoint> ownEndpoints = List.of();
    private BiConsumer<NodeId, List<Endpoint>> listener = (member, endpoints) -> {};
    private byte[] lastBeacon = {};
    private List<NodeId> awaited = List.of();
    private boolean isAlone = true;
    private long nextAt = Long.MAX_VALUE;
    private long trustsClockAt = Long.MAX_VALUE;

    public LanSearch(
            NodeId self,
            CoreClock clock,
            PeerDirectory directory,
            LedgerMembership members,
            ActiveRole activeRole,
            Beacons beacons,
            Outbox outbox,
            RandomGenerator random) {
        this.self = self;
        this.clock = clock;
        this.directory = directory;
        this.members = members;
        this.activeRole = activeRole;
        this.beacons = beacons;
        this.outbox = outbox;
        this.random = random;
        this.former = new FormerAddresses(directory);
    }

    /**
     * Sets the LANs. Without any, nothing is sent or answered.
     *
     * @param found is told the endpoints that a member names in its answer; it must not block
     */
    public void searchOn(List<LanAddress> all, BiConsumer<NodeId, List<Endpoint>> found) {
        listener = found;
        List<LanAddress> now = all.stream().limit(MAX_OWN_ADDRESSES).toList();
        if (trustsClockAt == Long.MAX_VALUE) {
            trustsClockAt = clock.millis() + UNSET_CLOCK_MILLIS;
        } else {
            isAlone |= !addresses.containsAll(now);
        }
        if (now.isEmpty()) {
            nextAt = Long.MAX_VALUE;
        } else if (!addresses.containsAll(now)) {
            gaps.reset();
            nextAt = clock.millis() + gaps.next();
        }
        addresses = now;
    }

    /** Takes over the addresses and the listener of an earlier core's search. */
    public void follow(LanSearch earlier) {
        searchOn(earlier.addresses, earlier.listener);
    }

    /** Sets the endpoints for this node's answers. */
    public void announces(LocalFacts facts) {
        ownEndpoints = facts.controlEndpoints();
    }

    /** Records an authenticated datagram. */
    public void heardFrom(NodeId member) {
        isAlone = false;
        missing.remove(member);
    }

    public long nextWakeMillis() {
        return nextAt;
    }

    public void wake(long now) {
        if (now < nextAt) {
            return;
        }
        long gap = gaps.next();
        nextAt = now + gap;
        if (isAlone) {
            missing.addAll(members.present());
        }
        missing.removeIf(member -> !members.isPresent(member));
        // Every beacon wakes every neighbour, and in a large mesh somebody is always starting.
        boolean leavesItToOthers = !isAlone && gap < MAX_GAP_MILLIS * MeshSize.crowding(members.size());
        awaited = activeRole.isTaken() && !leavesItToOthers ? someSilent() : List.of();
        if (!awaited.isEmpty()) {
            lastBeacon = beacons.write(awaited, clock.wallMillis());
            handled.put(Beacons.idOf(lastBeacon), true);
            destinations().forEach(to -> outbox.send("beacon", to, lastBeacon, null));
        }
    }

    private List<NodeId> someSilent() {
        Stream<NodeId> doubted = members.present().stream()
                .filter(member ->
                        missing.contains(member) || !members.accusers(member).isEmpty());
        return Shuffle.some(Stream.concat(doubted, members.dead().stream()).toList(), Beacons.MAX_SLOTS, random);
    }

    private List<InetSocketAddress> destinations() {
        List<InetSocketAddress> all = new ArrayList<>();
        List<InetAddress> leases = formerLeases();
        awaited.stream()
                .flatMap(member -> portOf(member).or(() -> portOf(self)).stream())
                .distinct()
                .limit(MAX_PORTS)
                .forEach(port -> {
                    addresses.forEach(address -> address.everybody(port).ifPresent(all::add));
                    leases.forEach(address -> all.add(new InetSocketAddress(address, port)));
                });
        // Only the first copy to arrive is answered, and the way back may be closed for one family.
        return Shuffle.some(all, all.size(), random);
    }

    /** A node announces the endpoints of its own interfaces last. */
    private Optional<Integer> portOf(NodeId member) {
        return directory.ledger().record(member).stream()
                .flatMap(record -> record.controlEndpoints().stream())
                .reduce((earlier, later) -> later)
                .map(Endpoint::port);
    }

    /** Where broadcasts are filtered, a member may still be found at an address that another one had. */
    private List<InetAddress> formerLeases() {
        List<NodeId> holders = new ArrayList<>(Shuffle.some(awaited, MAX_FORMER_ADDRESSES, random));
        holders.addAll(Shuffle.some(members.present(), MAX_FORMER_ADDRESSES, random));
        holders.add(self);
        List<InetAddress> leases = holders.stream()
                .distinct()
                .flatMap(holder -> former.next(holder, stillHeldBy(holder)).stream())
                .map(InetSocketAddress::getAddress)
                .filter(this::isNeighbour)
                .distinct()
                .toList();
        return Shuffle.some(leases, MAX_FORMER_ADDRESSES, random);
    }

    private List<InetSocketAddress> stillHeldBy(NodeId member) {
        return awaited.contains(member)
                ? List.of()
                : directory.endpointsOf(member).stream()
                        .map(Endpoint::toSocketAddress)
                        .toList();
    }

    private boolean isNeighbour(InetAddress other) {
        return addresses.stream().anyMatch(address -> address.own().network().contains(other))
                && addresses.stream()
                        .noneMatch(address -> address.own().address().equals(other));
    }

    /** Takes a beacon or an answer. Most beacons ask for somebody else, so they do not count as dropped. */
    public void receive(byte[] datagram, InetSocketAddress from) {
        boolean isBeacon = Beacons.isBeacon(datagram);
        if (!isNeighbour(from.getAddress()) || (isBeacon && handled.containsKey(Beacons.idOf(datagram)))) {
            return;
        }
        if (!reads.take(clock.millis())) {
            outbox.count(DropReason.SOURCE_RATE.counter());
        } else if (isBeacon) {
            answer(datagram, from);
        } else {
            readAnswer(datagram);
        }
    }

    private void answer(byte[] beacon, InetSocketAddress from) {
        for (NodeId member : someSilent()) {
            Beacons.Match match = beacons.match(beacon, member, clock.wallMillis());
            if (match == Beacons.Match.RECENT || (match == Beacons.Match.OUTDATED && clock.millis() < trustsClockAt)) {
                handled.put(Beacons.idOf(beacon), true);
                beacons.answer(beacon, member, ownEndpoints)
                        .ifPresent(answer -> outbox.send("beacon-answer", from, answer, null));
                return;
            }
        }
    }

    private void readAnswer(byte[] answer) {
        for (NodeId member : awaited) {
            Optional<List<Endpoint>> endpoints = beacons.readAnswer(answer, member, lastBeacon);
            if (endpoints.isPresent()) {
                awaited =
                        awaited.stream().filter(other -> !other.equals(member)).toList();
                outbox.log("beacon.answered", "node", member.shortText(), "endpoints", endpoints.get());
                listener.accept(member, endpoints.get());
                return;
            }
        }
    }
}
