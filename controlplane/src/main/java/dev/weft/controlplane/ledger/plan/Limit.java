package dev.weft.controlplane.ledger.plan;

import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.feed.EntryRef;
import dev.weft.controlplane.feed.FeedSet;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.NodeRecord;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.event.LedgerLimits;
import dev.weft.controlplane.ledger.trust.Act;
import dev.weft.controlplane.ledger.trust.Limits;
import dev.weft.controlplane.ledger.trust.Rights;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.rules.MemberNames;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The limits that ordinary use can reach. Each warns as it nears, and then refuses to sign, with the way out.
 *
 * <p>Where members would ignore what exceeds a limit, signers stop at seven eighths of it. The rest is for owners that
 * cannot hear each other, and for the revocations that must always be possible.
 */
public enum Limit {
    MEMBERS(
            "members, including those that have left or were revoked",
            "Invite short-lived machines with --ephemeral, so that they are forgotten, or found a new network"),
    OWNERS(
            "present and former owners",
            "Keep the present owners or promote a former one, and make further machines admins"),
    REMOVALS(
            "demotions and revocations of owners, with one reserved for each that has not been revoked",
            "Owners can still be revoked, and 'weft recover' makes a new one"),
    OWN_FACTS("facts of its own, such as routes", "Remove one that is no longer needed"),
    OWNERS_FACTS("facts of the owners, such as routes, guests and names", "Remove one that is no longer needed"),
    DECISIONS(
            "entries with its own rules and routes, which last",
            "Make it an admin with 'weft role set', or let it join anew with 'weft replace'"),
    FORKS(
            "forks in its history, each from a start without a link after its state was restored",
            "Members refuse a further one, so after a restore start the agent only once its link is up."
                    + " 'weft replace' on another owner lets the machine join anew"),
    GUESTS("guests", "Remove one that is no longer needed"),
    ENTRIES(
            "entries that it cannot release, such as rules, invites and revocations",
            "Waiting does not help: make another machine an owner with 'weft role set', and sign there");

    private final String what;
    private final String wayOut;

    Limit(String what, String wayOut) {
        this.what = what;
        this.wayOut = wayOut;
    }

    /** The number at which this node refuses to add more. */
    public int most(Limits limits) {
        return switch (this) {
            case MEMBERS -> withMargin(limits.members());
            case OWNERS -> withMargin(limits.owners());
            case REMOVALS -> withMargin(limits.removals());
            case OWN_FACTS -> limits.ownFacts();
            case OWNERS_FACTS -> limits.ownersFacts();
            case DECISIONS -> withMargin(limits.decisionsOfMember());
            case FORKS -> FeedSet.MAX_BRANCHES - 1;
            case GUESTS -> Guest.MAX_GUESTS;
            case ENTRIES -> withMargin(limits.entriesPerAuthor());
        };
    }

    private static int withMargin(int limit) {
        return limit * 7 / 8;
    }

    public int used(Ledger ledger) {
        Rights rights = ledger.rights();
        return switch (this) {
            case MEMBERS -> ledger.records().size();
            case OWNERS -> rights.appointed().size();
            case REMOVALS ->
                rights.removals()
                        + (int) rights.appointed().stream()
                                .filter(owner -> !ledger.trust().fate(owner).isCut())
                                .count();
            case OWN_FACTS -> facts(ledger, ledger.self());
            case OWNERS_FACTS -> facts(ledger, null);
            case DECISIONS ->
                ledger.trust().wasAdmin(ledger.self())
                        ? 0
                        : (int) ledger.feeds().lasting(ledger.self());
            case FORKS -> ledger.feeds().forks(ledger.self());
            case GUESTS -> ledger.facts().all().of(Guest.TOPIC).size();
            case ENTRIES -> (int) ledger.feeds().heldCount(ledger.self());
        };
    }

    private static int facts(Ledger ledger, @Nullable NodeId member) {
        return (int) ledger.facts()
                .histories()
                .filter(history -> Objects.equals(history.slot().member(), member)
                        && !history.fields().isEmpty())
                .count();
    }

    /**
     * Whether the use has reached this number. Counting decisions reads the whole feed, which a short one can spare.
     */
    private boolean reaches(int number, Ledger ledger) {
        return (this != DECISIONS || ledger.feeds().size(ledger.self()) >= number) && used(ledger) >= number;
    }

    public boolean hasRoom(Ledger ledger) {
        return !reaches(most(ledger.limits()), ledger);
    }

    public void requireRoom(Ledger ledger) {
        if (!hasRoom(ledger)) {
            throw refusal(ledger);
        }
    }

    /** Refuses a change that takes the use beyond the limit. */
    void requireRoom(Ledger before, Ledger after) {
        if (used(after) > Math.max(most(before.limits()), used(before))) {
            throw refusal(before);
        }
    }

    /** Half of the margin is for changes other than invites and new facts, and the rest for what agents write. */
    static void requireEntries(Ledger ledger, int entries) {

        if (entries > roomForEntries(ledger)) {
            throw new ControlPlaneException("this machine has no room for further " + ENTRIES.what
                    + ", so nothing was signed. Sign on another owner; 'weft recover' makes any member one");
        }
    }

    static long roomForEntries(Ledger ledger) {
        return Math.max(
                0,
                ledger.limits().entriesPerAuthor() * 15L / 16 - ledger.feeds().heldCount(ledger.self()));
    }

    /** A recovery may use all of the margin, and so may a removal that is signed again. Neither may end halfway. */
    static void requireMargin(Ledger ledger, int entries) {
        if (entries > 0
                && ledger.feeds().heldCount(ledger.self()) + entries
                        >= ledger.limits().entriesPerAuthor()) {
            throw new ControlPlaneException("this machine has no room for further " + ENTRIES.what
                    + ", so nothing was signed. Run 'weft recover' on another member");
        }
    }

    public ControlPlaneException refusal(Ledger ledger) {
        return new ControlPlaneException(subject() + " has reached the limit of " + most(ledger.limits()) + " " + what
                + ", so nothing was signed. " + wayOut);
    }

    private String subject() {
        return isThisMachines() ? "this machine" : "the network";
    }

    private boolean isThisMachines() {
        return this == OWN_FACTS || this == DECISIONS || this == FORKS || this == ENTRIES;
    }

    /** A sentence for each limit of which four fifths are used. Only owners hear of the network's. */
    public static List<String> warnings(Ledger ledger) {
        boolean isOwner = ledger.rights().may(ledger.self(), Act.GOVERN);
        Stream<String> near = Stream.of(values())
                .filter(limit -> (isOwner || limit.isThisMachines())
                        && limit.reaches(limit.most(ledger.limits()) * 4 / 5, ledger))
                .map(limit -> limit.subject() + " has " + limit.used(ledger) + " of at most "
                        + limit.most(ledger.limits()) + " " + limit.what + ". " + limit.wayOut);
        return Stream.concat(near, olderMembers(ledger).stream()).toList();
    }

    /** Version 0.8 takes today's checkpoints for no such thing, and so loses track of a feed that has one. */
    private static Optional<String> olderMembers(Ledger ledger) {
        NodeId self = ledger.self();
        long base = ledger.feeds().base(self);
        boolean isNear = ledger.feeds().headSequence(self) - base >= LedgerLimits.MAX_ENTRIES_BESIDE_OLDER * 4 / 5
                || ledger.feeds()
                        .get(new EntryRef(self, base))
                        .filter(entry -> entry.kind() == EventCodec.CHECKPOINT)
                        .isPresent();
        return !isNear
                ? Optional.empty()
                : new MemberNames(ledger.view())
                        .list(member -> ledger.record(member.id())
                                .filter(NodeRecord::needsWholeFeeds)
                                .isPresent())
                        .map(names ->
                                "this machine has signed about as many entries as version 0.8 can follow, so its decisions may no longer reach "
                                        + names + ". Upgrade Weft there");
    }
}
