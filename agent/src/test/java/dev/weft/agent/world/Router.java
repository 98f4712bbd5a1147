package dev.weft.agent.world;

import dev.weft.controlplane.Endpoint;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/** A NAT as Linux's connection tracking makes it, without hairpinning. */
final class Router {
    private static final long UNANSWERED_MILLIS = 30_000;
    private static final long STREAM_MILLIS = 120_000;
    private static final long STREAM_AFTER_MILLIS = 2_000;

    /** Its inner end is the router itself if that has accepted a packet which nobody asked for. */
    private final class Mapping {
        final Endpoint inner;
        final int port;
        final Endpoint remote;
        final long sinceMillis = time.millis;
        final Set<Boolean> directions = new HashSet<>();
        long endMillis;

        Mapping(Endpoint inner, int port, Endpoint remote) {
            this.inner = inner;
            this.port = port;
            this.remote = remote;
            mappings.add(0, this);
        }

        void use(boolean isOutward) {
            directions.add(isOutward);
            boolean isStream = directions.size() == 2 && time.millis - sinceMillis > STREAM_AFTER_MILLIS;
            endMillis = time.millis + (isStream ? STREAM_MILLIS : UNANSWERED_MILLIS);
        }
    }

    final Segment inside;

    /** Inner ports of the first machine, by their outer ones. */
    final Map<Integer, Integer> forwarded = new HashMap<>();

    private final Kind kind;
    private final Segment outside;
    private final InetAddress forwardsTo;
    private final Timeline time;
    private final RandomGenerator random;

    /** The latest first. */
    private final List<Mapping> mappings = new ArrayList<>();

    private InetAddress address;

    Router(
            Kind kind,
            Segment outside,
            InetAddress address,
            InetAddress forwardsTo,
            Timeline time,
            RandomGenerator random) {
        this.kind = kind;
        this.outside = outside;
        this.address = address;
        this.forwardsTo = forwardsTo;
        this.time = time;
        this.random = random;
        inside = new Segment(time, 0, 1);
        inside.gateway = this::outward;
        reboot(address);
    }

    InetAddress address() {
        return address;
    }

    void reboot(InetAddress next) {
        mappings.clear();
        outside.attached.remove(address);
        address = next;
        outside.attached.put(address, this::inward);
    }

    private Optional<Mapping> find(Predicate<Mapping> which) {
        mappings.removeIf(mapping -> mapping.endMillis < time.millis);
        return mappings.stream().filter(which).findFirst();
    }

    private Optional<Mapping> at(int port, Endpoint remote) {
        return find(mapping -> mapping.port == port && mapping.remote.equals(remote));
    }

    private void outward(Datagram datagram) {
        if (datagram.ttl() <= 1
                || (kind == Kind.NO_UDP && !datagram.isTcp())
                || datagram.to().address().equals(address)
                || datagram.to().address().isSiteLocalAddress()) {
            return;
        }
        Mapping used = find(mapping -> mapping.inner.equals(datagram.from()) && mapping.remote.equals(datagram.to()))
                .orElseGet(() -> new Mapping(datagram.from(), freePort(datagram), datagram.to()));
        use(used, true, datagram);
        outside.send(datagram.between(new Endpoint(address, used.port), datagram.to())
                .withTtl(datagram.ttl() - 1));
    }

    /** An error about a flow passes, but does not count as its answer. */
    private static void use(Mapping mapping, boolean isOutward, Datagram datagram) {
        if (!(datagram.payload() instanceof Kernel.Refusal)) {
            mapping.use(isOutward);
        }
    }

    /** The outer port of the sender's latest flow, or its own, if that is free towards the destination; or else any. */
    private int freePort(Datagram datagram) {
        int usual = datagram.from().port() - (kind == Kind.TRANSLATING ? 10_000 : 0);
        IntStream kept = kind == Kind.SYMMETRIC
                ? IntStream.empty()
                : IntStream.of(
                        find(mapping -> mapping.inner.equals(datagram.from()))
                                .map(latest -> latest.port)
                                .orElse(usual),
                        usual);
        return IntStream.concat(kept, IntStream.generate(() -> random.nextInt(1_024, 51_000)))
                .filter(port -> at(port, datagram.to()).isEmpty())
                .findFirst()
                .orElseThrow();
    }

    private void inward(Datagram datagram) {
        int port = datagram.to().port();
        boolean isForwarded = kind == Kind.ONE_TO_ONE
                || forwarded.containsKey(port)
                || (kind == Kind.PORT_FORWARD && (port == Kernel.WIREGUARD_PORT || port == Kernel.CONTROL_PORT));
        Mapping used = at(port, datagram.from()).orElse(null);
        if (used == null && (isForwarded || kind == Kind.ACCEPTING)) {
            Endpoint inner = new Endpoint(isForwarded ? forwardsTo : address, forwarded.getOrDefault(port, port));
            used = new Mapping(inner, port, datagram.from());
        }
        if (used != null) {
            use(used, false, datagram);
            if (!used.inner.address().equals(address)) {
                inside.send(datagram.between(datagram.from(), used.inner).withTtl(datagram.ttl() - 1));
            }
        }
    }
}
