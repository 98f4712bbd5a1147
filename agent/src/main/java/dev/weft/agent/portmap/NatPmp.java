package dev.weft.agent.portmap;

import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/** The NAT Port Mapping Protocol, RFC 6886. */
record NatPmp(RouterLink link) implements MappingProtocol {
    private static final int ADDRESS = 0;
    private static final int MAP_UDP = 1;
    private static final int RESPONSE = 128;
    private static final int NOT_AUTHORIZED = 2;
    private static final int REQUEST_BYTES = 12;
    private static final int ADDRESS_RESPONSE_BYTES = 12;
    private static final int MAP_RESPONSE_BYTES = 16;

    @Override
    public String name() {
        return "NAT-PMP";
    }

    @Override
    public Optional<Answer> map(Request request) {
        return link.ask(Pcp.PORT, new byte[] {0, ADDRESS}, NatPmp::readAddress)
                .flatMap(outer -> ask(request, LEASE_SECONDS, outer));
    }

    @Override
    public void release(Request request) {
        ask(request.at(0), 0, link.gateway().address());
    }

    private Optional<Answer> ask(Request request, int seconds, InetAddress outer) {
        byte[] message = ByteBuffer.allocate(REQUEST_BYTES)
                .putShort((short) MAP_UDP)
                .putShort((short) 0)
                .putShort((short) request.port())
                .putShort((short) request.outerPort())
                .putInt(seconds)
                .array();
        return link.ask(Pcp.PORT, message, response -> readMapping(response, request.port(), outer));
    }

    /** The router's outer address, 0.0.0.0 if it names none; empty if the datagram is something else. */
    static Optional<InetAddress> readAddress(byte[] response) {
        return fields(response, ADDRESS, ADDRESS_RESPONSE_BYTES)
                .map(fields -> Gateway.ipv4(
                        fields.getShort(2) == 0
                                ? Arrays.copyOfRange(response, 8, ADDRESS_RESPONSE_BYTES)
                                : new byte[Integer.BYTES]));
    }

    /** Empty unless the datagram is about this port. */
    static Optional<Answer> readMapping(byte[] response, int port, InetAddress outer) {
        return fields(response, MAP_UDP, MAP_RESPONSE_BYTES)
                .filter(fields -> Short.toUnsignedInt(fields.getShort(8)) == port)
                .map(fields -> switch (Short.toUnsignedInt(fields.getShort(2))) {
                    case 0 ->
                        Answer.of(
                                outer,
                                Short.toUnsignedInt(fields.getShort(10)),
                                Integer.toUnsignedLong(fields.getInt(12)));
                    case NOT_AUTHORIZED -> Refusal.FORBIDDEN;
                    default -> Refusal.ofCode(Short.toUnsignedInt(fields.getShort(2)));
                });
    }

    private static Optional<ByteBuffer> fields(byte[] response, int operation, int bytes) {
        return Optional.of(ByteBuffer.wrap(response))
                .filter(fields -> response.length >= bytes && fields.getShort(0) == RESPONSE + operation);
    }
}
