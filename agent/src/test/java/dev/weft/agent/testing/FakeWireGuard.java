package dev.weft.agent.testing;

import dev.weft.agent.wireguard.PeerState;
import dev.weft.agent.wireguard.WireGuardState;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.PublicKey32;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The WireGuard side of an interface of the {@link FakeKernel}. No handshake happens by itself. */
public class FakeWireGuard {
    private static final String NONE = "(none)";

    protected @Nullable PublicKey32 key;

    protected int port;
    protected final Map<PublicKey32, Peer> peers = new TreeMap<>();

    /** One peer's settings and counters. */
    protected static final class Peer {
        public final Set<IpPrefix> allowedIps = new TreeSet<>();
        public @Nullable Endpoint endpoint;
        public int keepaliveSeconds;
        public long handshakeSeconds;
        public long receivedBytes;
        public long sentBytes;
    }

    /** Takes the arguments of {@code wg set} for the interface itself, or for one peer */
    protected void set(List<String> words) {
        if (words.get(0).equals("listen-port")) {
            port = Integer.parseInt(words.get(1));
            return;
        } else if (words.contains("remove")) {
            peers.remove(PublicKey32.parse(words.get(1)));
            return;
        }
        Peer peer = peers.computeIfAbsent(PublicKey32.parse(words.get(1)), same -> new Peer());
        for (int at = 2; at < words.size(); at += 2) {
            String value = words.get(at + 1);
            switch (words.get(at)) {
                case "endpoint" -> peer.endpoint = Endpoint.parse(value);
                case "persistent-keepalive" ->
                    peer.keepaliveSeconds = value.equals("off") ? 0 : Integer.parseInt(value);
                case "allowed-ips" ->
                    assign(
                            peer,
                            value.isEmpty()
                                    ? List.of()
                                    : Stream.of(value.split(",", -1))
                                            .map(IpPrefix::parse)
                                            .toList());
                default -> throw new AssertionError("the fake has no wg set " + words);
            }
        }
    }

    void setCounters(PublicKey32 peer, long handshakeSeconds, long receivedBytes, long sentBytes) {
        Peer counted = Objects.requireNonNull(peers.get(peer));
        counted.handshakeSeconds = handshakeSeconds;
        counted.receivedBytes = receivedBytes;
        counted.sentBytes = sentBytes;
    }

    /** A range belongs to one peer only. */
    private void assign(Peer peer, List<IpPrefix> ranges) {
        peers.values().forEach(other -> other.allowedIps.removeAll(ranges));
        peer.allowedIps.clear();
        peer.allowedIps.addAll(ranges);
    }

    WireGuardState state() {
        SortedMap<PublicKey32, PeerState> states = new TreeMap<>();
        peers.forEach((name, peer) -> states.put(
                name,
                new PeerState(
                        name,
                        Optional.ofNullable(peer.endpoint),
                        new TreeSet<>(peer.allowedIps),
                        peer.handshakeSeconds,
                        peer.receivedBytes,
                        peer.sentBytes,
                        peer.keepaliveSeconds)));
        return new WireGuardState(Optional.ofNullable(key), port, states, List.of());
    }

    /** What {@code wg show NAME dump} prints. */
    String dump() {
        StringBuilder dump = new StringBuilder("(hidden)\t" + (key == null ? NONE : key) + "\t" + port + "\toff\n");
        peers.forEach((name, peer) -> dump.append(String.join(
                        "\t",
                        name.toString(),
                        NONE,
                        Objects.toString(peer.endpoint, NONE),
                        peer.allowedIps.isEmpty()
                                ? NONE
                                : peer.allowedIps.stream()
                                        .map(IpPrefix::toString)
                                        .collect(Collectors.joining(",")),
                        peer.handshakeSeconds + "\t" + peer.receivedBytes + "\t" + peer.sentBytes,
                        peer.keepaliveSeconds == 0 ? "off" : Integer.toString(peer.keepaliveSeconds)))
                .append('\n'));
        return dump.toString();
    }
}
