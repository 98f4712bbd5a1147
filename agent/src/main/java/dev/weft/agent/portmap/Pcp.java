package dev.weft.agent.portmap;

import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;

/** The MAP request of the Port Control Protocol, RFC 6887. */
record Pcp(RouterLink link) implements MappingProtocol {
    static final int PORT = 5351;

    private static final byte VERSION = 2;
    private static final byte MAP = 1;
    private static final byte RESPONSE = (byte) 0x80;
    private static final byte UDP = 17;
    private static final int HEADER_BYTES = 24;
    private static final int MESSAGE_BYTES = 60;

    /** The nonce, the protocol and the inner port, which a response repeats. */
    private static final int ECHOED_BYTES = 18;

    private static final int UNSUPPORTED_VERSION = 1;
    private static final int NOT_AUTHORIZED = 2;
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

    private Optional<Answer> ask(Request request, int seconds) {
        byte[] message = ByteBuffer.allocate(MESSAGE_BYTES)
                .put(VERSION)
                .put(MAP)
                .putShort((short) 0)
                .putInt(seconds)
                .put(mapped(link.gateway().own().getAddress()))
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
            return Optional.of(result == NOT_AUTHORIZED ? Refusal.FORBIDDEN : Refusal.ofCode(result));
        }
        ByteBuffer fields = ByteBuffer.wrap(response);
        InetAddress outer = Gateway.ipv4(Arrays.copyOfRange(response, end + Short.BYTES, MESSAGE_BYTES));
        return Optional.of(
                Answer.of(outer, Short.toUnsignedInt(fields.getShort(end)), Integer.toUnsignedLong(fields.getInt(4))));
    }

    /** An IPv4 address as PCP writes it: {@code ::ffff:a.b.c.d}. */
    private static byte[] mapped(byte[] ipv4) {
        return ByteBuffer.allocate(16).putLong(0).putInt(0xffff).put(ipv4).array();
    }
}
