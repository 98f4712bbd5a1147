package dev.weft.agent.decision;

import dev.weft.agent.http.json.PreviewJson;
import dev.weft.agent.routing.Statements;
import dev.weft.controlplane.ControlPlane;
import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.Governance;
import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.ledger.inquiry.ExpectationGuard;
import dev.weft.controlplane.surroundings.Mutex;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Rehearses, checks and signs the decisions of users. Nothing else in the agent signs them. */
public final class Decisions {
    private static final Logger LOG = LoggerFactory.getLogger(Decisions.class);

    private final ControlPlane plane;
    private final LongSupplier epochSeconds;
    private final Origins origins;
    private final Dependents.Sessions sessions;
    private final Mutex signing = new Mutex();
    private Set<String> closed = Set.of();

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

    public Decisions(ControlPlane plane, LongSupplier epochSeconds, Origins origins, Dependents.Sessions sessions) {
        this.plane = plane;
        this.epochSeconds = epochSeconds;
        this.origins = origins;
        this.sessions = sessions;
    }

    public Origins origins() {
        return origins;
    }

    /** @param request gets the second from which times such as "in 30 days" count */
    public PreviewJson preview(LongFunction<Decision> request) {
        long second = epochSeconds.getAsLong();
        Decision decision = request.apply(second);
        return outcome(decision, Statements.await(plane.governance().preview(changesOf(decision))))
                .json(second);
    }

    /** Returns the decision's answer. Times count from its preview, so that what was shown is what is signed. */
    public Object sign(LongFunction<Decision> request, Terms terms) {
        Digest shown = terms.digest();
        record Committed(Decision decision, Governance.Decided done) {}
        // Many decisions are an edited copy of what the last one has left.
        Committed committed = signing.get(() -> {
            requirePresent(terms.device());
            long now = epochSeconds.getAsLong();
            Decision decision = request.apply(shown == null ? now : Math.min(now, shown.epochSeconds()));
            Governance.Decided done = commit(changesOf(decision), preview -> check(outcome(decision, preview), terms));
            origins.add(done.first(), done.last(), terms.device());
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
        if (device != null && !Origins.isIn(plane.snapshot().view(), device)) {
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
        return new Outcome(decision, preview, Instant.ofEpochSecond(epochSeconds.getAsLong()), origins, sessions);
    }

    /** A device has seen the tokens of the invites that it asked for, so they close before it is removed. */
    private List<TrustChange> changesOf(Decision decision) {
        List<Origins.Device> removed =
                origins.removedBy(decision.changes, plane.snapshot().view());
        Stream<TrustChange> withdrawals = removed.stream()
                .flatMap(device -> from(entry -> origins.isFrom(device, entry)).withdrawals());
        return Stream.concat(
                        withdrawals
                                .filter(change -> !decision.changes.contains(change))
                                .distinct(),
                        decision.changes.stream())
                .toList();
    }

    /** What was decided with these of this machine's entries. */
    public DeviceDecisions from(LongPredicate entries) {
        return new DeviceDecisions(
                Statements.await(plane.ledger()), entries, Instant.ofEpochSecond(epochSeconds.getAsLong()));
    }

    /**
     * Only this machine knows a device's invites, so it withdraws them when the device goes in any other way. One
     * thread calls this.
     */
    public void closeInvitesOfFormerDevices() {
        Snapshot snapshot = plane.snapshot();
        Set<String> gone = origins.goneFrom(snapshot.view());
        if (snapshot.standing() != Snapshot.Standing.MEMBER || gone.equals(closed)) {
            return;
        }
        List<TrustChange> open =
                from(entry -> origins.isFromAny(gone, entry)).withdrawals().toList();
        if (!open.isEmpty()) {
            sign(
                    second -> new Decision(open, Decision.Signed::after).despiteExpectations(),
                    new Terms(null, false, null));
            LOG.atInfo().addKeyValue("invites", open.size()).log("console.invites-withdrawn");
        }
        closed = gone;
    }
}
