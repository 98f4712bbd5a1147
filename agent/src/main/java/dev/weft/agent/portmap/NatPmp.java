package dev.weft.agent.portmap;

import dev.weft.controlplane.identity.AddressBytes;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import org.eclipse.jetty.server.Request;

/** The NAT Port Mapping Protocol, RFC 6886. */
record NatPmp(RouterLink link) implements MappingProtocol {
    private static final int ADDRESS = 0;
    private static final int MAP_UDP = 1;
    private static final int RESPONSE = 128;
    private static final int NOT_AUTHORIZED = 2;
    private static final int NETWORK_FAILURE = 3;
    private static final int OUT_OF_RESOURCES = 4;
    private static final int UNSUPPORTED_OPCODE = 5;
    private static final int REQUEST_BYTES = 12;
    private static final int ADDRESS_RESPONSE_BYTES = 12;
    private static final int MAP_RESPONSE_BYTES = 16;

    /**
     * What a router says about itself, when it is asked and when it starts.
     *
     * @param result 0 unless it refuses
     */
    record Status(int result, long epochSeconds, InetAddress outer) {}

    @Override
    public String name() {
        return "NAT-PMP";
    }

    @Override
    public Optional<Answer> map(Request request) {
        return status().flatMap(status -> status.result() == 0
                ? ask(request, LEASE_SECONDS, status.outer())
                : Optional.of(refusal(status.result())));
    }

    @Override
    public boolean confirms(Request request, Lease lease, long ageMillis) {
        return status().filter(status -> status.result() == 0
                        && status.outer().equals(lease.outer().address())
                        && lease.isOfEpoch(status.epochSeconds(), ageMillis))
                .isPresent();
    }

    private Optional<Status> status() {
        return link.ask(Pcp.PORT, new byte[] {0, ADDRESS}, NatPmp::readStatus);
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

    /** Empty if the datagram is something else. */
    static Optional<Status> readStatus(byte[] response) {
        return fields(response, ADDRESS, ADDRESS_RESPONSE_BYTES)
                .map(fields -> new Status(
                        result(fields),
                        epochSeconds(fields),
                        AddressBytes.toAddress(Arrays.copyOfRange(response, 8, ADDRESS_RESPONSE_BYTES))));
    }

    /** Empty unless the datagram is about this port. */
    static Optional<Answer> readMapping(byte[] response, int port, InetAddress outer) {
        return fields(response, MAP_UDP, MAP_RESPONSE_BYTES)
                .filter(fields -> Short.toUnsignedInt(fields.getShort(8)) == port)
                .map(fields -> result(fields) == 0
                        ? Answer.of(
                                outer,
                                Short.toUnsignedInt(fields.getShort(10)),
                                Integer.toUnsignedLong(fields.getInt(12)),
                                epochSeconds(fields))
                        : refusal(result(fields)));
    }

    private static Refusal refusal(int result) {
        return switch (result) {
            case NOT_AUTHORIZED -> Refusal.FORBIDDEN;
            case NETWORK_FAILURE -> Refusal.NO_ADDRESS;
            case OUT_OF_RESOURCES -> Refusal.FULL;
            case UNSUPPORTED_OPCODE -> Refusal.UNSUPPORTED;
            default -> Refusal.ofCode(result);
        };
    }

    private static int result(ByteBuffer fields) {
        return Short.toUnsignedInt(fields.getShort(2));
    }

    private static long epochSeconds(ByteBuffer fields) {
        return Integer.toUnsignedLong(fields.getInt(4));
    }

    private static Optional<ByteBuffer> fields(byte[] response, int operation, int bytes) {
        return Optional.of(ByteBuffer.wrap(response))
                .filter(fields -> response.length >= bytes && fields.getShort(0) == RESPONSE + operation);
    }
}
