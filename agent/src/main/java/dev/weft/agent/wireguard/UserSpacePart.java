package dev.weft.agent.wireguard;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.identity.PublicKey32;
import java.util.HexFormat;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The lines of the interface, or of one peer, in a {@link UserSpaceAnswer}. */
final class UserSpacePart {
    private static final String PEER = "public_key";
    static final int MAX_16_BITS = 65_535;

    private final SortedSet<IpPrefix> allowedIps = new TreeSet<>();
    private @Nullable PublicKey32 key;
    private @Nullable PrivateKey32 privateKey;
    private @Nullable Endpoint endpoint;
    private int listenPort;
    private long handshakeSeconds;
    private long receivedBytes;
    private long sentBytes;
    private int keepaliveSeconds;
    private int lines;
    private boolean malformed;

    /**
     * Parses the lines from {@code start} up to the next peer's key. Returns the offset of that key's line, or the end
     * of the text.
     */
    int read(String text, int start) {
        int from = start;
        while (from < text.length() && (from == start || !beginsPeer(text, from))) {
            int newline = text.indexOf('\n', from);
            int to = newline < 0 ? text.length() : newline;
            line(text, from, to);
            from = Math.min(to + 1, text.length());
        }
        return from;
    }

    static boolean beginsPeer(String text, int from) {
        return isNamed(text, from, PEER);
    }

    private void line(String text, int from, int to) {
        lines++;
        try {
            int equals = text.indexOf('=', from);
            if (equals >= 0 && equals < to) {
                field(text, from, equals + 1, to);
            }
        } catch (IllegalArgumentException e) {
            malformed = true;
        }
    }

    private void field(String text, int from, int value, int to) {
        if (isNamed(text, from, "allowed_ip")) {
            allowedIps.add(IpPrefix.parse(text.substring(value, to)));
        } else if (isNamed(text, from, PEER)) {
            key = PublicKey32.fromBytes(HexFormat.of().parseHex(text, value, to));
        } else if (isNamed(text, from, "endpoint")) {
            endpoint = WireGuardDump.endpoint(text.substring(value, to));
        } else if (isNamed(text, from, "last_handshake_time_sec")) {
            handshakeSeconds = number(text, value, to, Long.MAX_VALUE);
        } else if (isNamed(text, from, "rx_bytes")) {
            receivedBytes = number(text, value, to, Long.MAX_VALUE);
        } else if (isNamed(text, from, "tx_bytes")) {
            sentBytes = number(text, value, to, Long.MAX_VALUE);
        } else if (isNamed(text, from, "persistent_keepalive_interval")) {
            keepaliveSeconds = (int) number(text, value, to, MAX_16_BITS);
        } else if (isNamed(text, from, "listen_port")) {
            listenPort = (int) number(text, value, to, MAX_16_BITS);
        } else if (isNamed(text, from, "private_key")) {
            privateKey = PrivateKey32.fromBytes(HexFormat.of().parseHex(text, value, to));
        }
    }

    private static boolean isNamed(String text, int from, String name) {
        int end = from + name.length();
        return end < text.length() && text.charAt(end) == '=' && text.startsWith(name, from);
    }

    static long number(String text, int from, int to, long maximum) {
        long value = Long.parseLong(text, from, to, 10);
        if (value < 0 || value > maximum) {
            throw new IllegalArgumentException("out of range");
        }
        return value;
    }

    boolean isMalformed() {
        return malformed;
    }

    int lines() {
        return lines;
    }

    int listenPort() {
        return listenPort;
    }

    Optional<PrivateKey32> privateKey() {
        return Optional.ofNullable(privateKey);
    }

    /** Empty if one of the peer's lines is malformed. */
    Optional<PeerState> peer() {
        return malformed || key == null
                ? Optional.empty()
                : Optional.of(new PeerState(
                        key,
                        Optional.ofNullable(endpoint),
                        allowedIps,
                        handshakeSeconds,
                        receivedBytes,
                        sentBytes,
                        keepaliveSeconds));
    }
}
