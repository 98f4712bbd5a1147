package dev.weft.controlplane.ledger.event;

import dev.weft.controlplane.encoding.CborReader;
import dev.weft.controlplane.encoding.CborWriter;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.ledger.event.Event.AddressesKept;
import dev.weft.controlplane.ledger.event.Event.Forgotten;
import dev.weft.controlplane.ledger.event.Event.Gone;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The bodies of the entries that forget members, and of those that keep the addresses of the others. */
public final class ForgettingCodec {
    /** A body of this size has no room for another member. */
    private static final int FULL_BYTES = 800;

    static final int MAX_GONE = FULL_BYTES / NodeId.BYTES + 1;
    private static final int MAX_ATTEMPT = 1 << 30;

    private ForgettingCodec() {}

    /** What stands for an invite in a {@link Forgotten}: the first 8 bytes of its key. */
    public static long inviteOf(PublicKey32 inviteKey) {
        return ByteBuffer.wrap(inviteKey.toBytes()).getLong();
    }

    /**
     * Whether the entry is a full list of forgotten members. Those last; shorter ones only until a full one repeats
     * them.
     */
    public static boolean isFull(Entry entry) {
        return entry.kind() == EventCodec.FORGOTTEN && entry.body().length >= FULL_BYTES;
    }

    public static boolean isFull(Forgotten list) {
        return EventCodec.encode(list).length >= FULL_BYTES;
    }

    /** Puts the members into lists, of which all but the last are full. */
    public static List<Forgotten> lists(Collection<Gone> members) {
        List<Forgotten> lists = new ArrayList<>();
        List<Gone> open = new ArrayList<>();
        for (Gone gone : members.stream()
                .sorted(Comparator.comparingLong(Gone::invite).thenComparing(Gone::node))
                .toList()) {
            open.add(gone);
            if (isFull(new Forgotten(open))) {
                lists.add(new Forgotten(List.copyOf(open)));
                open.clear();
            }
        }
        if (!open.isEmpty()) {
            lists.add(new Forgotten(List.copyOf(open)));
        }
        return lists;
    }

    static void encode(CborWriter writer, Forgotten list) {
        Map<Long, List<Gone>> byInvite = list.members().stream()
                .collect(Collectors.groupingBy(Gone::invite, LinkedHashMap::new, Collectors.toList()));
        writer.array(byInvite.size());
        byInvite.forEach((invite, members) -> {
            ByteBuffer bytes = ByteBuffer.allocate(Long.BYTES + NodeId.BYTES * members.size())
                    .putLong(invite);
            members.forEach(gone -> bytes.put(gone.node().toBytes()));
            writer.bytes(bytes.array());
        });
    }

    /** Surplus bytes fail the check that a body is encoded in only one way. */
    static Forgotten decodeForgotten(CborReader reader, int size) throws MalformedException {
        List<Gone> members = new ArrayList<>();
        for (int left = size; left > 0; left--) {
            byte[] bytes = reader.bytes(Long.BYTES + NodeId.BYTES, Long.BYTES + NodeId.BYTES * MAX_GONE);
            long invite = ByteBuffer.wrap(bytes).getLong();
            for (int at = Long.BYTES; at + NodeId.BYTES <= bytes.length; at += NodeId.BYTES) {
                members.add(new Gone(NodeId.fromBytes(Arrays.copyOfRange(bytes, at, at + NodeId.BYTES)), invite));
            }
        }
        return new Forgotten(List.copyOf(members));
    }

    static void encode(CborWriter writer, AddressesKept kept) {
        writer.array(kept.attempts().size());
        kept.attempts()
                .forEach((node, attempt) ->
                        writer.array(2).bytes(node.toBytes()).number(attempt).end());
    }

    static AddressesKept decodeAddressesKept(CborReader reader, int size) throws MalformedException {
        SortedMap<NodeId, Integer> attempts = new TreeMap<>();
        for (int left = size; left > 0; left--) {
            reader.array(2);
            attempts.put(EventCodec.node(reader), (int) reader.number(1, MAX_ATTEMPT));
            reader.end();
        }
        return new AddressesKept(attempts);
    }
}
