package dev.weft.controlplane.nodeplane.admission;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.invite.Contact;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.Verdict;
import dev.weft.controlplane.nodeplane.delivery.ActiveRole;
import dev.weft.controlplane.nodeplane.delivery.LedgerMembership;
import dev.weft.controlplane.nodeplane.delivery.Transmitter;
import dev.weft.controlplane.nodeplane.step.CoreClock;
import dev.weft.controlplane.nodeplane.step.CoreConfig;
import dev.weft.controlplane.nodeplane.step.Outbox;
import dev.weft.controlplane.nodeplane.step.ThrottledLog;
import dev.weft.controlplane.time.Backoff;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Introduces this node to its contacts until one of them holds everything that is held here; a peer that got only a
 * part, without any other member's address, would wait forever. Afterwards it introduces the node again whenever no
 * member is present, and occasionally to contacts not known here as members: this node's only source may have hidden
 * the others, or changed its address since. Also provides the join status for the user.
 */
public final class Joining {
    /** The counter of the refusals which say that the invite no longer counts. Their proof may never be verified. */
    public static final String TURNED_AWAY = "join.turned-away";

    private static final Set<String> FINAL_REFUSALS =
            Set.of(Verdict.INVITE_USED_UP.word(), Verdict.INVITE_WITHDRAWN.word());

    /** The first retry delay; it then doubles up to the regular introduction interval. */
    private static final long FIRST_MILLIS = 125;

    /** After a long wait, the delay is this fraction of it, up to a maximum. */
    private static final int GAPS_PER_WAIT = 5;

    private static final long MAX_GAP_MILLIS = 5_000;

    /** How often contacts not known here as members are tried while other members are present. */
    static final long STRANGERS_MILLIS = 60_000;

    /** Maximum number of addresses shown to the user. */
    private static final int MAX_NAMED = 4;

    private final CoreClock clock;
    private final CoreConfig config;
    private final ActiveRole activeRole;
    private final Ledger ledger;
    private final LedgerMembership members;
    private final Set<NodeId> contacts;
    private final Transmitter transmitter;
    private final Outbox outbox;
    private final ThrottledLog refusals;
    private long nextAt = Long.MAX_VALUE;
    private long startedAt;
    private Backoff gaps;
    private long strangersAt;
    /** Whether {@link #nextWakeMillis} has skipped checks. */
    private boolean hasSkippedChecks;

    private boolean isNewcomer;
    private boolean hasAsked;
    private String refusal = "";
    /** The member that most recently said this node no longer counts. */
    private @Nullable NodeId refuser;

    private long askAgainAt = Long.MAX_VALUE;

    /**
     * Creates the join procedure for one node.
     *
     * @param contacts from the token it joined with
     */
    public Joining(
            CoreClock clock,
            CoreConfig config,
            ActiveRole activeRole,
            Ledger ledger,
            LedgerMembership members,
            Set<NodeId> contacts,
            Transmitter transmitter,
            Outbox outbox) {
        this.clock = clock;
        this.config = config;
        this.activeRole = activeRole;
        this.ledger = ledger;
        this.members = members;
        this.contacts = contacts;
        this.transmitter = transmitter;
        this.outbox = outbox;
        this.refusals = new ThrottledLog(clock);
        this.gaps = new Backoff(FIRST_MILLIS, config.introductionMillis());
        this.isNewcomer = !ledger.isFounded();
    }

    public void start() {
        if (contacts.isEmpty()) {
            return;
        }
        startedAt = clock.millis();
        boolean founded = ledger.isFounded();
        gaps = new Backoff(founded ? config.introductionMillis() : FIRST_MILLIS, config.introductionMillis());
        // A newcomer that has already received a few entries still lacks nearly everything.
        nextAt = clock.millis() + (founded && !isNewcomer ? gaps.peek() : 0);
    }

    public void stop() {
        nextAt = Long.MAX_VALUE;
        askAgainAt = Long.MAX_VALUE;
    }

    public long nextWakeMillis() {
        skipIdleChecks(clock.millis());
        hasSkippedChecks = isSettled() && strangersAt > nextAt;
        return Math.min(hasSkippedChecks ? firstCheckFrom(strangersAt) : nextAt, askAgainAt);
    }

    /**
     * Whether a member is present, so that checks have nothing to do and need no wake-up until unknown contacts are
     * due.
     */
    private boolean isSettled() {
        return gaps.peek() == config.introductionMillis()
                && activeRole.isTaken()
                && ledger.isFounded()
                && transmitter.isKnown()
                && !members.present().isEmpty();
    }

    /** Skips checks that would have had nothing to do; later checks keep their schedule. */
    private void skipIdleChecks(long now) {
        if (hasSkippedChecks && now > nextAt) {
            nextAt = firstCheckFrom(now);
        }
    }

    /** The time of the first check at or after {@code millis}. */
    private long firstCheckFrom(long millis) {
        return nextAt - Math.floorDiv(nextAt - millis, gaps.peek()) * gaps.peek();
    }

    public void wake(long now) {
        skipIdleChecks(now);
        if (refuser != null && now >= askAgainAt) {
            askAgainAt = Long.MAX_VALUE;
            transmitter.introduceNow(refuser, now);
        }
        if (now < nextAt) {
            return;
        }
        if (!activeRole.isTaken()) {
            nextAt = Long.MAX_VALUE;
            return;
        }
        nextAt = now + gaps.next();
        if (ledger.isFounded() && transmitter.isKnown()) {
            seek(now);
            return;
        }
        // Many newcomers may be waiting for one busy member, and each introduction costs it a key agreement.
        nextAt = Math.max(nextAt, now + Math.min(MAX_GAP_MILLIS, (now - startedAt) / GAPS_PER_WAIT));
        strangersAt = now + STRANGERS_MILLIS;
        hasAsked = true;
        contacts.forEach(contact -> introduce(contact, now));
    }

    private void introduce(NodeId contact, long now) {
        transmitter.introduceNow(contact, now);
        transmitter.seek(contact, now);
    }

    /** After joining, looks for contacts that this node does not see. */
    private void seek(long now) {
        if (members.present().isEmpty()) {
            contacts.forEach(contact -> introduce(contact, now));
        } else if (now >= strangersAt) {
            strangersAt = now + STRANGERS_MILLIS;
            contacts.stream()
                    .filter(contact -> ledger.record(contact).isEmpty())
                    .forEach(contact -> transmitter.introduceNow(contact, now));
        }
    }

    /**
     * Handles a member's refusal. A node that had already joined asks for the rest of the proof, which may come in
     * {@link ExpulsionProof parts}.
     */
    public void refused(NodeId by, String reason) {
        if (members.hasJoined()) {
            refuser = by;
            askAgainAt = clock.millis() + ExpulsionProof.PART_MILLIS;
        } else {
            refusal = "joining was refused by " + by.shortText() + ": " + reason;
            if (FINAL_REFUSALS.contains(reason)) {
                refusal += ", so this machine needs a new token";
                outbox.count(TURNED_AWAY);
            }
            if (refusals.isDue(by + " " + reason)) {
                outbox.warn("join.refused", "by", by.shortText(), "reason", reason);
            }
        }
    }

    /**
     * Whether to ask a member for all its entries immediately: it is the first one, or nothing usable has arrived yet.
     */
    public boolean asksAtOnce() {
        boolean asks = isNewcomer || !ledger.isFounded();
        if (isNewcomer && ledger.isFounded()) {
            nextAt = clock.millis() + gaps.peek();
        }
        isNewcomer = false;
        return asks;
    }

    /** Explains to the user why the join is pending; empty once this node has joined. */
    public String note() {
        if (members.isSynced()) {
            return "";
        }
        if (members.hasJoined()) {
            return "joining: fetching the members, revocations and access rules; there are no tunnels until all have arrived";
        }
        return hasAsked && refusal.isEmpty() ? "joining: no member has answered yet" + tried() : refusal;
    }

    /** Lists the addresses and ports tried, which the user needs to open a firewall. */
    private String tried() {
        List<Endpoint> endpoints = contacts.stream()
                .flatMap(contact -> transmitter.destinationsOf(contact, clock.millis()).stream())
                .map(Endpoint::of)
                .toList();
        String endpointList = endpoints.stream()
                .map(Endpoint::toString)
                .distinct()
                .sorted()
                .limit(MAX_NAMED)
                .collect(Collectors.joining(", "));
        String behindNat = endpoints.stream().allMatch(Contact::isPrivate)
                ? ". These addresses are private: from another network, join again with a token of 'weft invite"
                        + " --endpoint HOST', where HOST is the public address of that machine's NAT"
                : "";
        return endpointList.isEmpty()
                ? ""
                : " (tried UDP " + endpointList + "): that machine may be off, or a firewall may block the port"
                        + behindNat;
    }
}
