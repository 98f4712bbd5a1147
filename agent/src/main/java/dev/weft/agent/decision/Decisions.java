package dev.weft.agent.decision;

import dev.weft.agent.http.json.PreviewJson;
import dev.weft.agent.routing.Statements;
import dev.weft.controlplane.ControlPlane;
import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.Governance;
import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.inquiry.ExpectationGuard;
import dev.weft.controlplane.surroundings.Mutex;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Rehearses, checks and signs the decisions of users. Nothing else in the agent signs them. */
public final class Decisions {
    private static final Logger LOG = LoggerFactory.getLogger(Decisions.class);

    private final ControlPlane plane;
    private final LongSupplier epochSeconds;
    private final ConsoleFiles files;
    private final Dependents.Sessions sessions;
    private final Mutex signing = new Mutex();

    /** Who was in the network when the invites were last looked at; null before the first time. */
    private @Nullable Set<NodeId> present;

    /**
     * On what terms a user asks for a signature.
     *
     * @param digest of the preview that the user has seen; null if there was none
     * @param device null for a user of this machine
     */
    public record Terms(@Nullable Digest digest, boolean override, Origins.@Nullable Device device) {}

    /** The decision would now do something else than its preview has shown. */
    public static final class OutdatedException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        OutdatedException() {
            super("the network has changed since the preview, so nothing was signed: try again");
        }
    }

    public Decisions(ControlPlane plane, LongSupplier epochSeconds, ConsoleFiles files, Dependents.Sessions sessions) {
        this.plane = plane;
        this.epochSeconds = epochSeconds;
        this.files = files;
        this.sessions = sessions;
    }

    /** @param request gets the second from which times such as "in 30 days" count */
    public PreviewJson preview(LongFunction<Decision> request) {
        tryTo(this::takeOverFiles);
        long second = epochSeconds.getAsLong();
        Decision decision = request.apply(second);
        return outcome(decision, Statements.await(plane.governance().preview(changesOf(decision))))
                .json(second);
    }

    /** Returns the decision's answer. Times count from its preview, so that what was shown is what is signed. */
    public Object sign(LongFunction<Decision> request, Terms terms) {
        tryTo(this::takeOverFiles);
        Digest shown = terms.digest();
        record Committed(Decision decision, Governance.Decided done) {}
        // Many decisions are an edited copy of what the last one has left.
        Committed committed = signing.get(() -> {
            requirePresent(terms.device());
            long now = epochSeconds.getAsLong();
            Decision decision = request.apply(shown == null ? now : Math.min(now, shown.epochSeconds()));
            List<TrustChange> changes = changesOf(decision);
            Origins.Device device = terms.device();
            if (device != null && !changes.isEmpty()) {
                changes.add(0, new TrustChange.FromDevice(device.id(), device.name(), List.of()));
            }
            Governance.Decided done = commit(changes, preview -> check(outcome(decision, preview), terms));
            return new Committed(decision, done);
        });
        Governance.Decided done = committed.done();
        Terms unseen = new Terms(null, terms.override(), terms.device());
        return committed
                .decision()
                .answer
                .apply(new Decision.Signed(
                        done.before(), done.after(), done.token(), sequel -> sign(second -> sequel, unseen)));
    }

    /** Its request may have waited here while it was being removed. */
    private void requirePresent(Origins.@Nullable Device device) {
        if (device != null && !Origins.present(plane.snapshot().view()).contains(device.id())) {
            throw new ControlPlaneException(device.name() + " has been removed, so nothing was signed");
        }
    }

    private void check(Outcome outcome, Terms terms) {
        Digest shown = terms.digest();
        if (shown != null && !shown.equals(outcome.digest(shown.epochSeconds()))) {
            throw new OutdatedException();
        } else if (!outcome.decision().mayBreakExpectations) {
            ExpectationGuard.require(outcome.breaches(), plane.snapshot(), terms.override());
        }
    }

    private Governance.Decided commit(List<TrustChange> changes, Consumer<Governance.Preview> check) {
        if (changes.isEmpty()) {
            LedgerCopy same = Statements.await(plane.ledger());
            check.accept(new Governance.Preview(same, same));
            return new Governance.Decided(same.view(), same.view(), 1, 0, "");
        } else if (!changes.contains(new TrustChange.Leave())) {
            return Statements.await(plane.governance().decide(changes, check));
        }
        Governance.Preview preview = Statements.await(plane.governance().preview(changes));
        check.accept(preview);
        return new Governance.Decided(
                preview.before().view(), Statements.await(plane.leave()).view(), 1, 0, "");
    }

    private Outcome outcome(Decision decision, Governance.Preview preview) {
        decision.condition.accept(preview.after().view());
        return new Outcome(decision, preview, Instant.ofEpochSecond(epochSeconds.getAsLong()), sessions);
    }

    /** A device has seen the tokens of the invites that it asked for, so they close before it is removed. */
    private List<TrustChange> changesOf(Decision decision) {
        Snapshot snapshot = plane.snapshot();
        Set<NodeId> removed = Origins.removedBy(decision.changes, snapshot.view());
        List<TrustChange> changes = new ArrayList<>();
        if (!removed.isEmpty() && snapshot.standing() == Snapshot.Standing.MEMBER) {
            DecisionLog log = log();
            changes.addAll(log.withdrawals(log.origins.from(removed::contains)));
            changes.removeAll(decision.changes);
        }
        changes.addAll(decision.changes);
        return changes;
    }

    private DecisionLog log() {
        return new DecisionLog(Statements.await(plane.ledger()), Instant.ofEpochSecond(epochSeconds.getAsLong()));
    }

    /**
     * Signs what is due for the devices that have used this machine's console. One thread calls this.
     *
     * @return false if the node cannot sign yet, as while it starts or while its disk is full
     */
    public boolean maintain() {
        return tryTo(this::takeOverFiles) && tryTo(this::closeInvitesOfFormerDevices);
    }

    /** A refusal of upkeep must not hold up what a user asks for. */
    private static boolean tryTo(Runnable upkeep) {
        try {
            upkeep.run();
            return true;
        } catch (ControlPlaneException e) {
            LOG.atDebug().addKeyValue("reason", e.getMessage()).log("console.upkeep-postponed");
            return false;
        }
    }

    private void takeOverFiles() {
        if (files.exist() && plane.snapshot().standing() == Snapshot.Standing.MEMBER) {
            signing.run(() -> {
                // Unlike a copy, a rehearsal is refused until a restored machine has its whole feed again.
                LedgerCopy ledger =
                        Statements.await(plane.governance().preview(List.of())).before();
                commit(files.missingIn(ledger), preview -> {});
                files.delete();
            });
        }
    }

    /** A device can also leave, or be removed by an admin, which withdraws nothing. */
    private void closeInvitesOfFormerDevices() {
        Snapshot snapshot = plane.snapshot();
        if (snapshot.standing() != Snapshot.Standing.MEMBER
                || snapshot.view().member(snapshot.self()).filter(Member::admin).isEmpty()) {
            return;
        }
        Set<NodeId> now = Origins.present(snapshot.view());
        if (present == null || !now.containsAll(present)) {
            DecisionLog log = log();
            Set<NodeId> staying = Origins.present(log.ledger.view());
            List<TrustChange> open = log.withdrawals(log.origins.from(device -> !staying.contains(device)).stream()
                    .filter(entry -> entry.author().equals(snapshot.self()))
                    .toList());
            if (!open.isEmpty()) {
                sign(
                        second -> new Decision(open, Decision.Signed::after).despiteExpectations(),
                        new Terms(null, false, null));
                LOG.atInfo().addKeyValue("invites", open.size()).log("console.invites-withdrawn");
            }
        }
        present = now;
    }
}
