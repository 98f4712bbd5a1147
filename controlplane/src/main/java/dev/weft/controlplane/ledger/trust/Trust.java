package dev.weft.controlplane.ledger.trust;

import dev.weft.controlplane.feed.Cut;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.FeedSet;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.JoinTerms;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.Event.InviteWithdrawn;
import dev.weft.controlplane.ledger.event.Event.Revoked;
import dev.weft.controlplane.ledger.event.EventCodec;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which nodes count, and up to which entry, by the rules of {@code docs/6-understand/authority.md}. Admissions
 * form a tree with the founder at its root, and authority flows down it. So {@link Ownership} settles the owners first,
 * the other fates are settled from the root downwards, and the order in which entries arrive does not matter. The
 * comments count the lines of rule 12 as its table has them.
 */
public final class Trust {
    /** No node has this id, so it stands for any that a withdrawal omits. */
    private static final NodeId ANY_OTHER = new NodeId(0, 0);

    private final NodeId self;
    private final FeedSet feeds;
    private final Predicate<NodeId> hasLeft;
    private final Tombstones tombstones = new Tombstones();
    private final InviteUses inviteUses = new InviteUses(tombstones);
    private final Map<NodeId, Admitted> tree = new HashMap<>();
    private final Map<NodeId, Set<NodeId>> children = new HashMap<>();
    /** The invites of nodes with several admissions, one of which could put a node below its own invitee. */
    private final Map<NodeId, Set<Invite>> admittedTwice = new HashMap<>();

    private final Revocations revocations = new Revocations();
    private final Withdrawals withdrawals = new Withdrawals();
    private final Ownership ownership;

    /** The entries about replacements, with or without the right. */
    private final List<Entry> termsMet = new ArrayList<>();

    // These only save time.
    private final TombstoneKeeper tombstoneKeeper;
    private final IssuedKeys issued;
    private final SettlementWatch watch;

    private Appointments appointments;

    private Map<NodeId, Fate> fates = new HashMap<>();
    private long judgements;

    /** How a node joined. */
    record Admitted(
            NodeId node,
            long admissionHash,
            long time,
            @Nullable Invite invite) {
        JoinTerms terms() {
            return invite == null ? JoinTerms.NONE : invite.terms();
        }
    }

    /**
     * How much of a node's feed counts.
     *
     * @param cut number of its last entry that counts; 0 when it is void
     * @param visible the end of the shown entries; after too many forks, it includes later ones as proof
     * @param cause the entry that caused this fate
     */
    public record Fate(long cut, Cut visible, @Nullable Entry cause) {
        static final long NO_CUT = Long.MAX_VALUE;
        static final Fate MEMBER = new Fate(NO_CUT, Cut.NONE, null);

        static Fate cutAt(Cut cut, @Nullable Entry cause) {
            return new Fate(cut.last(), cut, cause);
        }

        static Fate voidBy(@Nullable Entry cause) {
            return cutAt(Cut.at(0), cause);
        }

        public boolean isVoid() {
            return cut == 0;
        }

        public boolean isCut() {
            return cut != NO_CUT;
        }

        /** The end of the entries that count. */
        public Cut end() {
            return isClosed() ? Cut.at(cut) : visible;
        }

        public boolean isClosed() {
            return visible.last() > cut;
        }
    }

    /**
     * Creates an empty tree.
     *
     * @param self the ledger's owner; whatever voids this node is never forgotten
     */
    public Trust(NodeId self, FeedSet feeds, Limits limits, Predicate<NodeId> hasLeft) {
        this.hasLeft = hasLeft;
        this.self = self;
        this.feeds = feeds;
        this.ownership = new Ownership(feeds, revocations, admittedTwice::containsKey, limits);
        this.tombstoneKeeper = new TombstoneKeeper(feeds, tombstones, inviteUses, tree.keySet());
        this.issued = new IssuedKeys(feeds);
        this.watch = new SettlementWatch(feeds, revocations, ownership);
        this.appointments = ownership.settle();
    }

    public Rights rights() {
        return new Rights(this, appointments);
    }

    public Limits limits() {
        return ownership.limits();
    }

    /** Rule 12, line 8. Whether the node has joined, and is neither void, revoked nor gone by its own leave. */
    public boolean isMember(NodeId node) {
        return tree.containsKey(node) && !fate(node).isCut() && !hasLeft.test(node);
    }

    /** Whether the node has joined and is not void, so that a view lists it. */
    boolean isListed(NodeId node) {
        return tree.containsKey(node) && !fate(node).isVoid();
    }

    /** The entry that revoked, voided or forgot the node. */
    public Optional<Entry> overruledBy(NodeId node) {
        return Optional.ofNullable(fate(node).cause()).or(() -> tombstoneOfStranger(node));
    }

    /** Whether an owner has revoked the node, whose admission need not be held. */
    boolean isRevokedByOwner(NodeId node) {
        return revocations.against(node, _ -> true, rights()::isByOwner).isCut();
    }

    /** The cut that this author has given the node, whether or not it is the one in force. */
    public Optional<Cut> cutBy(NodeId author, NodeId node) {
        return Optional.of(revocations.against(node, author::equals, _ -> true))
                .filter(Fate::isCut)
                .map(Fate::end);
    }

    /** The revocation or withdrawal among these entries that would put the owner out, if it were none. */
    public Optional<Entry> closingOfOwner(NodeId owner, Predicate<Entry> isWanted) {
        Predicate<Entry> counts = entry -> counts(entry) && isWanted.test(entry);
        Fate revoked = revocations.against(
                owner, ancestors(owner)::contains, counts.and(entry -> rights().permitsAsAdmin(entry, Act.INVITE)));
        return Optional.ofNullable(revoked.cause())
                .or(() -> Optional.ofNullable(tree.get(owner))
                        .map(Admitted::invite)
                        .flatMap(invite -> withdrawals.against(
                                owner,
                                invite,
                                entry -> rights().permits(entry, Act.withdrawInviteOf(invite.inviterId()))
                                        && counts.test(entry))));
    }

    /** Which newcomer has taken the place of which member (rule 13). */
    public Replacements replacements() {
        return new Replacements(
                termsMet.stream().filter(rights()::isByOwner).toList(),
                tree.values().stream()
                        .filter(node -> node.terms().predecessor().isPresent() && isListed(node.node()))
                        .toList(),
                this);
    }

    public Tombstones tombstones() {
        return tombstones;
    }

    /** The entry that forgot a node whose admission is not held. Owners and the recovery key cannot be forgotten. */
    public Optional<Entry> tombstoneOfStranger(NodeId node) {
        return tombstones.isEmpty()
                        || tree.containsKey(node)
                        || appointments.deciders().contains(node)
                ? Optional.empty()
                : tombstones.of(node);
    }

    public RecoveryKeys recoveryKeys() {
        return ownership.recovery();
    }

    /** Whether the node founded the network, or joined with an invite for admins. */
    public boolean joinedAsAdmin(NodeId node) {
        Admitted admitted = tree.get(node);
        return admitted != null
                && (admitted.invite() == null || admitted.invite().admin());
    }

    /** Whether the node is or was an admin or an owner. */
    public boolean wasAdmin(NodeId node) {
        return joinedAsAdmin(node) || rights().wasPromoted(node);
    }

    /** The invite with this key that a member has published with the right to it. */
    public Optional<Invite> published(PublicKey32 inviteKey) {
        return tree.keySet().stream()
                .filter(this::wasAdmin)
                .sorted()
                .flatMap(issuer -> issued.publication(issuer, inviteKey).stream())
                .filter(this::counts)
                .map(entry -> ((Event.InviteIssued) EventCodec.decode(entry)).invite())
                .filter(rights()::permits)
                .findFirst();
    }

    /** The entry in which its issuer has published the invite, if that is held. */
    public Optional<Entry> publication(Invite invite) {
        return issued.publication(invite.inviterId(), invite.inviteKey());
    }

    /** Every node whose admission is held, void or not. */
    public Set<NodeId> nodes() {
        return Collections.unmodifiableSet(tree.keySet());
    }

    /** The revoked and the void nodes, ordered by id. */
    public Set<NodeId> overruled() {
        return new TreeSet<>(fates.keySet());
    }

    /** The nodes that joined with an invite that has this key, void or not, ordered by id. */
    public List<NodeId> invitees(PublicKey32 inviteKey) {
        return tree.values().stream()
                .filter(node ->
                        node.invite() != null && node.invite().inviteKey().equals(inviteKey))
                .map(Admitted::node)
                .sorted()
                .toList();
    }

    /** Records an admission. If a node has two, the one with the lower hash counts. */
    public void admitted(Entry entry, @Nullable Invite shown) {
        NodeId node = entry.author();
        Invite invite = shown == null ? null : inviteUses.add(entry, shown);
        Admitted known = tree.get(node);
        Invite before = known == null ? null : known.invite();
        if (before != null && invite != null) {
            admittedTwice.computeIfAbsent(node, twice -> new HashSet<>()).addAll(Set.copyOf(List.of(before, invite)));
            watch.contested();
        }
        if (known == null || Long.compareUnsigned(known.admissionHash(), entry.shortHash()) > 0) {
            tree.put(node, new Admitted(node, entry.shortHash(), entry.time(), invite));
        }
        if (invite != null) {
            childrenOf(invite.inviterId()).add(node);
            if (inviteUses.isOverfull(invite)) {
                watch.contested();
            }
        }
    }

    private Set<NodeId> childrenOf(NodeId inviter) {
        return children.computeIfAbsent(inviter, node -> new TreeSet<>());
    }

    /**
     * Called when an entry is accepted.
     *
     * @return whether fates may have changed, so that {@link #settle} is due
     */
    public boolean taken(Entry entry, Event event) {
        ownership.taken(entry, event);
        if (event instanceof Event.Genesis && entry.sequence() == 1) {
            appointments = ownership.settle();
        }
        if (event instanceof Event.TermsMet) {
            termsMet.add(entry);
        }
        if (event instanceof Revoked revoked) {
            revocations.add(entry, revoked);
        }
        if (event instanceof InviteWithdrawn withdrawn) {
            withdrawals.add(entry, withdrawn);
        }
        Fate fate = fate(entry.author());
        boolean isInviter = !children.getOrDefault(entry.author(), Set.of()).isEmpty();
        TombstoneKeeper.Effect onTombstones = tombstoneKeeper.taken(entry, event, fate.isCut(), appointments);
        return watch.isDue(entry, event, onTombstones, fate, isInviter, appointments);
    }

    /**
     * Drops the forgotten nodes that are gone by their own word: they joined as ephemeral, or have left. The others are
     * held without counting, because a thief may have forgotten them, and a recovery then needs their feeds.
     *
     * @return the dropped nodes
     */
    public List<NodeId> dropForgotten() {
        List<NodeId> dropped = tombstoneKeeper.forgotten().keySet().stream()
                .filter(node -> !node.equals(self)
                        && fate(node).isVoid()
                        && children.getOrDefault(node, Set.of()).isEmpty())
                .filter(node -> isEphemeral(node)
                        || feeds.counting(node, Cut.NONE).stream().anyMatch(entry -> entry.kind() == EventCodec.LEFT))
                .sorted()
                .toList();
        dropped.forEach(this::forget);
        return dropped;
    }

    private boolean isEphemeral(NodeId node) {
        Admitted admitted = tree.get(node);
        return admitted != null && admitted.terms().isEphemeral();
    }

    /** How many fates have been worked out so far. */
    public long judgements() {
        return judgements;
    }

    public Fate fate(NodeId node) {
        return fates.getOrDefault(node, Fate.MEMBER);
    }

    /** The void nodes, each with the entry that voided it. */
    public Map<NodeId, Entry> voided() {
        Map<NodeId, Entry> voided = new HashMap<>();
        fates.forEach((node, fate) -> {
            Entry cause = fate.cause();
            if (fate.isVoid() && cause != null) {
                voided.put(node, cause);
            }
        });
        return voided;
    }

    /** What a newcomer's fate would be, by rule 12 without its lines 1 and 5. */
    public Fate fateOf(Entry admission, Invite invite) {
        return tombstoneOfStranger(admission.author())
                .map(Fate::voidBy)
                .or(() -> voidBelow(admission.author(), invite))
                .or(() -> usedUpBefore(admission, invite).map(Fate::voidBy))
                .orElseGet(() -> revokedBelow(admission.author()));
    }

    /** Rule 12, line 6. The admission that took the invite's last use, if the newcomer's comes after it. */
    public Optional<Entry> usedUpBefore(Entry admission, Invite invite) {
        return inviteUses.before(admission, invite, takesUse(invite));
    }

    /** If the admission took its invite's last use, all valid admissions with that invite; otherwise empty. */
    public List<Entry> inviteesUpTo(Entry admission, Invite invite) {
        return inviteUses.upTo(admission, invite, takesUse(invite));
    }

    private Predicate<NodeId> takesUse(Invite invite) {
        return invitee -> voidBelow(invitee, invite).isEmpty();
    }

    /**
     * Recomputes all fates.
     *
     * @return the nodes whose fate or role changed
     */
    public Set<NodeId> settle() {
        Appointments before = appointments;
        appointments = ownership.settle();
        tombstoneKeeper.settle(appointments);
        // Each fate rests on those above it, which are in the new map by then.
        Map<NodeId, Fate> former = fates;
        fates = new HashMap<>();
        inviteUses.invalidateLastUses();
        // Rule 12, line 1: void, unless one of its admissions turns out to be valid.
        for (NodeId node : admittedTwice.keySet()) {
            if (!appointments.wasAppointed(node)) {
                fates.put(node, Fate.voidBy(feeds.first(node).orElse(null)));
            }
        }
        Set<NodeId> seen = new HashSet<>();
        // An owner stays even if the admissions above it are gone, and this node may never have got those above it.
        Stream<NodeId> others = Stream.concat(appointments.deciders().stream(), Stream.of(self));
        Stream.concat(Stream.ofNullable(recoveryKeys().founder()), others.filter(tree::containsKey))
                .filter(seen::add)
                .forEach(root -> settleFrom(root, seen));
        Set<NodeId> changed = new HashSet<>(former.keySet());
        changed.addAll(fates.keySet());
        changed.removeIf(node -> former.getOrDefault(node, Fate.MEMBER).equals(fate(node)));
        changed.addAll(appointments.differingFrom(before));

        return changed;
    }

    private void settleFrom(NodeId root, Set<NodeId> seen) {
        Deque<NodeId> open = new ArrayDeque<>(List.of(root));
        while (!open.isEmpty()) {
            NodeId node = open.poll();
            judgements++;
            Admitted admitted = tree.get(node);
            // Rule 12: an owner depends on rules 4 and 11 alone.
            Fate fate = appointments.wasAppointed(node)
                    ? appointments.fate(node)
                    : admitted == null || admittedTwice.containsKey(node)
                            ? Fate.MEMBER
                            : fateBelow(node, admitted.invite());
            if (fate.isCut()) {
                fates.put(node, fate);
            }
            for (NodeId child : children.getOrDefault(node, Set.of())) {
                boolean isShown = admittedTwice.getOrDefault(child, Set.of()).stream()
                        .anyMatch(invite -> invite.inviterId().equals(node)
                                && voidWith(child, invite).isEmpty());
                if (isShown && !appointments.wasAppointed(child)) {
                    // Rule 12, line 1: revoked. Its invitees are void in any case.
                    fates.put(child, new Fate(1, Cut.NONE, feeds.first(child).orElse(null)));
                }
                if (seen.add(child)) {
                    open.add(child);
                }
            }
        }
    }

    /**
     * Forgets the nodes beyond both an invite's uses and the held surplus, along with their invitees.
     *
     * @return the forgotten nodes
     */
    public Set<NodeId> forgetSurplus() {
        List<NodeId> surplus = inviteUses.tooMany(node -> fate(node).isVoid());
        Set<NodeId> kept = surplus.isEmpty() ? Set.of() : new HashSet<>(ancestors(self));
        Deque<NodeId> open = new ArrayDeque<>(surplus);
        Set<NodeId> forgotten = new HashSet<>();
        while (!open.isEmpty()) {
            NodeId node = open.poll();
            // If the node has two admissions, the other one may be valid.
            boolean isKept =
                    node.equals(self) || kept.contains(node) || !fate(node).isVoid();
            if (!isKept && forgotten.add(node)) {
                open.addAll(children.getOrDefault(node, Set.of()));
                forget(node);
            }
        }
        return forgotten;
    }

    private void forget(NodeId node) {
        inviteUses.remove(node).forEach(invite -> childrenOf(invite.inviterId()).remove(node));
        children.remove(node);
        admittedTwice.remove(node);
        tree.remove(node);
        fates.remove(node);
        tombstoneKeeper.forget(node);
        issued.forget(node);
        forgetEntries(node, _ -> true);
    }

    /** Lets go of what was pruned, or a member's void decisions would pile up here until the next start. */
    public void pruned(NodeId author) {
        forgetEntries(author, entry -> !feeds.holds(entry));
    }

    private void forgetEntries(NodeId author, Predicate<Entry> isGone) {
        Predicate<Entry> isItsAndGone = entry -> entry.author().equals(author) && isGone.test(entry);
        termsMet.removeIf(isItsAndGone);
        withdrawals.forget(isItsAndGone);
        ownership.forget(author, isGone);
        revocations.forget(author, isGone);
    }

    /** Rule 12, lines 2 to 7. */
    private Fate fateBelow(NodeId node, @Nullable Invite invite) {
        Optional<Fate> nothing = invite == null ? Optional.empty() : voidWith(node, invite);
        return nothing.orElseGet(() -> revokedBelow(node));
    }

    /** The fate of a node that was never an owner, by its revocations and its forks (rule 12, line 7). */
    private Fate revokedBelow(NodeId node) {
        Fate revoked = revocations.against(
                node, _ -> true, entry -> rights().permits(entry, Act.revoke(node)) && counts(entry));

        // Rule 4. A cut at the first entry leaves no room for forks, except another first entry. Nor does an exact
        // cut; otherwise the revoked node could still retract those entries by forking.
        return revoked.cut() > 1 && !revoked.end().isExact() && feeds.isFullOfForks(node, revoked.cut())
                ? new Fate(1, revoked.visible(), feeds.first(node).orElse(null))
                : revoked;
    }

    /** Rule 12, lines 2 to 6. The void fate of a known node, if its admission with that invite does not count. */
    private Optional<Fate> voidWith(NodeId node, Invite invite) {
        return voidBelow(node, invite)
                .or(() -> voidByRole(node, invite))
                .or(() -> inviteUses.before(node, invite, takesUse(invite)).map(Fate::voidBy));
    }

    /**
     * Rule 12, line 5. A newcomer may have a demotion and not yet the promotion after it. So a node never judges itself
     * by this, or those without whom it would be out: it would fall silent before the rest arrives.
     */
    private Optional<Fate> voidByRole(NodeId node, Invite invite) {
        NodeId inviter = invite.inviterId();
        return node.equals(self)
                        || rights().permits(invite)
                        || (!appointments.wasAppointed(self) && isAncestor(node, self))
                ? Optional.empty()
                : Optional.of(Fate.voidBy(appointments
                        .lesserRole(inviter)
                        .map(RoleChange::entry)
                        .or(() -> feeds.first(inviter))
                        .orElse(null)));
    }

    /** Rule 12, lines 2 to 4: those that ignore the inviter's role, and how many nodes have used the invite. */
    private Optional<Fate> voidBelow(NodeId node, Invite invite) {
        // Rule 12, line 2.
        Entry tombstone = tombstoneKeeper.forgotten().get(node);
        if (tombstone != null) {
            return Optional.of(Fate.voidBy(tombstone));
        }
        // Rule 12, line 3: an invite that its revoked author did not publish before the cut was made with a stolen key.
        Fate inviter = fate(invite.inviterId());
        if (inviter.isVoid() || (inviter.isCut() && !issued.mayBeWithin(invite, inviter.end()))) {
            return Optional.of(Fate.voidBy(inviter.cause()));
        }
        return withdrawalAgainst(node, invite).map(Fate::voidBy);
    }

    static String timeOf(@Nullable Entry entry) {
        return entry == null ? "" : String.format("%016x %s", entry.time(), entry.ref());
    }

    /** The withdrawal of the node's invite that does not list it as staying (rule 12, line 4). */
    private Optional<Entry> withdrawalAgainst(NodeId node, Invite invite) {
        NodeId inviter = invite.inviterId();
        return withdrawals.against(
                node, invite, entry -> rights().permits(entry, Act.withdrawInviteOf(inviter)) && counts(entry));
    }

    /** Whether a cut at a later entry keeps this one, whichever branch of a fork it chooses. */
    boolean isOnEveryBranch(Entry entry) {
        return feeds.range(entry.author(), entry.sequence(), entry.sequence()).size() <= 1;
    }

    /** Whether the entry is not released, and lies within its author's cut (rules 1 and 3). */
    boolean counts(Entry entry) {
        return feeds.mayCount(entry, fate(entry.author()).end());
    }

    /**
     * Whether the entry, which need not be held here, is enough to expel the node.
     *
     * @param appointments see {@link Rights#isAppointedBy}
     */
    public boolean wouldExpel(NodeId node, Entry entry, Event event, List<Entry> appointments) {
        if (!counts(entry)) {
            return false;
        }
        // The entry with which its author took up its role may be missing too.
        boolean isByNewOwner =
                this.appointments.isOwner(entry.author()) || rights().isAppointedBy(appointments, entry.author());
        Predicate<NodeId> mayOverrule = target -> isByNewOwner
                ? !target.equals(entry.author())
                : rights().permits(entry, Act.revoke(target)) || rights().may(entry.author(), Act.revoke(target));
        if (event instanceof Event.Forgotten list) {
            return (isByNewOwner || rights().isByOwner(entry))
                    && !rights().wasOwner(node)
                    && list.members().stream().anyMatch(gone -> gone.node().equals(node));
        }
        boolean revokesIt = event instanceof Revoked revoked && revoked.target().equals(node);
        // An owner outlasts its inviter, but not if the same cut voids its appointment.
        Set<NodeId> owners = event instanceof Revoked revoked && mayOverrule.test(revoked.target())
                ? this.appointments.appointedDespite(revoked.target(), revoked.cut())
                : rights().appointed();
        if (owners.contains(node)) {
            return revokesIt && mayOverrule.test(node);
        }
        Admitted at = tree.get(node);
        Set<NodeId> seen = new HashSet<>();
        while (at != null
                && at.invite() != null
                && seen.add(at.node())
                && !owners.contains(at.node())
                && mayOverrule.test(at.node())) {
            if (revokesIt || makesVoid(at.node(), at.invite(), entry, event, mayOverrule)) {
                return true;
            }
            at = tree.get(at.invite().inviterId());
        }
        return false;
    }

    private boolean makesVoid(NodeId node, Invite invite, Entry entry, Event event, Predicate<NodeId> mayOverrule) {
        if (event instanceof InviteWithdrawn withdrawn) {
            return withdrawn.inviteKey().equals(invite.inviteKey()) && Withdrawals.excludes(List.of(entry), node);
        }
        return event instanceof Revoked revoked
                && revoked.target().equals(invite.inviterId())
                && mayOverrule.test(invite.inviterId())
                && !issued.wouldBeWithin(invite, revoked.alone());
    }

    /** Rule 5: "above". Whether {@code ancestor} invited the node, directly or indirectly. */
    boolean isAncestor(NodeId ancestor, NodeId node) {
        return ancestors(node).contains(ancestor);
    }

    /** The node's inviter, that node's inviter and so on, as far as they are known. */
    public List<NodeId> ancestors(NodeId node) {
        Set<NodeId> found = new LinkedHashSet<>();
        Admitted admitted = tree.get(node);
        while (admitted != null && admitted.invite() != null) {
            NodeId inviter = admitted.invite().inviterId();
            if (!found.add(inviter)) {
                break;
            }
            admitted = tree.get(inviter);
        }
        return List.copyOf(found);
    }

    /** The entry that validly withdrew the invite, regardless of which members stay. */
    public Optional<Entry> withdrawal(Invite invite) {
        return withdrawalAgainst(ANY_OTHER, invite);
    }

    /** Those whom no withdrawal of the invite keeps out. If there is none, that includes {@link #ANY_OTHER}. */
    public Set<NodeId> mayUse(Invite invite) {
        return Stream.concat(Stream.of(ANY_OTHER), withdrawals.listed(invite))
                .filter(node -> withdrawalAgainst(node, invite).isEmpty())
                .collect(Collectors.toSet());
    }
}
