package dev.weft.agent.testing;

import dev.weft.controlplane.identity.PublicKey32;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The WireGuard side of an interface of the {@link FakeKernel}. No handshake happens by itself. */
final class FakeWireGuard {
    private static final String NONE = "(none)";

    @Nullable
    PublicKey32 key;

    int port;
    private final Map<String, Peer> peers = new TreeMap<>();

    private static final class Peer {
        final Set<String> allowedIps = new TreeSet<>();
        String endpoint = NONE;
        String keepalive = "off";
        String counters = "0\t0\t0";
    }

    /** @param words the arguments of {@code wg set} for the interface itself, or for one peer */
    void set(List<String> words) {
        if (words.get(0).equals("listen-port")) {
            port = Integer.parseInt(words.get(1));
            return;
        } else if (words.contains("remove")) {
            peers.remove(words.get(1));
            return;
        }
        Peer peer = peers.computeIfAbsent(words.get(1), same -> new Peer());
        for (int at = 2; at < words.size(); at += 2) {
            String value = words.get(at + 1);
            switch (words.get(at)) {
                case "endpoint" -> peer.endpoint = value;
                case "persistent-keepalive" -> peer.keepalive = value.equals("0") ? "off" : value;
                case "allowed-ips" -> assign(peer, value.isEmpty() ? List.of() : List.of(value.split(",", -1)));
                default -> throw new AssertionError("the fake has no wg set " + words);
            }
        }
    }

    void setCounters(PublicKey32 peer, long handshakeSeconds, long receivedBytes, long sentBytes) {
        Objects.requireNonNull(peers.get(peer.toString())).counters =
                handshakeSeconds + "\t" + receivedBytes + "\t" + sentBytes;
    }

    /** A range belongs to one peer only. */
    private void assign(Peer peer, List<String> ranges) {
        peers.values().forEach(other -> other.allowedIps.removeAll(ranges));
        peer.allowedIps.clear();
        peer.allowedIps.addAll(ranges);
    }

    /** What {@code wg show NAME dump} prints. */
    String dump() {
        StringBuilder dump = new StringBuilder("(hidden)\t" + (key == null ? NONE : key) + "\t" + port + "\toff\n");
        peers.forEach((name, peer) -> dump.append(String.join(
                        "\t",
                        name,
                        NONE,
                        peer.endpoint,
                        peer.allowedIps.isEmpty() ? NONE : String.join(",", peer.allowedIps),
                        peer.counters,
                        peer.keepalive))
                .append('\n'));
        return dump.toString();
    }
}
