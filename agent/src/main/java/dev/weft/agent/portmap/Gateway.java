package dev.weft.agent.portmap;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.invite.Contact;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Function;

/**
 * The only router that is ever asked.
 *
 * @param address that of the default IPv4 gateway
 * @param own this machine's address towards it
 */
record Gateway(InetAddress address, InetAddress own) {
    private static final int DESTINATION = 1;
    private static final int NEXT_HOP = 2;
    private static final int METRIC = 6;
    private static final int MASK = 7;
    private static final String NONE = "00000000";

    /**
     * Finds the default gateway, if both it and this machine have private addresses. Otherwise it is no home router.
     *
     * @param routes the text of {@code /proc/net/route}
     * @param sourceTo this machine's address towards another
     */
    static Optional<Gateway> in(String routes, Function<InetAddress, Optional<InetAddress>> sourceTo) {
        return routes.lines()
                .map(line -> line.split("\\s+", -1))
                .filter(fields -> fields.length > MASK && fields[DESTINATION].equals(NONE) && fields[MASK].equals(NONE))
                .min(Comparator.comparing(fields -> Integer.parseUnsignedInt(fields[METRIC]), Integer::compareUnsigned))
                .map(fields -> ipv4(ByteBuffer.allocate(Integer.BYTES)
                        .order(ByteOrder.nativeOrder())
                        .putInt(Integer.parseUnsignedInt(fields[NEXT_HOP], 16))
                        .array()))
                .filter(Gateway::isPrivate)
                .flatMap(address ->
                        sourceTo.apply(address).filter(Gateway::isPrivate).map(own -> new Gateway(address, own)));
    }

    static boolean isPrivate(InetAddress address) {
        return Contact.isPrivate(new Endpoint(address, 1));
    }

    /** The address of 4 bytes, or of 16 that map one. */
    static InetAddress ipv4(byte[] bytes) {
        try {
            return InetAddress.getByAddress(bytes);
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException("an address of " + bytes.length + " bytes", e);
        }
    }
}
