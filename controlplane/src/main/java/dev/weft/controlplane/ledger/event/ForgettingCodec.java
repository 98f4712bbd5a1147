package dev.weft.controlplane.ledger.event;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.ledger.event.Event.Forgotten;
import dev.weft.controlplane.ledger.event.Event.Gone;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/** Fits forgotten members into the bodies of entries. */
public final class ForgettingCodec {
    /** A body of this size has no room for another member. */
    static final int FULL_BYTES = 800;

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
}
