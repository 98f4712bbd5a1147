package dev.weft.controlplane.ledger.trust;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.Event.AddressesKept;
import dev.weft.controlplane.ledger.event.Event.Forgotten;
import dev.weft.controlplane.ledger.event.Event.Gone;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.event.ForgettingCodec;
import dev.weft.controlplane.ledger.event.LedgerLimits;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The members that owners have forgotten. All that remains of one is its id, so that it can never return, and a mark of
 * its invite, whose use it has spent. They are kept in arrays and searched in full, because their number only grows,
 * and they are needed only when an unknown node turns up.
 */
public final class Tombstones {
    private static final Comparator<Entry> ORDER =
            Comparator.comparingLong(Entry::time).thenComparingLong(Entry::shortHash);

    /** The lists in force. */
    private final NavigableMap<Entry, Batch> batches = new TreeMap<>(ORDER);

    private final Map<Entry, AddressesKept> addresses = new HashMap<>();
    private final Set<Gone> lapsed = new LinkedHashSet<>();

    /** A cache, by the mark of the invite. */
    private final Map<Long, Spent> spent = new HashMap<>();

    /** @param last the latest entry that forgot an invitee of this invite */
    record Spent(int uses, Optional<Entry> last) {}

    /** One list, with three numbers for each member: the halves of its id, and its invite. */
    private static final class Batch {
        static final int WIDTH = 3;

        final Entry entry;
        final boolean isFull;
        final long[] rows;

        Batch(Entry entry, Forgotten list) {
            this.entry = entry;
            this.isFull = ForgettingCodec.isFull(entry);
            this.rows = list.members().stream()
                    .flatMapToLong(gone ->
                            LongStream.of(gone.node().high(), gone.node().low(), gone.invite()))
                    .toArray();
        }

        boolean names(NodeId node) {
            for (int at = 0; at < rows.length; at += WIDTH) {
                if (rows[at] == node.high() && rows[at + 1] == node.low()) {
                    return true;
                }
            }
            return false;
        }

        NodeId nodeAt(int at) {
            return new NodeId(rows[at], rows[at + 1]);
        }

        Stream<Gone> members() {
            return IntStream.range(0, rows.length / WIDTH)
                    .mapToObj(row -> new Gone(nodeAt(row * WIDTH), rows[row * WIDTH + 2]));
        }
    }

    static boolean isAbout(Entry entry) {
        return entry.kind() == EventCodec.FORGOTTEN || entry.kind() == EventCodec.ADDRESSES_KEPT;
    }

    /** Adds an entry that is in force. */
    void add(Entry entry) {
        if (batches.containsKey(entry) || addresses.containsKey(entry)) {
            return;
        }
        Event event = EventCodec.decode(entry);
        if (event instanceof Forgotten list) {
            batches.put(entry, new Batch(entry, list));
            list.members().forEach(gone -> {
                lapsed.remove(gone);
                spent.remove(gone.invite());
            });
        } else if (event instanceof AddressesKept kept) {
            addresses.put(entry, kept);
        }
    }

    /**
     * Sets the entries in force.
     *
     * @param isHeld whether a node's feed is held, so that its fate does not depend on a tombstone alone
     */
    void set(Set<Entry> inForce, Predicate<NodeId> isHeld) {
        inForce.forEach(this::add);
        addresses.keySet().retainAll(inForce);
        List<Batch> ended = batches.values().stream()
                .filter(batch -> !inForce.contains(batch.entry))
                .toList();
        if (!ended.isEmpty()) {
            batches.keySet().retainAll(inForce);
            spent.clear();
            ended.stream()
                    .flatMap(Batch::members)
                    .filter(gone -> !isHeld.test(gone.node()) && of(gone.node()).isEmpty())
                    .forEach(lapsed::add);
        }
    }

    /** The earliest entry that forgot the node. */
    public Optional<Entry> of(NodeId node) {
        return batches.values().stream()
                .filter(batch -> batch.names(node))
                .map(batch -> batch.entry)
                .findFirst();
    }

    /** The same for many nodes at once. */
    Map<NodeId, Entry> among(Set<NodeId> nodes) {
        Map<NodeId, Entry> found = new HashMap<>();
        for (Batch batch : batches.values()) {
            for (int at = 0; at < batch.rows.length; at += Batch.WIDTH) {
                if (nodes.contains(batch.nodeAt(at))) {
                    found.putIfAbsent(batch.nodeAt(at), batch.entry);
                }
            }
        }
        return found;
    }

    /** How many forgotten members had joined with the invite. */
    public int usesOf(Invite invite) {
        return spent(invite).uses();
    }

    Spent spent(Invite invite) {
        if (spent.size() >= LedgerLimits.MAX_MEMBERS) {
            spent.clear();
        }
        return batches.isEmpty()
                ? new Spent(0, Optional.empty())
                : spent.computeIfAbsent(ForgettingCodec.inviteOf(invite.inviteKey()), this::count);
    }

    /** Called when no invitee of the invite is held any more. */
    void closed(Invite invite) {
        spent.remove(ForgettingCodec.inviteOf(invite.inviteKey()));
    }

    private Spent count(long invite) {
        Set<NodeId> invitees = new HashSet<>();
        Entry last = null;
        for (Batch batch : batches.values()) {
            for (int at = 0; at < batch.rows.length; at += Batch.WIDTH) {
                if (batch.rows[at + 2] == invite) {
                    invitees.add(batch.nodeAt(at));
                    last = batch.entry;
                }
            }
        }
        return new Spent(invitees.size(), Optional.ofNullable(last));
    }

    public boolean isEmpty() {
        return batches.isEmpty();
    }

    /** The forgotten members that no full list names yet. */
    public Set<Gone> loose() {
        Set<Gone> loose = members(false).collect(Collectors.toCollection(LinkedHashSet::new));
        if (!loose.isEmpty()) {
            members(true).forEach(loose::remove);
        }
        return loose;
    }

    private Stream<Gone> members(boolean ofFullLists) {
        return batches.values().stream()
                .filter(batch -> batch.isFull == ofFullLists)
                .flatMap(Batch::members);
    }

    /**
     * The members whose feeds are gone and whose lists have lost their force, since the signer was revoked or demoted.
     */
    public Set<Gone> lapsed() {
        return Collections.unmodifiableSet(lapsed);
    }

    /** For each member whose address an owner has kept, the number of that candidate. */
    public Map<NodeId, Integer> keptAddresses() {
        Map<NodeId, Integer> attempts = new HashMap<>();
        addresses
                .values()
                .forEach(kept -> kept.attempts().forEach((node, attempt) -> attempts.merge(node, attempt, Math::max)));
        return attempts;
    }
}
