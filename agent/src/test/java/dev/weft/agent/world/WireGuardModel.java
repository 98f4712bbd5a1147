package dev.weft.agent.world;

import dev.weft.agent.testing.FakeWireGuard;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.PublicKey32;
import java.net.InetAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** WireGuard's handshakes, timers and roaming, by the constants of its paper, and without cryptography. */
final class WireGuardModel extends FakeWireGuard {
    private static final long REKEY_TIMEOUT_MILLIS = 5_000;
    private static final long KEEPALIVE_TIMEOUT_MILLIS = 10_000;
    private static final long REKEY_AFTER_MILLIS = 120_000;
    private static final long REJECT_AFTER_MILLIS = 180_000;
    private static final long INITIATION_GAP_MILLIS = 20;
    private static final int MAX_ATTEMPTS = 18;
    private static final int MAX_STAGED = 128;

    /** How long agents may leave tunnels inside each other. A real kernel passes their packets round meanwhile. */
    private static final long MAX_CIRCLE_MILLIS = 10_000;

    private record Initiation(PublicKey32 from, PublicKey32 to, long timestamp, long session) {}

    private record Response(PublicKey32 from, long session) {}

    /** A keepalive carries nothing. */
    private record Transport(PublicKey32 from, long session, Optional<Datagram> carried) {}

    private record Session(long id, long sinceMillis, boolean isInitiator) {}

    private final Kernel host;
    private final Timeline time;
    private final Map<PublicKey32, Remote> remotes = new TreeMap<>();

    WireGuardModel(Kernel host) {
        this.host = host;
        this.time = host.world.time;
    }

    @Override
    protected void set(List<String> words) {
        super.set(words);
        if (!words.get(0).equals("peer")) {
            return;
        }
        PublicKey32 peerKey = PublicKey32.parse(words.get(1));
        Peer settings = peers.get(peerKey);
        if (settings == null) {
            remotes.remove(peerKey);
            return;
        }
        Remote remote = remotes.computeIfAbsent(peerKey, same -> new Remote(peerKey, settings));
        if (words.contains("endpoint")) {
            remote.source = null;
        }
        if (settings.keepaliveSeconds > 0 && !remote.keepsAlive) {
            remote.persistent.within(0);
        }
        remote.keepsAlive = settings.keepaliveSeconds > 0;
    }

    /** The kernel wipes all keys before the machine sleeps. What it reports of the last handshake stays. */
    void suspend() {
        for (Remote remote : remotes.values()) {
            remote.previous = null;
            remote.current = null;
            remote.unconfirmed = null;
            remote.initiated = 0;
        }
    }

    /** Its timers have stood still, unlike the clock by which it spaces its handshakes. */
    void resume(long sleptMillis) {
        remotes.values().stream()
                .flatMap(remote -> Stream.of(remote.retransmit, remote.unanswered, remote.passive, remote.persistent))
                .forEach(timer -> timer.postpone(sleptMillis));
    }

    /** Returns false if no peer with an endpoint has the address, so that the sender gets an error. */
    boolean send(Datagram datagram) {
        Optional<Remote> owner = ownerOf(datagram.to()).filter(remote -> remote.peer.endpoint != null);
        owner.ifPresent(remote -> remote.send(Optional.of(datagram)));
        return owner.isPresent();
    }

    /** The peer with the narrowest range that has the address. */
    private Optional<Remote> ownerOf(Endpoint inner) {
        Remote owner = null;
        int longest = -1;
        for (Remote remote : remotes.values()) {
            for (IpPrefix range : remote.peer.allowedIps) {
                if (range.prefixLength() > longest && range.contains(inner.address())) {
                    longest = range.prefixLength();
                    owner = remote;
                }
            }
        }
        return Optional.ofNullable(owner);
    }

    int port() {
        return port;
    }

    Optional<PublicKey32> key() {
        return Optional.ofNullable(key);
    }

    void receive(Datagram outer) {
        if (outer.payload() instanceof Initiation message && message.to.equals(key)) {
            Optional.ofNullable(remotes.get(message.from)).ifPresent(remote -> remote.respond(message, outer));
        } else if (outer.payload() instanceof Response message) {
            Optional.ofNullable(remotes.get(message.from)).ifPresent(remote -> remote.complete(message, outer));
        } else if (outer.payload() instanceof Transport message) {
            Optional.ofNullable(remotes.get(message.from)).ifPresent(remote -> remote.open(message, outer));
        }
    }

    Optional<Endpoint> endpointOf(PublicKey32 peer) {
        return Optional.ofNullable(peers.get(peer)).map(settings -> settings.endpoint);
    }

    private final class Remote {
        final PublicKey32 remoteKey;
        final Peer peer;
        final Deque<Optional<Datagram>> staged = new ArrayDeque<>();
        final Timeline.Alarm retransmit = alarm(this::retry);
        final Timeline.Alarm unanswered = alarm(this::beginAgain);
        final Timeline.Alarm passive = alarm(this::keepAlive);
        final Timeline.Alarm persistent = alarm(this::keepAlive);

        @Nullable
        Session previous;

        @Nullable
        Session current;

        @Nullable
        Session unconfirmed;

        /** Replies leave from the address at which the last packet arrived. */
        @Nullable
        InetAddress source;

        boolean keepsAlive;
        long initiated;
        long handshakeMillis = Long.MIN_VALUE / 2;
        long latestTimestamp;
        long consumedMillis = Long.MIN_VALUE / 2;
        int attempts;
        boolean isTransmitting;

        /** Since when each of its packets has come back to it, through the tunnels in which it is nested. */
        long circleMillis = Long.MAX_VALUE;

        long circled;

        Remote(PublicKey32 remoteKey, Peer peer) {
            this.remoteKey = remoteKey;
            this.peer = peer;
        }

        Timeline.Alarm alarm(Runnable action) {
            return time
            .new Alarm(
                    () -> {
                        if (equals(remotes.get(remoteKey)) && host.runs(WireGuardModel.this)) {
                            action.run();
                        }
                    },
                    host::isAsleep);
        }

        void keepAlive() {
            send(Optional.empty());
        }

        void send(Optional<Datagram> inner) {
            Session session = current;
            if (session == null || time.millis - session.sinceMillis >= REJECT_AFTER_MILLIS) {
                if (inner.isPresent() || staged.isEmpty()) {
                    staged.add(inner);
                }
                if (staged.size() > MAX_STAGED) {
                    staged.remove();
                }
                begin();
                return;
            }
            transmit(
                    32
                            + inner.map(packet -> (packet.bytes() + 28 + 15) / 16 * 16)
                                    .orElse(0),
                    new Transport(own(), session.id, inner));
            if (inner.isPresent()) {
                unanswered.within(KEEPALIVE_TIMEOUT_MILLIS + REKEY_TIMEOUT_MILLIS);
            }
            renewAfter(REKEY_AFTER_MILLIS);
        }

        void renewAfter(long ageMillis) {
            if (current != null && current.isInitiator && time.millis - current.sinceMillis >= ageMillis) {
                begin();
            }
        }

        void begin() {
            attempts = 0;
            initiate();
        }

        void beginAgain() {
            source = null;
            begin();
        }

        void retry() {
            source = null;
            if (++attempts > MAX_ATTEMPTS) {
                staged.clear();
            } else {
                initiate();
            }
        }

        void initiate() {
            if (time.millis - handshakeMillis >= REKEY_TIMEOUT_MILLIS) {
                handshakeMillis = time.millis;
                initiated = host.world.random.nextLong();
                retransmit.setTo(time.millis + REKEY_TIMEOUT_MILLIS + host.world.random.nextInt(334));
                transmit(148, new Initiation(own(), remoteKey, host.wallMillis(), initiated));
            }
        }

        /** The other end's initiation replaces this end's own. */
        void respond(Initiation message, Datagram outer) {
            if (message.timestamp > latestTimestamp && time.millis - consumedMillis >= INITIATION_GAP_MILLIS) {
                consumedMillis = time.millis;
                latestTimestamp = message.timestamp;
                heard(outer);
                initiated = 0;
                handshakeMillis = time.millis;
                unconfirmed = new Session(message.session, time.millis, false);
                transmit(92, new Response(own(), message.session));
            }
        }

        void complete(Response message, Datagram outer) {
            if (message.session == initiated) {
                initiated = 0;
                heard(outer);
                if (staged.isEmpty()) {
                    staged.add(Optional.empty());
                }
                use(new Session(message.session, time.millis, true));
            }
        }

        void use(Session session) {
            previous = unconfirmed != null && session.isInitiator ? unconfirmed : current;
            current = session;
            unconfirmed = null;
            retransmit.cancel();
            peer.handshakeSeconds = host.wallMillis() / 1_000;
            while (!staged.isEmpty()) {
                send(staged.remove());
            }
        }

        void open(Transport message, Datagram outer) {
            Session session = Stream.of(current, previous, unconfirmed)
                    .filter(each -> each != null
                            && each.id == message.session
                            && time.millis - each.sinceMillis < REJECT_AFTER_MILLIS)
                    .findFirst()
                    .orElse(null);
            if (session == null) {
                return;
            }
            heard(outer);
            if (session.equals(unconfirmed)) {
                use(session);
            }
            renewAfter(REJECT_AFTER_MILLIS - KEEPALIVE_TIMEOUT_MILLIS - REKEY_TIMEOUT_MILLIS);
            message.carried.ifPresent(inner -> {
                passive.within(KEEPALIVE_TIMEOUT_MILLIS);
                if (ownerOf(inner.from()).equals(Optional.of(this))) {
                    host.receiveFromTunnel(WireGuardModel.this, inner);
                }
            });
        }

        void heard(Datagram outer) {
            peer.endpoint = outer.from();
            peer.receivedBytes += outer.bytes();
            source = outer.to().address();
            unanswered.cancel();
            traversed();
        }

        void transmit(int bytes, Object message) {
            if (isTransmitting) {
                circled++;
                circleMillis = Math.min(circleMillis, time.millis);
                if (time.millis - circleMillis > MAX_CIRCLE_MILLIS) {
                    throw new AssertionError("the tunnels of " + host.node + " stay inside each other");
                }
                return;
            }
            passive.cancel();
            traversed();
            long circledBefore = circled;
            isTransmitting = true;
            if (peer.endpoint != null && host.send(Kernel.Way.UNDERLAY, source, port, peer.endpoint, bytes, message)) {
                peer.sentBytes += bytes;
            }
            isTransmitting = false;
            circleMillis = circled == circledBefore ? Long.MAX_VALUE : circleMillis;
        }

        void traversed() {
            persistent.setTo(keepsAlive ? time.millis + 1_000L * peer.keepaliveSeconds : Long.MAX_VALUE);
        }
    }

    private PublicKey32 own() {
        return Objects.requireNonNull(key);
    }
}
