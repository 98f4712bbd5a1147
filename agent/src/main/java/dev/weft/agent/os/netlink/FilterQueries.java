package dev.weft.agent.os.netlink;

import dev.weft.agent.os.MachineException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Asks nftables without starting {@code nft}. The numbers are those of nf_tables.h. */
final class FilterQueries {
    private static final int ANSWER_WITHIN_MILLIS = 2_000;
    private static final int TABLES = 10 << 8;
    private static final int GET_TABLE = TABLES | 1;
    private static final int GET_GENERATION = TABLES | 16;
    private static final int GET_OBJECT = TABLES | 19;
    private static final int TABLE_NAME = 1;
    private static final int GENERATION_NUMBER = 1;
    private static final int OBJECT_TABLE = 1;
    private static final int OBJECT_NAME = 2;
    private static final int OBJECT_DATA = 4;
    private static final int COUNTER_PACKETS = 2;
    /** struct nfgenmsg: family, version, and a number that means nothing here. */
    private static final int FILTER_HEADER_BYTES = 4;

    private static final byte FAMILY_INET = 1;

    private final NetlinkChannel channel = new NetlinkChannel(NetlinkSocket.NETFILTER, ANSWER_WITHIN_MILLIS);

    /** The number that every change increments; empty if the kernel does not report it. */
    OptionalInt generation() {
        return ask(GET_GENERATION, NetlinkRequest.ACKNOWLEDGE, Map.of()).stream()
                .flatMap(answer -> number(answer.get(GENERATION_NUMBER), Integer.BYTES).stream())
                .mapToInt(number -> number.getInt(0))
                .findFirst();
    }

    /** The names of the tables of the family {@code inet}. */
    Set<String> tables() {
        return ask(GET_TABLE, NetlinkRequest.DUMP, Map.of()).stream()
                .flatMap(table -> NetlinkMessage.text(table, TABLE_NAME).stream())
                .collect(Collectors.toSet());
    }

    /** The packets that each named counter of a table has seen; none if there is no such table. */
    Map<String, Long> counters(String table) {
        Map<String, Long> counters = new TreeMap<>();
        for (Map<Integer, ByteBuffer> object :
                ask(GET_OBJECT, NetlinkRequest.DUMP, Map.of(OBJECT_TABLE, HeldTables.text(table)))) {
            Optional.ofNullable(object.get(OBJECT_DATA))
                    .flatMap(data -> number(NetlinkMessage.nested(data).get(COUNTER_PACKETS), Long.BYTES))
                    .ifPresent(packets -> counters.put(
                            NetlinkMessage.text(object, OBJECT_NAME).orElse(""), packets.getLong(0)));
        }
        return counters;
    }

    private static Optional<ByteBuffer> number(@Nullable ByteBuffer value, int bytes) {
        return Optional.ofNullable(value)
                .filter(present -> present.remaining() >= bytes)
                .map(present -> present.duplicate().order(ByteOrder.BIG_ENDIAN));
    }

    /** A message about the family {@code inet}. */
    static NetlinkRequest request(int type, int flags, Map<Integer, ByteBuffer> attributes) {
        NetlinkRequest request = new NetlinkRequest(type, flags).octets(FAMILY_INET, 0, 0, 0);
        attributes.forEach((kind, value) -> request.attribute(kind, NetlinkMessage.bytes(value)));
        return request;
    }

    /**
     * The attributes of each thing that the kernel lists.
     *
     * @throws MachineException if the list is not complete
     */
    List<Map<Integer, ByteBuffer>> list(int question, Map<Integer, ByteBuffer> attributes) {
        return answer(request(TABLES | question, NetlinkRequest.DUMP, attributes))
                .orElseThrow(() -> new MachineException("nftables does not answer"));
    }

    /** The attributes of each message of the answer; none if the question fails. */
    private List<Map<Integer, ByteBuffer>> ask(int type, int flags, Map<Integer, ByteBuffer> attributes) {
        return answer(request(type, flags, attributes)).orElse(List.of());
    }

    private synchronized Optional<List<Map<Integer, ByteBuffer>>> answer(NetlinkRequest request) {
        return channel.answer(request)
                .map(answer -> answer.stream()
                        .map(message -> message.attributes(FILTER_HEADER_BYTES))
                        .toList());
    }
}
