package dev.weft.agent.os.netlink;

import dev.weft.agent.os.MachineException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.OptionalInt;

/** Reads the nftables generation number, which every change increments (NFT_MSG_GETGEN in nf_tables.h). */
final class FilterGeneration {
    private static final int ANSWER_WITHIN_MILLIS = 2_000;
    private static final int REQUEST_AND_ACKNOWLEDGE = 0x5;
    private static final int TABLES = 10 << 8;
    private static final int NEW_GENERATION = TABLES | 15;
    private static final int GET_GENERATION = TABLES | 16;
    private static final int NUMBER = 1;
    /** struct nfgenmsg: family, version, and a number that means nothing here. */
    private static final int FILTER_HEADER_BYTES = 4;

    private FilterGeneration() {}

    /** Empty if the kernel does not report it. */
    static OptionalInt ask() {
        int length = NetlinkMessage.HEADER_BYTES + FILTER_HEADER_BYTES;
        byte[] request = ByteBuffer.allocate(length)
                .order(ByteOrder.nativeOrder())
                .putInt(length)
                .putShort((short) GET_GENERATION)
                .putShort((short) REQUEST_AND_ACKNOWLEDGE)
                .array();
        try (NetlinkSocket socket = NetlinkSocket.openFilter()) {
            socket.send(request);
            OptionalInt generation = OptionalInt.empty();
            while (true) {
                var messages = socket.receive(ANSWER_WITHIN_MILLIS);
                if (messages.isEmpty()) {
                    return OptionalInt.empty();
                }
                for (NetlinkMessage message : messages) {
                    if (message.endsAnswer()) {
                        return generation;
                    }
                    ByteBuffer number = message.attributes(FILTER_HEADER_BYTES).get(NUMBER);
                    if (message.type() == NEW_GENERATION && number != null && number.remaining() >= Integer.BYTES) {
                        generation = OptionalInt.of(
                                number.duplicate().order(ByteOrder.BIG_ENDIAN).getInt(0));
                    }
                }
            }
        } catch (MachineException | NetlinkSocket.OverrunException e) {
            return OptionalInt.empty();
        }
    }
}
