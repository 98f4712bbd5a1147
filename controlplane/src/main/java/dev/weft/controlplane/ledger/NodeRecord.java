package dev.weft.controlplane.ledger;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.FeatureLevel;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.EntryRef;
import dev.weft.controlplane.feed.HybridTime;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.Ipv6Range;
import dev.weft.controlplane.identity.JoinTerms;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.ledger.Accusations.Charge;
import dev.weft.controlplane.ledger.event.EntryTimes;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.Event.Accusation;
import dev.weft.controlplane.ledger.event.Event.Announced;
import dev.weft.controlplane.ledger.event.Event.Dead;
import dev.weft.controlplane.ledger.event.Event.Evidence;
import dev.weft.controlplane.ledger.event.Event.Incarnation;
import dev.weft.controlplane.ledger.event.Event.Left;
import dev.weft.controlplane.ledger.event.Event.Suspected;
import dev.weft.controlplane.ledger.event.EventCodec;
import java.net.Inet4Address;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The ledger's state for one node. Everything here is a join: the newest entry of the node about itself, and all
 * suspicions and verdicts against it. So the order in which the entries of different authors arrive does not matter.
 *
 * <p>The state follows from the newest self entry S:
 *
 * <pre>
 *   thrown out (see {@code Trust})                             revoked
 *   S is Left (nothing after it counts)                        left
 *   some Dead against S, with a Suspected of its author        dead
 *   an outage lists S (see {@link Outages})                    dead
 *   some Suspected against S                                   suspect
 *   else                                                       alive
 * </pre>
 */
public final class NodeRecord {
    private final NodeId id;
    private final PublicKey32 controlKey;
    private final PublicKey32 admittedWireguardKey;
    private final @Nullable Invite invite;
    private final long admittedAt;
    private final Accusations suspicions = new Accusations();
    private final Accusations verdicts = new Accusations();
    private Entry newestSelf;
    private boolean isAdmin;
    private boolean left;
    private @Nullable Entry revocation;
    private @Nullable Announced announced;
    private int level = FeatureLevel.UNANNOUNCED;
    private @Nullable Entry outage;
    /** The cached result of {@code shown}; null after a change. */
    private @Nullable Member shown;

    NodeRecord(Entry admission, PublicKey32 controlKey, PublicKey32 wireguardKey, @Nullable Invite invite) {
        this.id = admission.author();
        this.controlKey = controlKey;
        this.admittedWireguardKey = wireguardKey;
        this.invite = invite;
        this.admittedAt = admission.time();
        this.newestSelf = admission;
    }

    /** @param role empty if its invite decides */
    void setRole(Optional<Role> role) {
        shown = null;
        isAdmin = role.map(given -> given != Role.MEMBER).orElse(invite == null || invite.admin());
    }

    void applySelf(Entry entry, Event event) {
        if (left || entry.sequence() < newestSelf.sequence()) {
            // The node has left permanently, so nothing its keys sign affects its state. Or a newer entry supersedes
            // this one.
            return;
        }
        shown = null;
        newestSelf = entry;
        left = event instanceof Left;
        if (event instanceof Announced facts) {
            announced = facts;
            level = FeatureLevel.of(facts.services());
        }
        suspicions.settle(entry.sequence());
        verdicts.settle(entry.sequence());
    }

    boolean hasLeft() {
        return left;
    }

    void setRevocation(@Nullable Entry by) {
        shown = null;
        revocation = by;
    }

    /** Whether accusations against the incarnation with this number can still change the node's state. */
    boolean heedsAccusationsOf(long sequence) {
        return revocation == null && sequence >= newestSelf.sequence();
    }

    void applyAccusation(Entry entry, Accusation accusation) {
        if (heedsAccusationsOf(accusation.target().sequence())
                && !entry.author().equals(id)) {
            shown = null;
            Accusations accusations = accusation instanceof Dead ? verdicts : suspicions;
            accusations.add(new Charge(entry, accusation), newestSelf.sequence());
        }
    }

    void setOutage(@Nullable Entry listing) {
        if (!Objects.equals(outage, listing)) {
            shown = null;
            outage = listing;
        }
    }

    /** Whether the node knows outages. One that does not would never refute them, so none counts against it. */
    public boolean followsOutages() {
        return level >= FeatureLevel.OUTAGES;
    }

    /** See {@link FeatureLevel#MASKS_AND_TIMES}. */
    public boolean readsMasksAndTimes() {
        return level >= FeatureLevel.MASKS_AND_TIMES;
    }

    /** Whether it is an agent that is still a member, and lacks {@link FeatureLevel#WHOLE_HISTORY}. */
    public boolean needsWholeFeeds() {
        return level > FeatureLevel.UNANNOUNCED && !takesUpRoles() && !left && revocation == null;
    }

    /** See {@link FeatureLevel#WHOLE_HISTORY}. */
    public boolean takesUpRoles() {
        return level >= FeatureLevel.WHOLE_HISTORY;
    }

    /** Whether an outage counts against the node. */
    boolean isListed() {
        return outage != null;
    }

    /** Whether an outage makes the node dead, and no verdict does. */
    public boolean isDeadByOutage() {
        return outage != null && cause().equals(outage);
    }

    void forgetAccusationsBy(Set<NodeId> accusers) {
        if (!suspicions.isEmpty() || !verdicts.isEmpty()) {
            shown = null;
            suspicions.forget(accusers);
            verdicts.forget(accusers);
        }
    }

    /** Called when any author has corrected the times of its entries. */
    void redated() {
        shown = null;
    }

    /** The member as it appears in a view. Cached, because views are requested far more often than a member changes. */
    Member shown(@Nullable Inet4Address meshIp4, Ipv6Range ipv6Range, boolean forked, EntryTimes times) {
        if (shown == null || shown.forked() != forked || !Objects.equals(shown.meshIp4(), meshIp4)) {
            Entry cause = cause();
            shown = new Member(
                    id,
                    name(),
                    status(),
                    newestSelf.sequence(),
                    since(cause, times),
                    cause.ref(),
                    isAdmin,
                    meshIp4,
                    ipv6Range.addressOf(id),
                    wireguardKey(),
                    announced == null ? List.of() : announced.endpoints(),
                    controlEndpoints(),
                    announced == null ? List.of() : announced.services(),
                    forked,
                    invite == null ? null : invite.inviterId(),
                    terms().withoutPredecessor());
        }
        return shown;
    }

    /** An entry that takes others off an outage's list does not make the outage younger. */
    private static Instant since(Entry cause, EntryTimes times) {
        return cause.kind() == EventCodec.OUTAGE && EventCodec.decode(cause) instanceof Event.Outage listing
                ? times.at(cause).minusMillis(listing.lastedMillis())
                : times.at(cause);
    }

    public NodeId id() {
        return id;
    }

    public PublicKey32 controlKey() {
        return controlKey;
    }

    public PublicKey32 wireguardKey() {
        return announced == null ? admittedWireguardKey : announced.wireguardKey();
    }

    /** The invite it joined with; null for the founder. */
    public @Nullable Invite invite() {
        return invite;
    }

    public JoinTerms terms() {
        return invite == null ? JoinTerms.NONE : invite.terms();
    }

    /** Whether it may invite, as admins and owners may. */
    public boolean isAdmin() {
        return isAdmin;
    }

    /** Hybrid time of its admission. */
    public long admittedAt() {
        return admittedAt;
    }

    public Optional<Announced> announced() {
        return Optional.ofNullable(announced);
    }

    public String name() {
        return announced == null ? id.shortText() : announced.name();
    }

    public List<Endpoint> controlEndpoints() {
        return announced == null ? List.of() : announced.controlEndpoints();
    }

    /** The entry that began its current incarnation. */
    public Entry newestSelf() {
        return newestSelf;
    }

    /** The current incarnation, defined by its newest entry about itself. */
    public Incarnation incarnation() {
        return Incarnation.of(newestSelf);
    }

    /** See the class comment. */
    public MemberStatus status() {
        if (revocation != null) {
            return MemberStatus.REVOKED;
        }
        if (left) {
            return MemberStatus.LEFT;
        }
        if (outage != null) {
            return MemberStatus.DEAD;
        }
        if (suspicions.isEmpty()) { // The usual case; a verdict counts only with a suspicion.
            return MemberStatus.ALIVE;
        }
        if (countingVerdicts().findAny().isPresent()) {
            return MemberStatus.DEAD;
        }
        return countingSuspicions().findAny().isPresent() ? MemberStatus.SUSPECT : MemberStatus.ALIVE;
    }

    /** The entry that caused the current state; the earliest if there are several accusations. */
    public Entry cause() {
        if (revocation != null) {
            return revocation;
        }
        Stream<Charge> charges = switch (status()) {
            case DEAD -> countingVerdicts();
            case SUSPECT -> countingSuspicions();
            case ALIVE, LEFT, REVOKED, UNKNOWN -> Stream.empty();
        };
        return charges.min(Accusations.EARLIEST)
                .map(Charge::entry)
                .orElse(outage == null || left ? newestSelf : outage);
    }

    /** When a dead node was lost, by its accuser's clock. A later list or verdict about the same outage is no news. */
    public long diedAtMillis() {
        long byCause = HybridTime.wallMillis(cause().time());
        return outage != null && EventCodec.decode(outage) instanceof Event.Outage listing
                ? Math.min(byCause, HybridTime.wallMillis(outage.time()) - listing.lastedMillis())
                : byCause;
    }

    /**
     * Whether the node's state depends on the accusation, now or once a later incarnation is known. A dead node needs
     * only one verdict and its supporting suspicion; all nodes pick the same one, the earliest.
     */
    boolean restsOn(Entry entry, Accusation accusation) {
        if (!accusation.target().equals(incarnation())) {
            return accusation.target().sequence() > newestSelf.sequence();
        }
        Entry verdict = cause();
        return status() != MemberStatus.DEAD
                || entry.equals(verdict)
                || (entry.author().equals(verdict.author())
                        && EventCodec.decode(verdict) instanceof Dead dead
                        && dead.suspicions().contains(entry.ref()));
    }

    /** Whether any suspicion against the node is held, whether or not it targets the current incarnation. */
    public boolean hasSuspicions() {
        return !suspicions.isEmpty();
    }

    /** The nodes that suspect the current incarnation, ordered by id. */
    public List<NodeId> accusers() {
        return countingSuspicions().map(Charge::accuser).toList();
    }

    /** How many accusers report that the node's host refused. */
    public int refusals() {
        return refused().size();
    }

    /** Those accusers, ordered by id. */
    public List<NodeId> refused() {
        return countingSuspicions()
                .filter(charge ->
                        charge.accusation() instanceof Suspected suspected && suspected.evidence() == Evidence.REFUSED)
                .map(Charge::accuser)
                .toList();
    }

    /** Up to {@code maximum} suspicions against the current incarnation, earliest first. */
    public List<Entry> suspicionEntries(int maximum) {
        return countingSuspicions()
                .sorted(Accusations.EARLIEST)
                .limit(maximum)
                .map(Charge::entry)
                .toList();
    }

    /**
     * The verdict that {@code author} may issue against the current incarnation, citing its own suspicion and those of
     * others. Empty if the author has no suspicion.
     */
    public Optional<Dead> verdictBy(NodeId author) {
        return suspicions.against(incarnation(), author).map(own -> {
            Stream<EntryRef> others = countingSuspicions()
                    .filter(charge -> !charge.accuser().equals(author))
                    .sorted(Accusations.EARLIEST)
                    .limit(Dead.MAX_SUSPICIONS - 1L)
                    .map(Charge::ref);
            return new Dead(
                    incarnation(), Stream.concat(Stream.of(own.ref()), others).toList());
        });
    }

    private Stream<Charge> countingSuspicions() {
        return suspicions.against(incarnation());
    }

    private Stream<Charge> countingVerdicts() {
        return verdicts.allAgainst(incarnation()).filter(suspicions::support);
    }
}
