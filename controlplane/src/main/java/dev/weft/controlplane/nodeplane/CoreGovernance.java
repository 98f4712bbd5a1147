package dev.weft.controlplane.nodeplane;

import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.Governance;
import dev.weft.controlplane.Readmissions;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.View;
import dev.weft.controlplane.coordinator.Preview;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.plan.Plan;
import dev.weft.controlplane.ledger.plan.Planner;
import dev.weft.controlplane.ledger.plan.Rehearsal;
import dev.weft.controlplane.nodeplane.core.NodeCore;
import dev.weft.controlplane.surroundings.Surroundings;
import dev.weft.controlplane.time.Moment;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Signs changes of trust, one at a time. A replay on the core's thread would make the members suspect this node, so a
 * plan that needs one is made on another thread, and only its entries are handed back.
 */
final class CoreGovernance implements Governance {
    private static final Logger LOG = LoggerFactory.getLogger(CoreGovernance.class);

    private final Supplier<NodeCore> core;
    private final Loop loop;
    private final Executor planning = Surroundings.current().threads("weft-planning");
    private final Supplier<Set<NodeId>> awareOfLeave;
    private final Set<TrustChange> asked = new HashSet<>();

    /** Completes when the latest change is signed or refused. A plan must know of all that were asked for before it. */
    private CompletableFuture<?> latest = CompletableFuture.completedFuture(null);

    /** Runs a command on the core's thread. */
    interface Loop {
        <T> CompletableFuture<T> submit(EventLoop.Command<T> command);
    }

    CoreGovernance(Supplier<NodeCore> core, Loop loop, Supplier<Set<NodeId>> awareOfLeave) {
        this.core = core;
        this.loop = loop;
        this.awareOfLeave = awareOfLeave;
    }

    private synchronized <T> CompletableFuture<T> inTurn(Supplier<CompletableFuture<T>> signing) {
        CompletableFuture<T> signed =
                latest.handle((result, refusal) -> signing).thenCompose(Supplier::get);
        latest = signed;
        // A caller's timeout must not let the next change overtake this one.
        return signed.copy();
    }

    private <T> CompletableFuture<T> rehearse(List<TrustChange> changes, Function<Rehearsal, T> work) {
        return loop.submit(now -> core.get().rehearsal(changes, now)).thenApplyAsync(work, planning);
    }

    private CompletableFuture<Plan> plan(TrustChange change) {
        return rehearse(List.of(change), rehearsal -> rehearsal.planner().plan(change));
    }

    /** Completes with the plan once it is stored. */
    CompletableFuture<Plan> commit(TrustChange change) {
        return inTurn(() -> Planner.replays(change)
                ? plan(change)
                        .thenCompose(plan -> loop.submit(now -> {
                            core.get().commit(plan, now);
                            return plan;
                        }))
                : loop.submit(now -> core.get().sign(change, now)));
    }

    /**
     * Signs what the core finds due. Call this on its thread. What is refused is tried again when the node restarts.
     */
    void signDue() {
        List<TrustChange> due = core.get().dueChanges();
        asked.retainAll(due);
        for (TrustChange change : due) {
            if (asked.add(change)) {
                // The caller may hold locks that submitting a command would wait for.
                CompletableFuture.completedFuture(change)
                        .thenComposeAsync(this::commit, planning)
                        .exceptionally(refusal -> {
                            LOG.atWarn()
                                    .setMessage("retirement.refused")
                                    .addKeyValue("reason", refusal.getMessage())
                                    .log();
                            return Plan.of(List.of());
                        });
            }
        }
    }

    /** Spares the rehearsal, since agents state facts about themselves all the time. */
    @Override
    public CompletableFuture<View> sign(TrustChange change) {
        if (change instanceof TrustChange.Leave || change instanceof TrustChange.Issue) {
            return Governance.super.sign(change);
        }
        return commit(change).thenCompose(plan -> loop.submit(now -> core.get().ledgerView()));
    }

    @Override
    public CompletableFuture<Decided> decide(List<TrustChange> changes, Consumer<Preview> check) {
        if (changes.contains(new TrustChange.Leave())) {
            return CompletableFuture.failedFuture(new ControlPlaneException("a leave also ends the node: use leave()"));
        } else if (changes.stream()
                .limit(Math.max(0, changes.size() - 1))
                .anyMatch(TrustChange.Issue.class::isInstance)) {
            return CompletableFuture.failedFuture(
                    new ControlPlaneException("an invite is the last change of its decision"));
        }
        return inTurn(() -> rehearse(changes, rehearsal -> {
                    Rehearsal.Outcome outcome = rehearsal.play(changes);
                    check.accept(outcome.preview());
                    return outcome;
                })
                .thenCompose(outcome -> loop.submit(now -> signWithOrigin(changes, outcome, now))));
    }

    /** The device is noted in the same step, so no crash stores a decision without it. */
    private Decided signWithOrigin(List<TrustChange> changes, Rehearsal.Outcome outcome, Moment now) {
        Set<Entry> former = Set.copyOf(ownEntries());
        try {
            return signAll(changes, outcome, now);
        } finally {
            // Even if a later change is refused, those before it are signed.
            List<Entry> added = ownEntries().stream()
                    .filter(entry -> !former.contains(entry))
                    .toList();
            for (TrustChange change : changes) {
                if (change instanceof TrustChange.FromDevice from && !added.isEmpty()) {
                    core.get().sign(new TrustChange.FromDevice(from.device(), from.name(), added), now);
                }
            }
        }
    }

    private List<Entry> ownEntries() {
        Ledger ledger = core.get().ledger();
        return ledger.feeds().range(ledger.self(), 1, Long.MAX_VALUE);
    }

    private Decided signAll(List<TrustChange> changes, Rehearsal.Outcome outcome, Moment now) {
        NodeCore node = core.get();
        long first = node.lastEntry() + 1;
        TrustChange.Issue issue =
                !changes.isEmpty() && changes.getLast() instanceof TrustChange.Issue last ? last : null;
        String token = "";
        if (issue != null && !issue.isPlain()) {
            token = node.invite(issue.request().validity(), issue.role(), issue.replaces(), outcome.plan(), now);
        } else {
            node.commit(outcome.plan(), now);
        }
        outcome.rest().forEach(change -> node.sign(change, now));
        if (issue != null && issue.isPlain()) {
            token = node.invite(issue.request(), now);
        }
        return new Decided(
                outcome.preview().before().view(),
                node.ledger().reviews().applyTo(node.ledgerView()),
                first,
                node.lastEntry(),
                token);
    }

    CompletableFuture<Readmissions> readmissions(NodeId node, OptionalLong cut) {
        return loop.submit(now -> {
                    Planner planner = core.get().planner(now);
                    return planner.mayHaveClosed(node)
                            ? rehearse(
                                    List.of(new TrustChange.Revoke(node)),
                                    rehearsal -> rehearsal.planner().readmissions(node, cut))
                            : CompletableFuture.completedFuture(planner.readmissions(node, cut));
                })
                .thenCompose(answer -> answer);
    }

    @Override
    public CompletableFuture<Preview> preview(List<TrustChange> changes) {
        return rehearse(changes, rehearsal -> rehearsal.of(changes));
    }

    @Override
    public Set<NodeId> awareOfLeave() {
        return awareOfLeave.get();
    }
}
