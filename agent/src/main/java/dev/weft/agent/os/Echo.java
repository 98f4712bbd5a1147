package dev.weft.agent.os;

import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Times one request to an address. {@link InetAddress#isReachable} will not do for ICMP: it repeats its echo every
 * second, and takes a late answer to an earlier call for its own.
 */
public final class Echo {
    /** Longer than the round trip of any link that is still of use. */
    private static final int TIMEOUT_MILLIS = 3_000;

    private static final byte IPV4_REQUEST = 8;
    private static final byte IPV4_REPLY = 0;
    private static final byte IPV6_REQUEST = (byte) 128;
    private static final byte IPV6_REPLY = (byte) 129;
    private static final int CHECKSUM_OFFSET = 2;
    /** From here on, a reply repeats the request. */
    private static final int ID_OFFSET = 4;

    private static final int MESSAGE_BYTES = 64;
    private static final int MAX_PACKET_BYTES = 256;

    private Echo() {}

    /** Empty without an answer. Who may not send ICMP tries TCP port 7, where a refusal is an answer too. */
    public static Optional<Duration> roundTrip(InetAddress address) {
        try {
            Optional<NativeSocket> icmp = open(address);
            if (icmp.isEmpty()) {
                long startNanos = System.nanoTime();
                return address.isReachable(TIMEOUT_MILLIS) ? Optional.of(since(startNanos)) : Optional.empty();
            }
            try (NativeSocket socket = icmp.get();
                    NativeWatch watch = new NativeWatch()) {
                return exchange(socket, watch, address instanceof Inet6Address);
            }
        } catch (IOException e) {
            // WireGuard refuses packets for a peer that has no endpoint.
            return Optional.empty();
        }
    }

    private static Optional<NativeSocket> open(InetAddress address) {
        try {
            return Optional.of(NativeSocket.icmp(address));
        } catch (IOException | LinkageError e) {
            return Optional.empty();
        }
    }

    private static Optional<Duration> exchange(NativeSocket socket, NativeWatch watch, boolean isIpv6)
            throws IOException {
        byte[] request = request(isIpv6, System.nanoTime());
        // The first wait loads classes, which must not count as part of the round trip.
        watch.await(List.of(socket), 0);
        long startNanos = System.nanoTime();
        socket.send(request);
        Duration waited = Duration.ZERO;
        while (waited.toMillis() < TIMEOUT_MILLIS) {
            watch.await(List.of(socket), TIMEOUT_MILLIS - (int) waited.toMillis());
            waited = since(startNanos);
            if (answers(socket.receive(MAX_PACKET_BYTES), request, isIpv6)) {
                return Optional.of(waited);
            }
        }
        return Optional.empty();
    }

    /** For IPv6, the kernel replaces the checksum. */
    private static byte[] request(boolean isIpv6, long mark) {
        byte[] request = new byte[MESSAGE_BYTES];
        ByteBuffer message = ByteBuffer.wrap(request)
                .put(0, isIpv6 ? IPV6_REQUEST : IPV4_REQUEST)
                .putLong(ID_OFFSET, Long.reverseBytes(mark));
        int sum = message.asCharBuffer().chars().sum();
        message.putShort(CHECKSUM_OFFSET, (short) ~(sum % 0xffff));
        return request;
    }

    /** Only IPv4 delivers its header too. */
    private static boolean answers(byte[] packet, byte[] request, boolean isIpv6) {
        int start = isIpv6 || packet.length == 0 ? 0 : Integer.BYTES * (packet[0] & 0xf);
        return packet.length == start + MESSAGE_BYTES
                && packet[start] == (isIpv6 ? IPV6_REPLY : IPV4_REPLY)
                && Arrays.equals(packet, start + ID_OFFSET, packet.length, request, ID_OFFSET, MESSAGE_BYTES);
    }

    private static Duration since(long startNanos) {
        return Duration.ofNanos(System.nanoTime() - startNanos);
    }
}
