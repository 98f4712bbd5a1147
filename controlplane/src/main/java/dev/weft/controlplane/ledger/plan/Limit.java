package dev.weft.controlplane.ledger.plan;

import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.feed.FeedSet;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Checkpoints;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.trust.Act;
import dev.weft.controlplane.ledger.trust.Limits;
import dev.weft.controlplane.ledger.trust.Rights;
import dev.weft.controlplane.routing.Guest;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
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
            "invites and other decisions that it keeps in force",
            "An unused invite frees its place "
                    + Duration.ofMillis(Checkpoints.LATE_INVITEE_GRACE_MILLIS).toDays()
                    + " days after it expires; until then, use another owner or admin. One invite with --uses can admit"
                    + " many machines"),
    FORKS(
            "forks in its feed, each from a start without a link after its state was restored",
            "Members refuse a further one, so after a restore start the agent only once its link is up."
                    + " 'weft replace' on another owner gives the machine a new feed"),
    GUESTS("guests", "Remove one that is no longer needed"),
    ENTRIES(
            "entries that it cannot release, such as revocations and withdrawals",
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
            case DECISIONS -> limits.keptDecisions();
            case FORKS -> FeedSet.MAX_BRANCHES - 1;
            case GUESTS -> Guest.MAX_GUESTS;
            case ENTRIES -> withMargin(limits.entriesPerAuthor());
        };
    }

    private static int withMargin(int limit) {
        return limit * 7 / 8;
    }

    public int used(Ledger ledger, long wallMillis) {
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
            case DECISIONS -> Checkpoints.essential(ledger, ledger.self(), wallMillis);
            case FORKS -> ledger.feeds().forks(ledger.self());
            case GUESTS -> ledger.facts().all().of(Guest.TOPIC).size();
            case ENTRIES -> (int) ledger.feeds().heldCount(ledger.self());
        };
    }

    private static int facts(Ledger ledger, @Nullable NodeId member) {
        return (int) ledger.facts().histories().entrySet().stream()
                .filter(each -> Objects.equals(each.getKey().member(), member)
                        && !each.getValue().fields().isEmpty())
                .count();
    }

    /**
     * Whether the use has reached this number. Counting decisions reads the whole feed, which a short one can spare.
     */
    private boolean reaches(int number, Ledger ledger, long wallMillis) {
        return (this != DECISIONS || ledger.feeds().size(ledger.self()) >= number)
                && used(ledger, wallMillis) >= number;
    }

    public boolean hasRoom(Ledger ledger, long wallMillis) {
        return !reaches(most(ledger.limits()), ledger, wallMillis);
    }

    public void requireRoom(Ledger ledger, long wallMillis) {
        if (!hasRoom(ledger, wallMillis)) {
            throw refusal(ledger);
        }
    }

    /** Refuses a change that takes the use beyond the limit. */
    void requireRoom(Ledger before, Ledger after, long wallMillis) {
        if (used(after, wallMillis) > Math.max(most(before.limits()), used(before, wallMillis))) {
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

    /** A recovery may use all of the margin, but must not end halfway. A chain of checkpoints may fall into it. */
    static void requireEntriesOfHeir(Ledger ledger, int entries) {
        if (entries > 0
                && ledger.feeds().heldCount(ledger.self()) + entries + FeedSet.MAX_LINKS
                        > ledger.limits().entriesPerAuthor()) {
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
    public static List<String> warnings(Ledger ledger, long wallMillis) {
        boolean isOwner = ledger.rights().may(ledger.self(), Act.GOVERN);
        return Stream.of(values())
                .filter(limit -> (isOwner || limit.isThisMachines())
                        && limit.reaches(limit.most(ledger.limits()) * 4 / 5, ledger, wallMillis))
                .map(limit -> limit.subject() + " has " + limit.used(ledger, wallMillis) + " of at most "
                        + limit.most(ledger.limits()) + " " + limit.what + ". " + limit.wayOut)
                .toList();
    }
}
