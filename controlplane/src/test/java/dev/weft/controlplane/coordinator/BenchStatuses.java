package dev.weft.controlplane.coordinator;

import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.identity.NodeId;
import java.util.AbstractMap;
import java.util.EnumMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One machine's view of all member statuses, at one byte each. With thousands of machines, object maps would take
 * gigabytes.
 */
final class BenchStatuses extends AbstractMap<NodeId, MemberStatus> {
    private static final MemberStatus[] STATUSES = MemberStatus.values();

    private static final Map<MemberStatus, Integer> PLACES = places();

    private final Map<NodeId, Integer> indexes;
    /** The index of the status plus one; 0 for none. */
    private final byte[] codes;

    private int size;

    BenchStatuses(Map<NodeId, Integer> indexes) {
        this.indexes = indexes;
        this.codes = new byte[indexes.size()];
    }

    private static Map<MemberStatus, Integer> places() {
        Map<MemberStatus, Integer> places = new EnumMap<>(MemberStatus.class);
        for (MemberStatus status : STATUSES) {
            places.put(status, places.size());
        }
        return places;
    }

    @Override
    public @Nullable MemberStatus get(Object node) {
        return status(codes[indexes.getOrDefault(node, 0)]);
    }

    @Override
    public @Nullable MemberStatus put(NodeId node, MemberStatus status) {
        int index = indexes.getOrDefault(node, 0);
        MemberStatus before = status(codes[index]);
        size += before == null ? 1 : 0;
        codes[index] = (byte) (PLACES.getOrDefault(status, 0) + 1);
        return before;
    }

    private static @Nullable MemberStatus status(byte code) {
        return code == 0 ? null : STATUSES[code - 1];
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public Set<Entry<NodeId, MemberStatus>> entrySet() {
        throw new UnsupportedOperationException("nobody looks at all of them");
    }
}
