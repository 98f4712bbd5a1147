package dev.weft.controlplane.nodeplane.replication;

import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.FeedSet;
import dev.weft.controlplane.feed.Pruning;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Checkpoints;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.NodeRecord;
import dev.weft.controlplane.ledger.Verdict;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.event.LedgerLimits;
import dev.weft.controlplane.ledger.plan.Plan;
import dev.weft.controlplane.ledger.plan.RolePlan;
import dev.weft.controlplane.nodeplane.delivery.GossipQueue;
import dev.weft.controlplane.nodeplane.step.CoreClock;
import dev.weft.controlplane.nodeplane.step.DropReason;
import dev.weft.controlplane.nodeplane.step.Outbox;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Adds local and remote entries to the ledger, and reports which nodes they affect. */
public final class EntryIntake {
    /** The kinds of entries that may forbid traffic, or that a later revocation needs. */
    private static final Set<Integer> CLOSING_KINDS = Set.of(
            EventCodec.REVOKED,
            EventCodec.INVITE_WITHDRAWN,
            EventCodec.ACCESS_RULES,
            EventCodec.ROLE_SET,
            EventCodec.RECOVERY_KEY,
            EventCodec.RECOVERY_BEGUN,
            EventCodec.FORGOTTEN,
            EventCodec.TERMS_MET,
            EventCodec.STATED,
            EventCodec.SUPERSEDING,
            EventCodec.ORIGIN,
            EventCodec.ROLE_TAKEN,
            EventCodec.REVIEW,
            EventCodec.COPY);

    /** How long the listener hears nothing of other members' entries while it is catching up. */
    static final long MAX_UNREPORTED_MILLIS = 1_000;

    private final CoreClock clock;
    private final Ledger ledger;
    private final OwnFeed ownFeed;
    private final GossipQueue news;
    private final Needs needs;
    private final Outbox outbox;
    private final Listener listener;
    private final Set<NodeId> touched = new LinkedHashSet<>();
    private long rebuilds;
    private long reportedAt = Long.MIN_VALUE / 2;
    private long accepted;

    private String storeFailure = "";

    /** Tracks missing entries that other entries build on. */
    interface Needs {
        /** The sender's entry builds on entries of {@code author}, up to that number, which the sender holds. */
        void missing(NodeId author, long sequence, NodeId sender, InetSocketAddress from);

        /** The sender has sent an entry. */
        void arrived(NodeId author, long sequence, NodeId sender);
    }

    /** Is notified of the effects of entries. */
    public interface Listener {
        /** Called once after every call that changed the ledger, with the affected nodes. */
        void changed(List<NodeId> about);

        /** Whether this node is a newcomer that knows of entries that it lacks, and so acts on none of them yet. */
        boolean isCatchingUp();

        /** This node has signed the entry. */
        default void signed(Entry entry) {}

        /** An entry in this node's name has arrived, and is about to be offered to the ledger. */
        default void ownEntryArrives(Entry entry) {}

        /** One of this node's entries arrived that it did not write in this run, or whose predecessors it lacks. */
        void ownEntryFromOutside(Entry entry, Verdict verdict);

        /**
         * A revocation of this node that cannot be put into the ledger, as entries before it are missing.
         *
         * @param appointments see {@link Ledger#isRevocationOf}
         */
        void revokedBy(Entry entry, List<Entry> appointments);
    }

    /**
     * Creates an intake.
     *
     * @param listener notified of the effects
     */
    public EntryIntake(
            CoreClock clock,
            Ledger ledger,
            OwnFeed ownFeed,
            GossipQueue news,
            Needs needs,
            Outbox outbox,
            Listener listener) {
        this.clock = clock;
        this.ledger = ledger;
        this.ownFeed = ownFeed;
        this.news = news;
        this.needs = needs;
        this.outbox = outbox;
        this.listener = listener;
        this.rebuilds = ledger.rebuilds();
    }

    /** How many entries of others have been accepted so far. */
    public long accepted() {
        return accepted;
    }

    /** @param failure why nothing can be stored, and so nothing may be signed; empty once that has ended */
    public void setStoreFailure(String failure) {
        storeFailure = failure;
    }

    public boolean canStore() {
        return storeFailure.isEmpty();
    }

    /** @throws ControlPlaneException while nothing can be stored */
    public void requireStore() {
        if (!canStore()) {
            throw new ControlPlaneException("this machine signs nothing until it can store it: " + storeFailure);
        }
    }

    /** See {@link OwnFeed#hasRoom}. */
    public boolean hasRoom() {
        boolean room = canStore() && ownFeed.hasRoom(clock.wallMillis());
        if (!room) {
            outbox.count("entries.postponed");
        }
        return room;
    }

    /** Writes an entry to this node's feed and spreads it. */
    public Entry publish(Event event) {
        Entry entry = append(event);
        finish();
        return entry;
    }

    /** Adds what a change of trust needs. Nothing reads the ledger before all of it is there. */
    public void commit(Plan plan) {
        if (!plan.signed().isEmpty()) {
            requireStore();
            outbox.signed();
        }
        plan.events().forEach(this::append);
        Map<Entry, Verdict> refused = takeFound(plan.signed());
        if (!refused.isEmpty()) {
            throw new IllegalStateException("a recovery that passed its trial run was refused: " + refused);
        }
    }

    private Entry append(Event event) {
        if (ledger.feeds().isTooFar(ownFeed.self(), ownFeed.nextSequence(clock.wallMillis()))) {
            // An earlier version wrote more entries without a checkpoint than are accepted now.
            writeCheckpoint();
        }
        RolePlan.takingBefore(event, ledger, ownFeed.nextSequence(clock.wallMillis()))
                .ifPresent(this::write);
        return write(event);
    }

    private Entry write(Event event) {
        requireStore();
        Entry entry = ownFeed.write(event, clock.wallMillis());
        outbox.signed();
        outbox.store(entry, true);
        listener.signed(entry);

        news.addOwn(entry);
        dropForgotten();
        touch(entry, event);
        return entry;
    }

    /** Publishes which of this node's entries still matter. */
    void publishCheckpoint() {
        writeCheckpoint();
        finish();
    }

    private void writeCheckpoint() {
        // Otherwise it would stand before entries of another run that it has to name.
        if (ownFeed.nextSequence(clock.wallMillis()) > ledger.feeds().headSequence(ownFeed.self())) {
            long wallMillis = clock.age().millis(Checkpoints.LATE_INVITEE_GRACE_MILLIS);
            ledger.pruneCrowded(write(Checkpoints.next(ledger, ownFeed.self(), wallMillis)))
                    .ifPresent(outbox::prune);
        }
    }

    /** The well-formed ones among a datagram's entries. */
    public List<Entry> decode(List<byte[]> wires) {
        List<Entry> entries = new ArrayList<>(wires.size());
        for (byte[] wire : wires) {
            try {
                entries.add(Entry.decode(wire, LedgerLimits.MAX_ENTRY_BYTES));
            } catch (MalformedException | IllegalArgumentException e) {
                outbox.count(DropReason.MALFORMED_ENTRY.counter());
            }
        }
        return entries;
    }

    /** Takes the entries of a datagram. */
    public void take(List<Entry> entries, NodeId sender, InetSocketAddress from) {
        List<Entry> appointments = new ArrayList<>();
        for (Entry entry : entries) {
            try {
                if (takeOne(entry, sender, from, appointments).isEarly() && entry.kind() == EventCodec.ROLE_SET) {
                    appointments.add(entry);
                }
            } catch (IllegalArgumentException e) {
                outbox.count(DropReason.MALFORMED_ENTRY.counter());
            }
        }
        reportIfDue();
    }

    /** See {@link Listener#isCatchingUp}. */
    public boolean isCatchingUp() {
        return listener.isCatchingUp();
    }

    /** Tells the listener what has changed, unless that can wait for more entries. */
    public void reportIfDue() {
        if (!isCatchingUp()
                || touched.contains(ownFeed.self())
                || !isSelfAlive()
                || clock.millis() >= reportedAt + MAX_UNREPORTED_MILLIS) {
            finish();
        }
    }

    /** Entries that do not name this node may void its admission, or leave an accusation to be refuted. */
    private boolean isSelfAlive() {
        return ledger.record(ownFeed.self())
                .filter(own -> own.status() == MemberStatus.ALIVE)
                .isPresent();
    }

    /** Takes one entry, and returns the ledger's verdict. */
    public Verdict take(Entry entry, NodeId sender, InetSocketAddress from) {
        Verdict verdict = takeOne(entry, sender, from);
        finish();
        return verdict;
    }

    /**
     * Takes entries, in any order, that did not come from a member, so missing predecessors cannot be requested.
     *
     * @return the entries that are not held afterwards, with the reasons
     */
    public Map<Entry, Verdict> takeFound(List<Entry> entries) {
        Map<Entry, Verdict> left = new LinkedHashMap<>();
        entries.forEach(entry -> left.put(entry, Verdict.GAP));
        int before;
        do {
            before = left.size();
            for (Entry entry : List.copyOf(left.keySet())) {
                left.computeIfPresent(entry, (same, last) -> last.isEarly() ? takeOne(same, null, null) : last);
            }
            left.values().removeIf(verdict -> verdict.isHarmless() && !verdict.isEarly());
        } while (left.size() < before);
        finish();
        return left;
    }

    /**
     * Takes, from a packet that is otherwise ignored, the entries that can reverse an expulsion.
     *
     * @param isExpelled whether this node is; a member takes no entries of a revoked key from an expelled sender
     */
    public void takeReversing(List<byte[]> wires, boolean isExpelled) {
        for (Entry entry : decode(wires)) {
            try {
                if (ledger.mayReverseExpulsion(entry) || (isExpelled && ledger.awaitsBranchOf(entry.author()))) {
                    takeOne(entry, null, null);
                }
            } catch (IllegalArgumentException e) {
                outbox.count(DropReason.MALFORMED_ENTRY.counter());
            }
        }
        finish();
    }

    private Verdict takeOne(Entry entry, @Nullable NodeId sender, @Nullable InetSocketAddress from) {
        return takeOne(entry, sender, from, List.of());
    }

    /** @param appointments the changes of roles before it in its datagram that the ledger cannot take yet */
    private Verdict takeOne(
            Entry entry, @Nullable NodeId sender, @Nullable InetSocketAddress from, List<Entry> appointments) {
        if (entry.author().equals(ownFeed.self())) {
            listener.ownEntryArrives(entry);
        }
        boolean knowsAuthor =
                ledger.record(entry.author()).flatMap(NodeRecord::announced).isPresent();
        Verdict verdict = ledger.offer(entry, sender);
        if (sender != null) {
            needs.arrived(entry.author(), entry.sequence(), sender);
        }
        outbox.count("entries." + verdict.word());
        if (verdict == Verdict.DUPLICATE) {
            news.heardAgain(entry.ref());
        }
        if (verdict.isTaken()) {
            accepted++;
            ledger.takeProofs().forEach(this::keep);
            keep(entry);
            dropForgotten();
            // A new author does not know all members yet; an established one does.
            if (!knowsAuthor
                    && entry.kind() == EventCodec.ANNOUNCED
                    && entry.author().equals(sender)) {
                news.addForNewcomer(entry);
            } else if (!isFromAcrossASplit(entry) && !isCatchingUp()) {
                news.add(entry, knowsAuthor);
            }
            if (verdict == Verdict.JUMPED) {
                // Fetch the older entries that it keeps.
                missing(entry.author(), entry.sequence(), sender, from);
            } else if (verdict == Verdict.FORK) {
                outbox.warn(
                        "feed.forked",
                        "member",
                        entry.author().shortText(),
                        "entry",
                        entry.ref().shortText());
            }
        } else if (verdict == Verdict.GAP || verdict == Verdict.DETACHED) {
            if (ledger.record(entry.author()).isPresent()) {
                missing(entry.author(), entry.sequence(), sender, from);
            }
        } else if (verdict == Verdict.UNKNOWN_INVITER && EventCodec.decode(entry) instanceof Event.Admission joining) {
            if (!entry.author().equals(sender)) {
                // An unknown sender cannot be asked; it supplies its inviter's admission itself, see
                // IntroductionHandler.
                missing(joining.invite().inviterId(), 1, sender, from);
            }
        } else if (verdict.isOverruled()) {
            // The sender has not heard of the revocation yet, but will. If the author was an owner, the sender may have
            // the revoker cut instead, and would not fetch the revocation by itself.
            if (ledger.rights().wasOwner(entry.author())) {
                ledger.overruledBy(entry.author()).filter(cause -> cause.kind() == EventCodec.REVOKED).stream()
                        .flatMap(cause -> Stream.concat(
                                ledger.rights().takingsBy(cause.author()).stream()
                                        .max(Comparator.comparingLong(Entry::sequence))
                                        .stream(),
                                Stream.of(cause)))
                        .forEach(answer -> news.add(answer, true));
            }
            return verdict;
        } else if (!verdict.isHarmless()) {
            outbox.warn("entry.refused", "entry", entry.ref().shortText(), "reason", verdict.word());
        }
        if (entry.author().equals(ownFeed.self()) && (verdict.isTaken() || verdict.isEarly())) {
            listener.ownEntryFromOutside(entry, verdict);
        } else if (verdict.isEarly() && ledger.isRevocationOf(ownFeed.self(), entry, appointments)) {
            listener.revokedBy(entry, appointments);
        }
        return verdict;
    }

    /** Such an accusation is about to be refuted, and each member fetches it when it meets the other side. */
    private boolean isFromAcrossASplit(Entry entry) {
        return (entry.kind() == EventCodec.SUSPECTED || entry.kind() == EventCodec.DEAD)
                && ledger.record(entry.author())
                        .filter(author -> author.status() == MemberStatus.DEAD)
                        .isPresent();
    }

    private void missing(NodeId author, long sequence, @Nullable NodeId sender, @Nullable InetSocketAddress from) {
        if (sender != null && from != null) {
            needs.missing(author, sequence, sender, from);
        }
    }

    private void dropForgotten() {
        for (Pruning pruning : ledger.takeForgotten()) {
            outbox.prune(pruning);
            touched.add(pruning.author());
        }
    }

    private void keep(Entry entry) {
        ownFeed.witness(entry, clock.wallMillis());
        // After a power cut, the interface is set up from the disk before any member is heard.
        // A newcomer has no peers yet, and waits for the disk once, at the end of its first sync.
        outbox.store(entry, CLOSING_KINDS.contains(entry.kind()) && !isCatchingUp());

        FeedSet feeds = ledger.feeds();
        boolean standsAlone = entry.sequence() > 1 && feeds.before(entry).isEmpty();
        if (standsAlone || outbox.prunes(entry.author())) {
            outbox.prune(entry.author(), () -> feeds.remains(entry.author(), entry.sequence()));
        }
        ledger.pruneCrowded(entry).ifPresent(outbox::prune);
        touch(entry, EventCodec.decode(entry));
    }

    /** Prunes the entries that no longer matter. */
    void prune(long retentionMillis) {
        List<Pruning> dropped = ledger.prune(clock.age().millis(retentionMillis), retentionMillis);
        dropped.forEach(outbox::prune);
        if (!dropped.isEmpty()) {
            outbox.count("feeds.pruned", dropped.size());
            outbox.log(
                    "ledger.pruned",
                    "feeds",
                    dropped.size(),
                    "entries",
                    ledger.feeds().entryCount());
        }
    }

    private void touch(Entry entry, Event event) {
        touched.add(entry.author());
        if (event instanceof Event.Accusation accusation) {
            touched.add(accusation.target().node());
        } else if (event instanceof Event.Revoked revoked) {
            touched.add(revoked.target());
        }
    }

    private void finish() {
        if (ledger.rebuilds() != rebuilds) {
            // An author that was expelled, or has released entries, may have accused any member.
            rebuilds = ledger.rebuilds();
            ledger.records().forEach(record -> touched.add(record.id()));
        }
        if (!touched.isEmpty()) {
            List<NodeId> about = List.copyOf(touched);
            touched.clear();
            reportedAt = clock.millis();
            outbox.viewChanged();
            listener.changed(about);
        }
    }
}
