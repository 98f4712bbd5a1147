package dev.weft.agent.decision;

import static dev.weft.agent.routing.Statements.ANSWER_WITHIN_MILLIS;

import dev.weft.agent.decision.json.PreviewJson;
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
import dev.weft.controlplane.surroundings.Surroundings;
import dev.weft.controlplane.time.Clock;
import dev.weft.program.http.Problem;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rehearses, checks and signs the decisions of users. Nothing else in the agent signs them.
 *
 * <p>Previews and decisions wait in one queue, since many are an edited copy of what the last one has left. A request
 * is given up only while that still keeps it from being signed: an answer may hold what is shown only once.
 */
public final class Decisions {
    static final long MAX_QUEUED_SECONDS = 30;

    /** Or a stolen device could fill the queue, and keep its own removal out. Connections bound the other requests. */
    static final int MAX_QUEUED_OF_DEVICE = 4;

    private static final long CLOSE_WITHIN_MILLIS = 2_000;
    private static final Logger LOG = LoggerFactory.getLogger(Decisions.class);

    private final ControlPlane plane;
    private final Clock clock;
    private final ConsoleFiles files;
    private final Dependents.Sessions sessions;
    private final Mutex queue = new Mutex();

    private final CompletableFuture<Void> stopping = new CompletableFuture<>();

    /** One for each request to sign, until it has its answer. */
    private final Set<CompletableFuture<Void>> unanswered = ConcurrentHashMap.newKeySet();

    /** How many requests each device has queued. */
    private final Map<NodeId, Integer> queued = new ConcurrentHashMap<>();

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

    public Decisions(ControlPlane plane, Clock clock, ConsoleFiles files, Dependents.Sessions sessions) {
        this.plane = plane;
        this.clock = clock;
        this.files = files;
        this.sessions = sessions;
    }

    /**
     * @param request gets the second from which times such as "in 30 days" count
     * @param device as in {@link Terms}
     */
    public PreviewJson preview(LongFunction<Decision> request, Origins.@Nullable Device device) {
        return inTurn(device, () -> {
            tryTo(this::takeOverFiles);
            long second = clock.epochSeconds();
            Decision decision = request.apply(second);
            List<TrustChange> changes = changesOf(decision, ANSWER_WITHIN_MILLIS);
            return outcome(decision, Statements.await(plane.governance().preview(changes)))
                    .json(second);
        });
    }

    /** Returns the decision's answer. Times count from its preview, so that what was shown is what is signed. */
    @SuppressWarnings("UndefinedEquals") // a future equals only itself
    public Object sign(LongFunction<Decision> request, Terms terms) {
        CompletableFuture<Void> answered = new CompletableFuture<>();
        unanswered.add(answered);
        try {
            return signAndAnswer(request, terms);
        } finally {
            unanswered.remove(answered);
            answered.complete(null);
        }
    }

    /** Refuses what still waits, and lets what is half done be taken back. Call it before the control plane ends. */
    public void close() {
        stopping.complete(null);
        Surroundings.current()
                .awaitUnlessInterrupted(
                        CompletableFuture.allOf(unanswered.toArray(CompletableFuture<?>[]::new)), CLOSE_WITHIN_MILLIS);
    }

    private Object signAndAnswer(LongFunction<Decision> request, Terms terms) {
        Digest shown = terms.digest();
        Supplier<Object> answer = inTurn(terms.device(), () -> {
            if (stopping.isDone()) {
                throw new Problem(503, "the agent is stopping, so nothing was signed");
            }
            tryTo(this::takeOverFiles);
            requirePresent(terms.device());
            long now = clock.epochSeconds();
            Decision decision = request.apply(shown == null ? now : Math.min(now, shown.epochSeconds()));
            return signNow(decision, terms, ANSWER_WITHIN_MILLIS);
        });
        try {
            return answer.get();
        } catch (CompletionException e) {
            throw e.getCause() instanceof TimeoutException
                    ? new Problem(
                            504, "this is signed, but the control plane has not told the result: see 'weft ledger'")
                    : e;
        }
    }

    /** It completes or takes back what is signed already, so it is never given up. */
    private void signSequel(Decision sequel, Terms terms) {
        var _ = queue.get(() -> {
                    requirePresent(terms.device());
                    return signNow(sequel, new Terms(null, terms.override(), terms.device()), Surroundings.FOREVER);
                })
                .get();
    }

    private <T> T inTurn(Origins.@Nullable Device device, Supplier<T> work) {
        Optional<NodeId> asker = Optional.ofNullable(device).map(Origins.Device::id);
        int count = asker.map(id -> queued.merge(id, 1, Integer::sum)).orElse(0);
        try {
            if (count > MAX_QUEUED_OF_DEVICE) {
                throw busy();
            }
            return queue.get(work, TimeUnit.SECONDS.toMillis(MAX_QUEUED_SECONDS), Decisions::busy);
        } finally {
            asker.ifPresent(id -> queued.computeIfPresent(id, (same, left) -> left == 1 ? null : left - 1));
        }
    }

    private static Problem busy() {
        return new Problem(503, "the agent is busy with other decisions, so nothing was signed: try again");
    }

    /** Returns what makes the answer, which may wait for other members, and so must not hold up the queue. */
    private Supplier<Object> signNow(Decision decision, Terms terms, long patienceMillis) {
        List<TrustChange> changes = changesOf(decision, patienceMillis);
        Origins.Device device = terms.device();
        if (device != null && !changes.isEmpty()) {
            changes.add(0, new TrustChange.FromDevice(device.id(), device.name(), List.of()));
        }
        Governance.Decided done = commit(changes, preview -> check(outcome(decision, preview), terms), patienceMillis);
        return () -> decision.answer.apply(new Decision.Signed(
                done.before(), done.after(), done.token(), sequel -> signSequel(sequel, terms), stopping));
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

    private Governance.Decided commit(
            List<TrustChange> changes, Consumer<Governance.Preview> check, long patienceMillis) {
        if (changes.isEmpty()) {
            LedgerCopy same = Statements.await(plane.ledger(), patienceMillis);
            check.accept(new Governance.Preview(same, same));
            return new Governance.Decided(same.view(), same.view(), 1, 0, "");
        } else if (!changes.contains(new TrustChange.Leave())) {
            return decide(changes, check, patienceMillis);
        }
        Governance.Preview preview = Statements.await(plane.governance().preview(changes));
        check.accept(preview);
        return new Governance.Decided(
                preview.before().view(),
                Statements.await(plane.leave(), Surroundings.FOREVER).view(),
                1,
                0,
                "");
    }

    /** Whichever comes first counts: the end of the check, which lets the node sign, or the end of the patience. */
    private Governance.Decided decide(
            List<TrustChange> changes, Consumer<Governance.Preview> check, long patienceMillis) {
        AtomicBoolean isSettled = new AtomicBoolean();
        CompletableFuture<Governance.Decided> decided = plane.governance().decide(changes, check.andThen(preview -> {
            if (isSettled.getAndSet(true)) {
                throw new ControlPlaneException("the request was given up");
            }
        }));
        if (!Surroundings.current().awaitUnlessInterrupted(decided, patienceMillis) && !isSettled.getAndSet(true)) {
            throw new Problem(504, "the control plane did not answer in time, so nothing was signed: try again");
        }
        return Statements.await(decided, Surroundings.FOREVER);
    }

    private Outcome outcome(Decision decision, Governance.Preview preview) {
        decision.condition.accept(preview.after().view());
        return new Outcome(decision, preview, Instant.ofEpochSecond(clock.epochSeconds()), sessions);
    }

    /** A device has seen the tokens of the invites that it asked for, so they close before it is removed. */
    private List<TrustChange> changesOf(Decision decision, long patienceMillis) {
        Snapshot snapshot = plane.snapshot();
        Set<NodeId> removed = Origins.removedBy(decision.changes, snapshot.view());
        List<TrustChange> changes = new ArrayList<>();
        if (!removed.isEmpty() && snapshot.standing() == Snapshot.Standing.MEMBER) {
            DecisionLog log = log(patienceMillis);
            changes.addAll(log.withdrawals(log.origins.from(removed::contains)));
            changes.removeAll(decision.changes);
        }
        changes.addAll(decision.changes);
        return changes;
    }

    private DecisionLog log(long patienceMillis) {
        return new DecisionLog(
                Statements.await(plane.ledger(), patienceMillis), Instant.ofEpochSecond(clock.epochSeconds()));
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
        } catch (ControlPlaneException | Problem e) {
            LOG.atDebug().addKeyValue("reason", e.getMessage()).log("console.upkeep-postponed");
            return false;
        }
    }

    private void takeOverFiles() {
        if (files.exist() && plane.snapshot().standing() == Snapshot.Standing.MEMBER) {
            queue.run(() -> {
                // Unlike a copy, a rehearsal is refused until a restored machine has its whole feed again.
                LedgerCopy ledger =
                        Statements.await(plane.governance().preview(List.of())).before();
                commit(files.missingIn(ledger), preview -> {}, ANSWER_WITHIN_MILLIS);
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
            DecisionLog log = log(ANSWER_WITHIN_MILLIS);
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
