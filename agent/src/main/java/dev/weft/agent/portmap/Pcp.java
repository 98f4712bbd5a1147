package dev.weft.agent.portmap;

import dev.weft.controlplane.identity.AddressBytes;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import org.eclipse.jetty.server.Request;

/** The MAP and ANNOUNCE requests of the Port Control Protocol, RFC 6887. */
record Pcp(RouterLink link) implements MappingProtocol {
    static final int PORT = 5351;

    private static final byte VERSION = 2;
    private static final byte ANNOUNCE = 0;
    private static final byte MAP = 1;
    private static final byte RESPONSE = (byte) 0x80;
    private static final byte UDP = 17;
    private static final int EPOCH_OFFSET = 8;
    private static final int HEADER_BYTES = 24;
    private static final int MESSAGE_BYTES = 60;

    /** The nonce, the protocol and the inner port, which a response repeats. */
    private static final int ECHOED_BYTES = 18;

    private static final int UNSUPPORTED_VERSION = 1;
    private static final int NOT_AUTHORIZED = 2;
    private static final int MALFORMED_REQUEST = 3;
    private static final int UNSUPPORTED_OPCODE = 4;
    private static final int NETWORK_FAILURE = 7;
    private static final int NO_RESOURCES = 8;
    private static final int UNSUPPORTED_PROTOCOL = 9;
    private static final int OVER_QUOTA = 10;
    private static final int CANNOT_PROVIDE_EXTERNAL = 11;
    private static final int ADDRESS_MISMATCH = 12;
    private static final Refusal OTHER_VERSION = Refusal.ofCode(UNSUPPORTED_VERSION);

    @Override
    public String name() {
        return "PCP";
    }

    @Override
    public Optional<Answer> map(Request request) {
        return ask(request, LEASE_SECONDS).filter(answer -> !answer.equals(OTHER_VERSION));
    }

    @Override
    public void release(Request request) {
        ask(request.at(0), 0);
    }

    @Override
    public boolean confirms(Request request, Lease lease, long ageMillis) {
        return link.ask(PORT, header(HEADER_BYTES, ANNOUNCE, 0).array(), Pcp::readAnnouncement)
                .filter(epochSeconds -> lease.isOfEpoch(epochSeconds, ageMillis))
                .isPresent();
    }

    /** The router's epoch; empty unless the datagram is an ANNOUNCE response, whether it was asked for or not. */
    static Optional<Long> readAnnouncement(byte[] response) {
        return response.length >= HEADER_BYTES && response[0] == VERSION && response[1] == (RESPONSE | ANNOUNCE)
                ? Optional.of(epochSeconds(response))
                : Optional.empty();
    }

    private static long epochSeconds(byte[] response) {
        return Integer.toUnsignedLong(ByteBuffer.wrap(response).getInt(EPOCH_OFFSET));
    }

    private ByteBuffer header(int messageBytes, byte opcode, int seconds) {
        return ByteBuffer.allocate(messageBytes)
                .put(VERSION)
                .put(opcode)
                .putShort((short) 0)
                .putInt(seconds)
                .put(mapped(link.gateway().own().getAddress()));
    }

    private Optional<Answer> ask(Request request, int seconds) {
        byte[] message = header(MESSAGE_BYTES, MAP, seconds)
                .put(HexFormat.of().parseHex(request.nonce()))
                .putInt(UDP << 24)
                .putShort((short) request.port())
                .putShort((short) request.outerPort())
                .put(mapped(new byte[Integer.BYTES]))
                .array();
        return link.ask(PORT, message, response -> read(response, message));
    }

    /** Empty unless the datagram is the response to this request. */
    static Optional<Answer> read(byte[] response, byte[] request) {
        // A router that speaks only NAT-PMP says so in that protocol's format, with the result in the same place.
        if (response.length >= Integer.BYTES && response[3] == UNSUPPORTED_VERSION) {
            return Optional.of(OTHER_VERSION);
        }
        int end = HEADER_BYTES + ECHOED_BYTES;
        if (response.length < MESSAGE_BYTES
                || response[0] != VERSION
                || response[1] != (RESPONSE | MAP)
                || !Arrays.equals(response, HEADER_BYTES, end, request, HEADER_BYTES, end)) {
            return Optional.empty();
        }
        int result = Byte.toUnsignedInt(response[3]);
        if (result != 0) {
            return Optional.of(refusal(result));
        }
        ByteBuffer fields = ByteBuffer.wrap(response);
        InetAddress outer = AddressBytes.toAddress(Arrays.copyOfRange(response, end + Short.BYTES, MESSAGE_BYTES));
        return Optional.of(Answer.of(
                outer,
                Short.toUnsignedInt(fields.getShort(end)),
                Integer.toUnsignedLong(fields.getInt(4)),
                epochSeconds(response)));
    }

    private static Refusal refusal(int result) {
        return switch (result) {
            case NOT_AUTHORIZED -> Refusal.FORBIDDEN;
            case MALFORMED_REQUEST, UNSUPPORTED_OPCODE, UNSUPPORTED_PROTOCOL -> Refusal.UNSUPPORTED;
            case NETWORK_FAILURE -> Refusal.NO_ADDRESS;
            case NO_RESOURCES, OVER_QUOTA -> Refusal.FULL;
            case CANNOT_PROVIDE_EXTERNAL -> Refusal.TAKEN;
            case ADDRESS_MISMATCH -> Refusal.TRANSLATED;
            default -> Refusal.ofCode(result);
        };
    }

    /** An IPv4 address as PCP writes it: {@code ::ffff:a.b.c.d}. */
    private static byte[] mapped(byte[] ipv4) {
        return ByteBuffer.allocate(16).putLong(0).putInt(0xffff).put(ipv4).array();
    }
}
