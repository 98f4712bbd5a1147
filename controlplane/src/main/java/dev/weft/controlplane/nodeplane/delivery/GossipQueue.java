package dev.weft.controlplane.nodeplane.delivery;

import dev.weft.controlplane.MeshSize;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.EntryRef;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.nodeplane.wire.PacketCodec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Entries waiting to be gossiped, each with its send count. The least sent go first, and among those the newest, so old
 * entries from a sync wait. On overflow, entries are dropped in the opposite order; sync delivers them anyway.
 *
 * <p>The count also rises when an entry arrives again from another peer, and by more when a peer turns out to hold
 * everything already, which made sending useless (Demers et al., PODC 1987, call this feedback). So gossip stops once
 * the mesh has the entry, before every node has reached its send limit.
 */
public final class GossipQueue {
    public static final int MAX_ENTRIES = 256;

    /** Overhead per entry in a packet. */
    private static final int FRAME_BYTES = 3;

    /** Added to each entry's send count when a peer already holds everything. */
    private static final int IN_SYNC_CREDIT = 2;

    /** With more entries than this waiting, all are routine. */
    private static final int CROWD = 8;

    private final Map<EntryRef, Item> items = new LinkedHashMap<>();

    private static final Comparator<Item> ORDER =
            Comparator.<Item>comparingInt(item -> item.sent).thenComparingLong(item -> -item.entry.time());

    private static final class Item {
        final Entry entry;
        final boolean isRoutine;
        int sent;

        Item(Entry entry, boolean isRoutine) {
            this.entry = entry;
            this.isRoutine = isRoutine;
        }
    }

    private List<Entry> own = new ArrayList<>();
    private boolean urgent;
    private boolean broadcastReachesAll = true;
    private double thrift = 1;

    /**
     * Sets whether every author tells all members. Then announcements, which are most entries, are routine: they get no
     * rounds of their own, and those who missed one fetch it by sync.
     */
    public void setMesh(boolean reachesAll, int members) {
        broadcastReachesAll = reachesAll;
        thrift = reachesAll ? MeshSize.thrift(members) : 1;
    }

    /** See {@link MeshSize#thrift}; 1 where gossip and sync have to spread entries, and not only repair losses. */
    public double thrift() {
        return thrift;
    }

    public boolean broadcastReachesAll() {
        return broadcastReachesAll;
    }

    /** Queues a newcomer's first announcement, which its author has sent to this node and cannot send to all. */
    public void addForNewcomer(Entry entry) {
        if (broadcastReachesAll) {
            put(entry, true);
            own.add(entry);
        } else {
            add(entry, false);
        }
    }

    /** Queues one of this node's entries, which it sends to all members. */
    public void addOwn(Entry entry) {
        // Never routine: a refutation must ride on the answers to probes, which can overtake its broadcast.
        put(entry, false);
        own.add(entry);
    }

    /** This node's entries added since the last call. */
    public List<Entry> takeOwn() {
        List<Entry> taken = own;
        own = new ArrayList<>();
        return taken;
    }

    /**
     * Queues another node's entry.
     *
     * @param wasBroadcast whether its author has sent it to all members, so that only those that missed it need it
     */
    public void add(Entry entry, boolean wasBroadcast) {
        boolean isRoutine = isRoutine(entry);
        urgent |= !wasBroadcast && !isRoutine;
        put(entry, isRoutine);
    }

    private boolean isRoutine(Entry entry) {
        return broadcastReachesAll && (entry.kind() == EventCodec.ANNOUNCED || entry.kind() == EventCodec.ADMISSION);
    }

    private void put(Entry entry, boolean isRoutine) {
        if (items.size() >= MAX_ENTRIES) {
            items.values().stream().max(ORDER).ifPresent(item -> items.remove(item.entry.ref()));
        }
        items.put(entry.ref(), new Item(entry, isRoutine));
    }

    /** Takes entries out that must not be sent any more. */
    public void remove(List<Entry> entries) {
        entries.forEach(entry -> items.remove(entry.ref()));
        own.removeAll(entries);
    }

    public boolean isEmpty() {
        return items.isEmpty();
    }

    /** Whether an entry is waiting that is worth a round. */
    public boolean needsRound() {
        return items.values().stream().anyMatch(item -> !item.isRoutine);
    }

    /** Whether any entry that peers may be waiting for was added since the last call. */
    public boolean takeUrgency() {
        boolean was = urgent;
        urgent = false;
        return was;
    }

    /** Records that another peer is spreading the entry too. */
    public void heardAgain(EntryRef ref) {
        Item item = items.get(ref);
        if (item != null) {
            item.sent++;
        }
    }

    /** A peer holds everything that is held here. */
    void peerIsInSync() {
        items.values().forEach(item -> item.sent += IN_SYNC_CREDIT);
    }

    /** Drops the entries whose count has reached the limit, through sends or feedback. */
    public void forget(int sendLimit) {
        items.values().stream()
                .filter(item -> item.sent >= limit(item, sendLimit))
                .toList()
                .forEach(item -> items.remove(item.entry.ref()));
    }

    private int limit(Item item, int sendLimit) {
        return item.isRoutine || items.size() > CROWD ? (int) Math.ceil(sendLimit / thrift) : sendLimit;
    }

    /**
     * Takes what fits into {@code budgetBytes}, and counts it as sent once.
     *
     * @param sendLimit an entry is dropped after this many sends
     */
    List<Entry> take(int budgetBytes, int sendLimit) {
        forget(sendLimit);
        List<Item> order = new ArrayList<>(items.values());
        order.sort(ORDER);
        List<Entry> taken = new ArrayList<>();
        int left = budgetBytes;
        for (Item item : order) {
            int needed = item.entry.wireLength() + FRAME_BYTES;
            if (needed > left || taken.size() >= PacketCodec.MAX_ENTRIES) {
                continue;
            }
            left -= needed;
            taken.add(item.entry);
            if (++item.sent >= limit(item, sendLimit)) {
                items.remove(item.entry.ref());
            }
        }
        // An author's entries go in order, so that the receiver can take them one after the other.
        taken.sort(Comparator.comparingLong(Entry::time).thenComparing(Entry::ref));
        return taken;
    }

    /** Splits entries into lists that fit into a packet each, in the given order. */
    public static List<List<Entry>> pack(List<Entry> entries, int budgetBytes) {
        List<List<Entry>> packets = new ArrayList<>();
        List<Entry> current = new ArrayList<>();
        int left = budgetBytes;
        for (Entry entry : entries) {
            int needed = entry.wireLength() + FRAME_BYTES;
            if (!current.isEmpty() && (needed > left || current.size() >= PacketCodec.MAX_ENTRIES)) {
                packets.add(current);
                current = new ArrayList<>();
                left = budgetBytes;
            }
            current.add(entry);
            left -= needed;
        }
        if (!current.isEmpty()) {
            packets.add(current);
        }
        return packets;
    }
}
