package dev.weft.controlplane.ledger;

import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.SignedRules;
import dev.weft.controlplane.View;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.FeedRules;
import dev.weft.controlplane.feed.FeedSet;
import dev.weft.controlplane.feed.Pruning;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.MeshAddresses;
import dev.weft.controlplane.identity.MeshAddresses.Claim;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.EntryTimes;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.Event.Admission;
import dev.weft.controlplane.ledger.event.Event.Genesis;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.event.LedgerLimits;
import dev.weft.controlplane.ledger.event.RulesText;
import dev.weft.controlplane.ledger.trust.Limits;
import dev.weft.controlplane.ledger.trust.PublishedFacts;
import dev.weft.controlplane.ledger.trust.PublishedRules;
import dev.weft.controlplane.ledger.trust.RecoveryKeys;
import dev.weft.controlplane.ledger.trust.Retaggings;
import dev.weft.controlplane.ledger.trust.Rights;
import dev.weft.controlplane.ledger.trust.Tombstones;
import dev.weft.controlplane.ledger.trust.Trust;
import dev.weft.controlplane.ledger.trust.UncountedEntries;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The union of all feeds that a node holds, and the state derived from them. A plain object for use by one thread.
 *
 * <p>Entries of different authors arrive in any order; the same set always yields the same state ({@link #view} builds
 * only on joins, see {@link NodeRecord}). A feed is accepted only if its first entry is the genesis, or an admission
 * whose invite leads back to the genesis.
 */
public final class Ledger {
    private static final Set<Integer> ROUTINE_KINDS =
            Set.of(EventCodec.ANNOUNCED, EventCodec.SUSPECTED, EventCodec.DEAD, EventCodec.OUTAGE);

    private final NetworkId network;
    private final NodeId self;
    private final Crypto crypto;
    private final FeedSet feeds;
    private final RebuildPolicy additions;
    private final Trust trust;
    private final Records records;
    private final Inspection inspection;
    private final PublishedRules publishedRules;
    private final PublishedFacts facts;
    private final Retaggings retaggings;
    private final Reviews reviews;
    private final UnplacedEntries unplacedEntries = new UnplacedEntries();
    private List<Entry> proofs = new ArrayList<>();
    private List<Pruning> droppedFeeds = new ArrayList<>();

    /** Authors with entries stored before this run, whether or not they are held here. */
    private Set<NodeId> stored = Set.of();

    private final MeshAddresses meshAddresses = new MeshAddresses();
    private @Nullable View view;
    private long views;
    private long rebuilds;
    private long decisions;

    /**
     * An empty ledger.
     *
     * @param self the node that keeps it; its own feed is accepted before its inviter is known
     */
    public Ledger(NetworkId network, Crypto crypto, NodeId self) {
        this(network, crypto, self, Limits.DEFAULT);
    }

    /** An empty ledger with other limits than the real ones. */
    public Ledger(NetworkId network, Crypto crypto, NodeId self, Limits limits) {
        this(network, crypto, self, limits, LedgerLimits.MAX_ENTRIES_SINCE_CHECKPOINT);
    }

    /** @param reach see {@link FeedRules#reach}; unbounded for entries whose nearby checkpoint may be gone */
    Ledger(NetworkId network, Crypto crypto, NodeId self, Limits limits, long reach) {
        this(network, crypto, self, limits, reach, new FeedSet());
    }

    private Ledger(NetworkId network, Crypto crypto, NodeId self, Limits limits, long reach, FeedSet original) {
        this.network = network;
        this.self = self;
        this.crypto = crypto;
        this.feeds = original.copy(new LastingEntries(reach, limits.decisionsOfMember(), this::wasPromoted));
        this.trust = new Trust(self, feeds, limits, this::hasLeft);
        this.records = new Records(self, feeds, trust);
        this.additions = new RebuildPolicy(feeds, records);
        this.inspection = new Inspection(network, crypto, self, feeds, records, trust);
        this.publishedRules = new PublishedRules(feeds, trust);
        this.facts = new PublishedFacts(feeds, trust);
        this.retaggings = new Retaggings(facts, publishedRules);
        this.reviews = new Reviews(this, crypto);
    }

    private boolean hasLeft(NodeId node) {
        return records.of(node).filter(NodeRecord::hasLeft).isPresent();
    }

    private boolean wasPromoted(NodeId node) {
        return rights().wasPromoted(node);
    }

    /** Accepts the entry if it is valid, and returns the outcome. */
    public Verdict offer(Entry entry) {
        return offer(entry, null);
    }

    /**
     * The same for an entry that has come over the network. A machine that is restored from a backup cannot know how
     * often that has happened before. So the fork that would put it out is refused if it comes from that machine.
     */
    public Verdict offer(Entry entry, @Nullable NodeId sender) {
        Predicate<List<Entry>> isOneForkTooMany = branches -> entry.author().equals(sender)
                && entry.sequence() > 1
                && feeds.wouldFillWithForks(entry.author(), branches);
        Verdict verdict = inspection.of(entry);
        if (verdict == Verdict.FORK && isOneForkTooMany.test(List.of(entry))) {
            return Verdict.TOO_MANY_FORKS;
        }
        if (verdict == Verdict.AUTHOR_REVOKED && rights().isAnswer(entry)) {
            restore(List.of(entry));
            return feeds.holds(entry) ? Verdict.JUMPED : Verdict.BAD_SIGNATURE;
        }
        if (verdict.isWithoutPlace()
                && feeds.first(entry.author()).isPresent()
                && !feeds.isTooFar(entry.author(), entry.sequence())) {
            List<Entry> others = othersBeside(entry);
            if (others.isEmpty()) {
                return verdict;
            } else if (isOneForkTooMany.test(
                    Stream.concat(Stream.of(entry), others.stream()).toList())) {
                return Verdict.TOO_MANY_FORKS;
            }
            restore(others);
            proofs.addAll(others);
            verdict = inspection.of(entry);
        }
        if (verdict.isTaken()) {
            add(entry);
        }
        return verdict;
    }

    /** Other unplaced entries that, together with this one, prove a fork. */
    private List<Entry> othersBeside(Entry entry) {
        List<Entry> held = feeds.range(entry.author(), entry.sequence(), entry.sequence());
        List<Entry> others = unplacedEntries.of(entry, held);
        unplacedEntries.remember(entry);
        Optional<Entry> forged = others.isEmpty()
                ? Optional.empty()
                : Stream.concat(Stream.of(entry), others.stream())
                        .filter(each -> !each.hasValidSignature(crypto))
                        .findFirst();
        forged.ifPresent(unplacedEntries::forget);
        return forged.isPresent() ? List.of() : others;
    }

    /** Takes entries of known authors, whether or not they fit into the feed now. */
    private void restore(Collection<Entry> entries) {
        List<Entry> missing = entries.stream().filter(this::mayRestore).toList();
        if (!missing.isEmpty()) {
            missing.forEach(entry -> hold(entry, EventCodec.decode(entry)));
            settleFeeds();
            rebuild();
            dropForgotten();
        }
    }

    private boolean mayRestore(Entry entry) {
        return feeds.first(entry.author()).isPresent()
                && !feeds.holds(entry)
                && !recoveryKeys().isRival(entry)
                && entry.hasValidSignature(crypto);
    }

    /**
     * Fills this empty ledger with entries that a ledger has held. What counts is settled once they are all here, so a
     * void admission is held too, and is there if a recovery makes it count again.
     *
     * @return the entries that are not taken, each with the reason
     */
    public Map<Entry, Verdict> load(Collection<Entry> entries) {
        stored = entries.stream().map(Entry::author).collect(Collectors.toSet());
        Map<Entry, Verdict> open = new LinkedHashMap<>();
        List<Entry> later = new ArrayList<>(entries);
        later.stream().filter(entry -> entry.sequence() == 1).forEach(entry -> open.put(entry, Verdict.GAP));
        later.removeIf(entry -> entry.sequence() == 1);
        // A further round is needed only for an owner whose inviter is not held.
        while (loadFirsts(open)) {
            later = loadLater(later);
            settleFeeds();
        }
        dropForgotten();
        rebuild();
        later.forEach(entry -> open.put(entry, inspection.of(entry)));
        open.values().removeIf(Verdict.DUPLICATE::equals);
        Set<NodeId> forgotten = droppedFeeds.stream().map(Pruning::author).collect(Collectors.toSet());
        entries.stream()
                .filter(entry -> forgotten.contains(entry.author()))
                .forEach(entry -> open.put(entry, Verdict.INVITE_USED_UP));
        open.keySet().removeIf(feeds::holds);
        return open;
    }

    /** Takes the first entries that lead back to the genesis, and returns whether there were any. */
    private boolean loadFirsts(Map<Entry, Verdict> open) {
        int atStart = open.size();
        do {
            open.replaceAll((first, _) -> {
                Verdict verdict = inspection.ofHeldFirst(first);
                if (verdict.isTaken()) {
                    hold(first, EventCodec.decode(first));
                }
                return verdict;
            });
        } while (open.values().removeIf(Verdict::isTaken));
        return open.size() < atStart;
    }

    /** Returns those that it cannot take. */
    private List<Entry> loadLater(List<Entry> entries) {
        List<Entry> left = new ArrayList<>();
        Map<NodeId, List<Entry>> routine = new HashMap<>();
        for (Entry entry : entries) {
            if (!mayRestore(entry)) {
                left.add(entry);
            } else if (ROUTINE_KINDS.contains(entry.kind())) {
                routine.computeIfAbsent(entry.author(), author -> new ArrayList<>())
                        .add(entry);
            } else {
                hold(entry, EventCodec.decode(entry));
            }
        }
        // Most entries are such, and they bear on trust only if they fork a feed.
        routine.forEach((author, some) -> {
            feeds.restoreAll(author, some);
            if (feeds.forks(author) > 0) {
                some.forEach(entry -> trust.taken(entry, EventCodec.decode(entry)));
            }
        });
        return left;
    }

    /**
     * Puts the entry into its feed, and leaves the fates and the records as they are.
     *
     * @return whether fates may have changed
     */
    private boolean hold(Entry entry, Event event) {
        boolean isLast = entry.sequence() > feeds.heldSequence(entry.author());
        boolean renames = event instanceof Event.Announced announced
                && record(entry.author())
                        .filter(known -> known.name().equals(announced.name()))
                        .isEmpty();
        decisions += ROUTINE_KINDS.contains(entry.kind()) && isLast && !renames ? 0 : 1;
        view = null;
        feeds.restore(entry);
        return note(entry, event);
    }

    private boolean note(Entry entry, Event event) {
        publishedRules.taken(entry);
        facts.taken(entry);
        reviews.taken(entry, event);
        if (entry.sequence() == 1 && !(event instanceof Event.RecoveryBegun)) {
            trust.admitted(entry, event instanceof Admission admission ? admission.invite() : null);
        }
        return trust.taken(entry, event);
    }

    private void add(Entry entry) {
        NodeId author = entry.author();
        boolean isLast = entry.sequence() > feeds.heldSequence(author);
        boolean letsGo = EventCodec.isCheckpoint(entry);
        List<Entry> before = letsGo ? feeds.counting(author) : List.of();
        boolean wasSettled = feeds.isSettled(author);
        Event event = EventCodec.decode(entry);
        boolean isUnsettled = hold(entry, event);
        // Entries that counted only while those named by the cut were missing no longer count.
        boolean takesBack = feeds.isSettled(author) != wasSettled || additions.isTooLate(entry);
        if (takesBack || !(isLast || additions.isJoin(entry, event))) {
            // The entry arrived out of order, or retracts something.
            reconsider(author);
        } else if (letsGo) {
            additions
                    .affectedBy(entry, before)
                    .ifPresentOrElse(accused -> reread(author, accused), () -> reconsider(author));
        } else {
            records.apply(entry, event);
        }
        if (isUnsettled) {
            settle();
        }
    }

    /** Called when anything about the author may have changed, but no fate. */
    private void reconsider(NodeId author) {
        if (records.canRereadAlone(author)) {
            records.rereadAlone(Set.of(author));
            changed(Set.of(author));
        } else {
            rebuild();
        }
    }

    /** Avoids a full rebuild, since a member can write any number of checkpoints. */
    private void reread(NodeId author, Set<NodeId> accused) {
        records.rereadOutages(author);
        if (!accused.isEmpty()) {
            rebuilds++;
            records.reread(author, accused);
        }
    }

    /** A counter that advances whenever the state changes beyond what the newly accepted entries are about. */
    public long rebuilds() {
        return rebuilds + outages().changes();
    }

    /** How many entries the records have read so far: a measure of cost that needs no clock. */
    long reads() {
        return records.reads();
    }

    /** How many views have been derived so far: another such measure. */
    public long views() {
        return views;
    }

    /** Whether the admission, its proof and its invite are well signed, whoever the inviter is. */
    public boolean isProven(Entry entry, Event.Admission admission) {
        return entry.hasValidSignature(crypto) && inspection.inspectProof(entry, admission) == Verdict.ACCEPTED;
    }

    /** A counter that advances whenever an entry may have changed what is in force. */
    public long decisions() {
        return decisions;
    }

    /** The view of somebody who is on no side of any split: see {@link Outages}. This ledger keeps that view. */
    public View viewOfAllSides() {
        outages().believeAll();
        view = null;
        return view();
    }

    public Outages outages() {
        return records.outages();
    }

    /** Entries accepted along with an offered entry: the other sides of forks. */
    public List<Entry> takeProofs() {
        List<Entry> taken = proofs;
        proofs = new ArrayList<>();
        return taken;
    }

    public Rights rights() {
        return trust.rights();
    }

    public Limits limits() {
        return trust.limits();
    }

    public RecoveryKeys recoveryKeys() {
        return trust.recoveryKeys();
    }

    /** Whether the entry can reverse its bearer's expulsion, so that it is taken even from an expelled node. */
    public boolean mayReverseExpulsion(Entry entry) {
        return entry.author().equals(recoveryKeys().signer())
                || (entry.kind() == EventCodec.RECOVERY_BEGUN && entry.sequence() == 1)
                || rights().isAnswer(entry);
    }

    /** Whether entries that the author's cut names are missing, so that those of another branch still count. */
    public boolean awaitsBranchOf(NodeId author) {
        return isCutExactly(author) && !feeds().isSettled(author);
    }

    public PublishedRules publishedRules() {
        return publishedRules;
    }

    public PublishedFacts facts() {
        return facts;
    }

    public Retaggings retaggings() {
        return retaggings;
    }

    public Reviews reviews() {
        return reviews;
    }

    /** For reading; {@link #offer} alone changes it. */
    public Trust trust() {
        return trust;
    }

    /**
     * What a store must keep of the feeds that were dropped since the last call, because their authors were forgotten
     * or too many joined with one invite.
     */
    public List<Pruning> takeForgotten() {
        List<Pruning> taken = droppedFeeds;
        droppedFeeds = new ArrayList<>();
        return taken;
    }

    /** Drops this node's entries after that number. None of them may bear on trust, which is not worked out again. */
    public Pruning dropOwnAfter(long sequence) {
        List<Entry> dropped = feeds.range(self, sequence + 1, Long.MAX_VALUE);
        feeds.dropAfter(self, sequence);
        decisions++;
        rebuild();
        return feeds.remains(self, 1).dropping(dropped);
    }

    /** See {@link Pruner#prune}. */
    public List<Pruning> prune(long wallMillis, long retentionMillis) {
        return new Pruner(feeds, trust, times(), wallMillis).prune(retentionMillis);
    }

    /**
     * Called after an entry is accepted. If it is a checkpoint and too many of its author's entries are held, drops the
     * released ones immediately: a fast writer could fill memory before the next {@link #prune}.
     */
    public Optional<Pruning> pruneCrowded(Entry entry) {
        return EventCodec.isCheckpoint(entry)
                ? new Pruner(feeds, trust, times(), 0).pruneCrowded(entry.author())
                : Optional.empty();
    }

    /**
     * Works out which authors count, and brings the records up to date. Nearly always somebody goes out or gets another
     * role, which needs no rebuild.
     */
    private void settle() {
        Set<NodeId> wereOut = trust.overruled();
        Set<NodeId> changed = settleFeeds();
        Set<NodeId> out = changed.stream().filter(records::canRereadAlone).collect(Collectors.toSet());
        List<NodeId> others =
                changed.stream().filter(node -> !out.contains(node)).toList();
        if (others.stream()
                .anyMatch(node -> wereOut.contains(node) || trust.fate(node).isCut())) {
            rebuild();
        } else if (!changed.isEmpty()) {
            others.forEach(records::rereadRole);
            records.rereadAlone(out);
            changed(changed);
        }
        dropForgotten();
    }

    /**
     * Works out which authors count, and up to which entry.
     *
     * @return the nodes whose fate or role has changed
     */
    private Set<NodeId> settleFeeds() {
        Set<NodeId> changed = trust.settle();
        for (NodeId node : changed) {
            Trust.Fate fate = trust.fate(node);
            feeds.limit(node, fate.visible(), fate.isClosed());
        }
        return changed;
    }

    /** Drops the void feeds that need not be held. */
    private void dropForgotten() {
        for (NodeId node : trust.dropForgotten()) {
            droppedFeeds.add(Pruning.all(node));
            feeds.forget(node);
        }
        for (NodeId node : trust.forgetSurplus()) {
            // Nodes it invited before this run may be stored but not held, and they need its admission.
            boolean isStored = stored.contains(node);
            droppedFeeds.add(isStored ? new Pruning(node, feeds.heldSequence(node) + 1, Set.of()) : Pruning.all(node));
            feeds.forget(node);
            publishedRules.rebuilt();
            facts.rebuilt();
        }
    }

    private void rebuild() {
        records.rebuild();
        publishedRules.rebuilt();
        changed(Set.of());
    }

    private void changed(Set<NodeId> nodes) {
        rebuilds++;
        view = null;
        publishedRules.changed(nodes);
        reviews.changed();
        facts.rebuilt();
    }

    /** The times of the entries that count. */
    public EntryTimes times() {
        return records.times();
    }

    /** Access rules that count, see {@link View#rules}. */
    public List<SignedRules> rules() {
        return publishedRules.all(records.times());
    }

    /**
     * The texts of the network's rules, without the lines that place them. Trials end by themselves, and are left out.
     */
    public List<String> networkRules() {
        return rules().stream()
                .filter(rules -> !rules.isTrial() && founder().equals(Optional.of(rules.author())))
                .map(rules -> RulesText.withoutPlace(rules.text()))
                .filter(text -> !text.isEmpty())
                .distinct()
                .toList();
    }

    /** The node that keeps this ledger. */
    public NodeId self() {
        return self;
    }

    /** A copy for another thread. */
    public LedgerCopy copy() {
        return copy(view());
    }

    /** The same with another view. */
    public LedgerCopy copy(View shown) {
        List<Entry> entries = feeds.entries();
        return new LedgerCopy(
                self,
                shown,
                entries,
                outcasts(),
                UncountedEntries.of(trust, feeds, entries),
                IssuedInvites.of(this, entries));
    }

    /**
     * Supplies ledgers that hold exactly what this one holds now, and check no signatures. Only the feeds are copied
     * here; the rest is worked out by the supplier, which another thread may call.
     */
    public Supplier<Ledger> twins() {
        Set<NodeId> promoted = trust.nodes().stream().filter(this::wasPromoted).collect(Collectors.toSet());
        FeedSet present =
                feeds.copy(new LastingEntries(Long.MAX_VALUE, limits().decisionsOfMember(), promoted::contains));
        Limits limits = limits();
        Consumer<PublishedRules> rules = publishedRules.reading();
        return () -> {
            Ledger twin = new Ledger(network, NonVerifyingCrypto.CRYPTO, self, limits, Long.MAX_VALUE, present);
            twin.readFeeds();
            rules.accept(twin.publishedRules);
            return twin;
        };
    }

    /** Works out everything from feeds that are cut already. */
    private void readFeeds() {
        List<Entry> held = feeds.held();
        // The genesis comes first, since it says who may name the recovery key.
        held.stream()
                .filter(entry -> entry.sequence() == 1)
                .sorted(Comparator.comparingInt(Entry::kind))
                .forEach(entry -> note(entry, EventCodec.decode(entry)));
        Set<NodeId> forked =
                trust.nodes().stream().filter(node -> feeds.forks(node) > 0).collect(Collectors.toSet());
        for (Entry entry : held) {
            if (entry.sequence() > 1 && (!ROUTINE_KINDS.contains(entry.kind()) || forked.contains(entry.author()))) {
                note(entry, EventCodec.decode(entry));
            }
        }
        trust.settle();
        rebuild();
    }

    /** The network this ledger belongs to. */
    public NetworkId network() {
        return network;
    }

    /** Whether the genesis entry has arrived; until then members cannot be distinguished from strangers. */
    public boolean isFounded() {
        return records.genesis().isPresent();
    }

    public Optional<Genesis> genesis() {
        return records.genesis();
    }

    public Optional<NodeId> founder() {
        return Optional.ofNullable(recoveryKeys().founder());
    }

    /** The feeds, for reading; {@link #offer} alone adds to them. */
    public FeedSet feeds() {
        return feeds;
    }

    public Optional<NodeRecord> record(NodeId node) {
        return records.of(node);
    }

    /** The member's name, or the short id of any other node. */
    public String nameOf(NodeId node) {
        return record(node).map(NodeRecord::name).orElse(node.shortText());
    }

    /** Every member, whatever its state, in the order of ids. */
    public Collection<NodeRecord> records() {
        return records.all();
    }

    /** A member's right to an address. */
    public Claim claimOf(NodeRecord member) {
        return records.claimOf(member);
    }

    /** The author's entries that contradict each other; nearly always none. */
    public List<Entry> contradictions(NodeId author) {
        return feeds.contradictions(author);
    }

    /**
     * The entry that expelled a node or voided its admission. Such a node may no longer have a record.
     *
     * @return empty for a member, an unknown node, or a node that merely died or left
     */
    public Optional<Entry> overruledBy(NodeId node) {
        return trust.overruledBy(node);
    }

    /** Whether a revocation identifies exactly which of the node's entries count, rather than only the last number. */
    public boolean isCutExactly(NodeId node) {
        return trust.fate(node).end().isExact();
    }

    /** The admission that used up the newcomer's invite, if the newcomer comes after it. */
    public Optional<Entry> usedUpBefore(Entry admission) {
        return EventCodec.decode(admission) instanceof Admission joining
                ? trust.usedUpBefore(admission, joining.invite())
                : Optional.empty();
    }

    /**
     * If a cause from {@link #overruledBy} is a used-up invite, the valid admissions with that invite; otherwise empty.
     */
    public List<Entry> inviteesUpTo(Entry cause) {
        boolean isForked = overruledBy(cause.author()).filter(cause::equals).isPresent();
        return !isForked && cause.sequence() == 1 && EventCodec.decode(cause) instanceof Admission last
                ? trust.inviteesUpTo(cause, last.invite())
                : List.of();
    }

    /** The nodes whose admission is void, each with the entry that voided it. */
    public Map<NodeId, Entry> outcasts() {
        return trust.voided();
    }

    /**
     * Whether the entry expels the node, according to the local admission tree: it revokes the node or an admin that
     * the node's invite leads back to, or it withdraws that invite.
     *
     * @param appointments entries that are not held here, and may show that its author has become an owner
     */
    public boolean isRevocationOf(NodeId node, Entry entry, List<Entry> appointments) {
        return trust.wouldExpel(node, entry, EventCodec.decode(entry), appointments)
                && entry.hasValidSignature(crypto)
                && appointments.stream().allMatch(appointment -> appointment.hasValidSignature(crypto));
    }

    /** Whether the invite's issuer is an admin, or was one when it issued it. */
    public boolean isIssuedWithRight(Invite invite) {
        return record(invite.inviterId()).isPresent() && rights().permits(invite);
    }

    /** The entry that withdrew an invite. */
    public Optional<Entry> withdrawal(Invite invite) {
        return trust.withdrawal(invite);
    }

    /** How many members joined with the invite, whatever their state. */
    public int usesOf(Invite invite) {
        return inviteeCount(invite) + tombstones().usesOf(invite);
    }

    /** The same without the forgotten ones. */
    public int inviteeCount(Invite invite) {
        return records.usesOf(invite);
    }

    public Tombstones tombstones() {
        return trust.tombstones();
    }

    /** Every member's right to an address. */
    public List<Claim> claims() {
        Map<NodeId, Integer> kept = tombstones().keptAddresses();
        return records.all().stream()
                .map(member -> new Claim(member.id(), claimOf(member).admittedAt(), kept.getOrDefault(member.id(), 0)))
                .toList();
    }

    /** A short digest of all held entries. */
    public long digest() {
        return feeds.digest();
    }

    /** The members and their states. */
    public View view() {
        if (view == null) {
            views++;
            view = Views.of(this, meshAddresses);
        }
        return view;
    }
}
