package dev.weft.controlplane.ledger.plan;

import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.Governance.Loss;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.feed.Cut;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.HybridTime;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.identity.RecoveryPhrase;
import dev.weft.controlplane.ledger.Closing;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.NodeRecord;
import dev.weft.controlplane.ledger.Revocation;
import dev.weft.controlplane.ledger.Verdict;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.trust.Act;
import dev.weft.controlplane.ledger.trust.RecoveryKeys;
import dev.weft.controlplane.ledger.trust.RoleChange;
import dev.weft.controlplane.ledger.trust.RoleHistory;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Writes the entries with which the recovery key revokes machines and makes a new owner. Changes no ledger. */
public final class RecoveryPlan {
    private Ledger trial;
    private final Crypto crypto;
    private final PrivateKey32 key;
    private final PublicKey32 publicKey;
    private final long wallMillis;
    private final List<Entry> entries = new ArrayList<>();
    private final List<Event> byHeir = new ArrayList<>();

    /**
     * Signs the entries, and tries them on a copy of the ledger.
     *
     * @throws ControlPlaneException if the phrase is not this network's, or the heir would not be an owner afterwards
     */
    public RecoveryPlan(
            Ledger ledger, Crypto crypto, RecoveryPhrase phrase, NodeId heir, List<Loss> losses, long wallMillis) {
        this.crypto = crypto;
        this.key = phrase.key();
        this.publicKey = crypto.signingPublicKey(key);
        this.wallMillis = wallMillis;
        this.trial = ledger;
        RecoveryKeys known = ledger.recoveryKeys();
        if (!known.matches(publicKey)) {
            throw new ControlPlaneException(
                    known.exists()
                            ? "this is the recovery phrase of another network"
                            : "this machine knows no recovery key for its network; the founder can create one:"
                                    + " weft recover --new-phrase");
        }
        List<Event> revocations = new ArrayList<>();
        List<RoleChange> withinCuts = new ArrayList<>();
        for (Loss loss : losses) {
            if (loss.machine().equals(heir)) {
                throw new ControlPlaneException("this machine cannot be both lost and the new owner");
            }
            Cut cut = cut(ledger, loss);
            revocations.addAll(Revocation.parts(loss.machine(), cut));
            for (Entry entry : ledger.feeds().counting(loss.machine(), cut)) {
                if (entry.kind() == EventCodec.ROLE_SET
                        && EventCodec.decode(entry) instanceof Event.RoleSet set
                        // A thief's hidden change must not use up the versions of the heir's role.
                        && set.version() < Event.RoleSet.MAX_VERSION / 2) {
                    withinCuts.add(new RoleChange(entry, set));
                }
            }
        }
        signAll(ledger, revocations);
        // Another's earlier cut may hide a demotion of the heir, which would count once that cut turned out void.
        RoleHistory history = trial.rights().history(heir, withinCuts);
        List<Long> named = new ArrayList<>(history.toName(Role.OWNER));
        // What an heir has signed between two roles stays void. One whose role a cut voids keeps its decisions.
        boolean isToBeTaken = (!named.isEmpty() || history.hasAny(Event.RoleSet::isToBeTaken))
                && (!ledger.rights().may(heir, Act.GOVERN) || trial.rights().may(heir, Act.GOVERN))
                && ledger.record(heir).filter(NodeRecord::takesUpRoles).isPresent()
                && ledger.records().stream().noneMatch(NodeRecord::needsWholeFeeds);
        named.addFirst(isToBeTaken ? Event.RoleSet.TO_BE_TAKEN : Event.RoleSet.AT_ONCE);
        // It comes first, so that what the heir has closed is in force before a cut opens anything.
        List<Event> events =
                new ArrayList<>(List.of(new Event.RoleSet(heir, Role.OWNER, history.nextVersion(), named)));
        for (Loss loss : losses) {
            boolean isTheft = loss.cut() != null || loss.since() != null;
            // Even without a chosen cut, one branch of a fork becomes void. The heir signs its closings again
            // afterwards.
            List<Closing> undone = new ArrayList<>(trial.reviews().voidOf(loss.machine()));
            undone.removeIf(closing -> !isTheft || Closing.isWithinCut(closing.last(), trial));
            // What a restored machine has closed on the other branch, before it was stolen, is not the thief's.
            Instant since = loss.since();
            List<Closing> honest = undone.stream()
                    .filter(closing -> since != null && ledger.times().isUntil(closing.last(), since))
                    .toList();
            undone.removeAll(honest);
            events.addAll(ReviewPlan.keeping(loss.machine(), honest.stream()));
            events.addAll(ReviewPlan.opening(ledger, undone, loss.machine(), isTheft));
        }
        events.addAll(revocations);

        signAll(ledger, events.subList(0, 1));
        Set<NodeId> letIn = new HashSet<>(ledger.trust().overruled());
        letIn.removeIf(node -> !trial.trust().isMember(node));
        signAll(ledger, events);
        // Until the cut, a lost owner's demotion could take the place of the one that upholds the heir's revocations.
        if (!letIn.stream().allMatch(trial.trust()::isMember)) {
            Collections.rotate(events, -1);
            signAll(ledger, events);
        }

        if (!trial.view().owners().contains(heir)) {
            throw new ControlPlaneException("this machine would still be out"
                    + trial.overruledBy(heir)
                            .map(cause -> ", by entry " + cause.sequence() + " of "
                                    + cause.author().shortText()
                                    + ". If a thief signed that, revoke that machine with an earlier --since or --cut")
                            .orElse("")
                    + ": nothing was signed");
        }
        // A machine that a thief has put out can sign nothing yet; the signers of such rules then see to them.
        if (heir.equals(ledger.self()) && ledger.trust().isMember(heir)) {
            RolePlan.taking(trial, Long.MAX_VALUE).ifPresent(byHeir::add);
            ReversalPlan reversal = new ReversalPlan(trial, wallMillis);
            byHeir.addAll(reversal.replacing());
            byHeir.addAll(reversal.lapsing(ledger));
            reversal.guests(ledger).values().forEach(byHeir::addAll);
            losses.stream()
                    .flatMap(loss -> trial.record(loss.machine()).stream())
                    .forEach(lost -> byHeir.addAll(BanPlan.onPlace(trial, lost, wallMillis)));
        }
    }

    /** The recovery, and what its heir signs with it. */
    public Plan plan() {
        return new Plan(byHeir, entries);
    }

    /** Begins a new trial. */
    private void signAll(Ledger ledger, List<Event> events) {
        trial = ledger.twins().get();
        entries.clear();
        if (ledger.recoveryKeys().signer() == null) {
            sign(ledger.recoveryKeys().beginning());
        }
        events.forEach(this::sign);
    }

    /** Chooses among all held entries, since a thief may have hidden them by a revocation or by forks. */
    private static Cut cut(Ledger ledger, Loss loss) {
        Long cut = loss.cut();
        Instant since = loss.since();
        if (cut != null && cut < 1) {
            throw new ControlPlaneException("the number of the last entry that counts must be at least 1, not " + cut);
        }
        return ledger.feeds()
                .exactCutOfHeld(
                        loss.machine(),
                        entry -> (cut == null || entry.sequence() <= cut)
                                && (since == null || ledger.times().isUntil(entry, since)),
                        Revocation::toName)
                .orElseThrow(() -> new ControlPlaneException(
                        loss.machine().shortText() + " had not joined by then; --cut 1 cancels all that it signed"));
    }

    private void sign(Event event) {
        Entry head = trial.feeds().head(NodeId.of(publicKey)).orElse(null);
        // The first entry has no time, so that it is the same on whichever machine it is written.
        Entry entry = Entry.sign(
                crypto,
                key,
                publicKey,
                head == null ? 1 : head.sequence() + 1,
                head == null ? Entry.noPrevious() : head.hash(),
                head == null ? 0 : HybridTime.next(head.time(), wallMillis),
                EventCodec.kind(event),
                EventCodec.encode(event));
        Verdict verdict = trial.offer(entry);
        if (!verdict.isTaken()) {
            throw new ControlPlaneException("the ledger refuses the recovery (" + verdict.word() + ")");
        }
        entries.add(entry);
    }
}
