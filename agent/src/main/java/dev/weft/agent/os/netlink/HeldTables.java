package dev.weft.agent.os.netlink;

import dev.weft.agent.os.MachineException;
import dev.weft.agent.os.network.NetworkState;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies of nftables tables that have an owner, so that {@code nft flush ruleset} skips them. The owner is a socket,
 * with which the copy ends. The kernel's own description of the original is sent back under another name, since
 * {@code nft} would own what it writes. The numbers are those of nf_tables.h.
 *
 * <p>A copy's name ends with blanks. A saved ruleset thus names another table, and loads although nobody else may touch
 * the copy.
 */
final class HeldTables {
    private static final Logger LOG = LoggerFactory.getLogger(HeldTables.class);
    private static final int ANSWER_WITHIN_MILLIS = 2_000;
    private static final int CREATE_AT_END = 0xc00;
    private static final int SUBSYSTEM = 10;
    private static final int BEGIN_BATCH = 16;
    private static final int END_BATCH = 17;
    private static final int NEW_TABLE = 0;
    private static final int NEW_CHAIN = 3;
    private static final int NEW_RULE = 6;
    private static final int NEW_SET = 9;
    private static final int NEW_ELEMENTS = 12;
    private static final int NEW_OBJECT = 18;

    /** The first attribute of every kind of message. */
    private static final int TABLE = 1;

    private static final int BATCH_GENERATION = 1;
    private static final int TABLE_FLAGS = 2;
    private static final int OWNER = 0x2;
    private static final int CHAIN_HANDLE = 2;
    private static final int CHAIN_HOOK = 4;
    private static final int HOOK_PRIORITY = 2;
    private static final int RULE_HANDLE = 3;
    private static final int RULE_POSITION = 6;
    private static final int SET_NAME = 2;
    private static final int SET_ID = 10;
    /** The kernel reports these, and refuses to be told them. */
    private static final int FIRST_SET_STATISTIC = 19;

    private record Copy(String name, NetlinkSocket owner) {}

    private final FilterQueries queries;
    private final Map<String, Copy> copies = new HashMap<>();

    HeldTables(FilterQueries queries) {
        this.queries = queries;
    }

    /** The name of the table that this is a copy of, or else the same. */
    static String original(String name) {
        return name.endsWith(" ") ? name.strip().replace(NetworkState.HELD, "") : name;
    }

    /** See {@link NetworkState#holdFilterTable}. */
    synchronized boolean hold(String table, int generation) {
        Copy former = copies.get(table);
        String first = table + NetworkState.HELD + " ";
        String name = former != null && former.name().equals(first) ? first + " " : first;
        NetlinkSocket owner = NetlinkSocket.open(NetlinkSocket.NETFILTER, NetlinkSocket.NO_CHANGES);
        try {
            owner.sendLong(batch(table, name, generation));
            // Only the last request asks for an answer, and a failure of any is reported ahead of that.
            if (owner.receive(ANSWER_WITHIN_MILLIS).stream().noneMatch(NetlinkMessage::endsAnswer)
                    || !queries.tables().contains(name)) {
                throw new MachineException("the kernel has not made the copy");
            }
        } catch (MachineException | NetlinkSocket.OverrunException e) {
            LOG.atDebug().addKeyValue("error", e.getMessage()).log("table.not-held");
            owner.close();
            return false;
        }
        release(table);
        copies.put(table, new Copy(name, owner));
        return true;
    }

    synchronized void release(String table) {
        Copy copy = copies.remove(table);
        if (copy != null) {
            copy.owner().close();
        }
    }

    private byte[] batch(String table, String name, int generation) {
        record Request(int type, Map<Integer, ByteBuffer> attributes) {}
        List<Request> requests = new ArrayList<>();
        requests.add(new Request(NEW_TABLE, new HashMap<>(Map.of(TABLE_FLAGS, number(OWNER)))));
        Map<Integer, ByteBuffer> ofTable = Map.of(TABLE, text(table));
        for (int type : List.of(NEW_CHAIN, NEW_OBJECT, NEW_SET, NEW_RULE)) {
            // Each question has the number after that of its answers. The kernel lists the chains of all tables.
            for (Map<Integer, ByteBuffer> found : queries.list(type + 1, ofTable)) {
                if (NetlinkMessage.text(found, TABLE).orElse("").equals(table)) {
                    requests.add(new Request(type, found));
                    if (type == NEW_CHAIN) {
                        found.remove(CHAIN_HANDLE);
                        found.computeIfPresent(CHAIN_HOOK, (same, hook) -> behind(hook));
                    } else if (type == NEW_RULE) {
                        found.keySet().removeAll(List.of(RULE_HANDLE, RULE_POSITION));
                    } else if (type == NEW_SET) {
                        found.keySet().removeIf(attribute -> attribute >= FIRST_SET_STATISTIC);
                        found.put(SET_ID, number(requests.size()));
                        ByteBuffer set = Objects.requireNonNull(found.get(SET_NAME));
                        queries.list(NEW_ELEMENTS + 1, Map.of(TABLE, text(table), SET_NAME, set))
                                .forEach(elements -> requests.add(new Request(NEW_ELEMENTS, elements)));
                    }
                }
            }
        }
        ByteArrayOutputStream batch = new ByteArrayOutputStream();
        batch.writeBytes(frame(BEGIN_BATCH, Map.of(BATCH_GENERATION, number(generation))));
        for (int at = 0; at < requests.size(); at++) {
            Request request = requests.get(at);
            request.attributes().put(TABLE, text(name));
            int flags = CREATE_AT_END | (at == requests.size() - 1 ? NetlinkRequest.ACKNOWLEDGE : 0);
            batch.writeBytes(FilterQueries.request((SUBSYSTEM << 8) | request.type(), flags, request.attributes())
                    .bytes(0));
        }
        batch.writeBytes(frame(END_BATCH, Map.of()));
        return batch.toByteArray();
    }

    /** The original is to see each packet first, because people and the agent read its counters. */
    private static ByteBuffer behind(ByteBuffer hook) {
        ByteBuffer priority = Objects.requireNonNull(NetlinkMessage.nested(hook).get(HOOK_PRIORITY))
                .order(ByteOrder.BIG_ENDIAN);
        priority.putInt(0, priority.getInt(0) + 1);
        return hook;
    }

    /** The messages around a batch name its subsystem in the last byte of their struct nfgenmsg. */
    private static byte[] frame(int type, Map<Integer, ByteBuffer> attributes) {
        byte[] message = FilterQueries.request(type, 0, attributes).bytes(0);
        message[NetlinkMessage.HEADER_BYTES + 3] = SUBSYSTEM;
        return message;
    }

    private static ByteBuffer number(int value) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(0, value);
    }

    static ByteBuffer text(String value) {
        return ByteBuffer.wrap((value + '\0').getBytes(StandardCharsets.UTF_8));
    }
}
