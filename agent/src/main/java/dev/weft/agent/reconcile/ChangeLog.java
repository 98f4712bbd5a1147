package dev.weft.agent.reconcile;

import static dev.weft.agent.reconcile.StepCauses.LOCAL;

import dev.weft.agent.kernel.ActualInterface;
import dev.weft.agent.kernel.Feature;
import dev.weft.agent.kernel.Plan;
import dev.weft.agent.kernel.Step;
import dev.weft.agent.os.MachineException;
import dev.weft.agent.reconcile.desired.MeshInterface;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * Logs each change and its cause: an entry, {@code drift} for the repair of an external change, or {@code local} for
 * the effects of settings or reachability.
 */
final class ChangeLog {
    private static final Logger LOG = LoggerFactory.getLogger(Reconciler.class);
    private static final int MAX_CHANGES_SHOWN = 10;

    private final String interfaceName;
    private final PeerHistory history = new PeerHistory();
    private List<String> skipped = List.of();
    private SortedSet<NodeId> silent = new TreeSet<>();
    private String lastFailure = "";
    /** The previous pass's view; null in the first pass. */
    private @Nullable View lastView;

    /** The drift found at the start of this pass. */
    private Plan drift = Plan.EMPTY;

    ChangeLog(String interfaceName) {
        this.interfaceName = interfaceName;
    }

    /** Begins a pass, and logs the members that it leaves out and what others have changed since the last one. */
    void begin(View view, List<String> nowSkipped, Plan repair, ActualInterface found) {
        skipped(nowSkipped, view);
        drift(repair, found, view);
    }

    void end(View view) {
        lastView = view;
        drift = Plan.EMPTY;
    }

    StepCauses causes(View view) {
        return new StepCauses(drift, view, lastView);
    }

    /** Logs the steps that were taken. */
    void applied(Plan done, View view, long durationMillis, long epochSeconds) {
        done.of(Feature.ROUTING, Feature.GUESTS)
                .where(action -> !(action.step() instanceof Step.OfRule))
                .describe()
                .forEach(step -> LOG.atInfo().addKeyValue("step", step).log("routing.applied"));
        Plan plan = done.of(Feature.MESH, Feature.ACCESS, Feature.RELAY);
        if (plan.isEmpty()) {
            return;
        }
        StepCauses causes = causes(view);
        LOG.atInfo()
                .addKeyValue("interface", interfaceName)
                .addKeyValue("steps", plan.actions().size())
                .addKeyValue("durationMillis", durationMillis)
                .addKeyValue("cause", causes.of(plan.steps()))
                .addKeyValue("changes", changes(plan))
                .log("plan.applied");
        history.applied(
                plan,
                key -> causes.owner(key).map(Member::id),
                step -> causes.of(List.of(step)),
                Instant.ofEpochSecond(epochSeconds));
    }

    void renamed(String former) {
        LOG.atInfo()
                .addKeyValue("interface", interfaceName)
                .addKeyValue("former", former)
                .addKeyValue("cause", "another name in the settings")
                .log("interface.renamed");
    }

    /** The same changes by member, for user queries. */
    PeerHistory history() {
        return history;
    }

    private void drift(Plan plan, ActualInterface found, View view) {
        drift = plan;
        if (plan.isEmpty()) {
            return;
        }
        LOG.atWarn()
                .addKeyValue("interface", interfaceName)
                .addKeyValue("cause", LOCAL)
                .addKeyValue("found", shortened(DriftText.of(plan, found)))
                .addKeyValue("repair", changes(plan))
                // No entry caused this drift; these entries define the state being restored.
                .addKeyValue("restores", new StepCauses(Plan.EMPTY, view, null).of(plan.steps()))
                .log("drift");
    }

    /** Logs changes to the set of members whose agent is down and whose tunnel is also silent. */
    void silent(SortedSet<NodeId> now, View view) {
        logAgentless(now, silent, view, "tunnel.silent", "its agent is down, and its tunnel no longer answers");
        logAgentless(silent, now, view, "tunnel.answers", "its tunnel answers again, or its agent is back");
        silent = now;
    }

    private void logAgentless(Set<NodeId> these, Set<NodeId> without, View view, String event, String reason) {
        List<Member> members = these.stream()
                .filter(member -> !without.contains(member))
                .flatMap(member -> view.member(member).stream())
                .toList();
        if (!members.isEmpty()) {
            LOG.atInfo()
                    .addKeyValue("interface", interfaceName)
                    .addKeyValue(
                            "peers",
                            shortened(members.stream().map(Member::name).toList()))
                    .addKeyValue("cause", LOCAL)
                    .addKeyValue("reason", reason)
                    .log(event);
        }
    }

    private void skipped(List<String> now, View view) {
        if (!now.equals(skipped)) {
            now.forEach(reason -> LOG.atWarn()
                    .addKeyValue("reason", reason)
                    .addKeyValue("cause", causeOf(reason, view))
                    .log("member.skipped"));
            skipped = now;
        }
    }

    /** Logs a failure; repeats go to debug level so they do not flood the log. */
    void failed(RuntimeException failure, long retryMillis) {
        String text = String.valueOf(failure.getMessage());
        boolean expected = failure instanceof MachineException;
        Level level = text.equals(lastFailure) ? Level.DEBUG : expected ? Level.WARN : Level.ERROR;
        LoggingEventBuilder line = LOG.atLevel(level).addKeyValue("retryMillis", retryMillis);
        // The text of an expected failure says everything; only a bug needs its stack.
        (expected ? line.addKeyValue("error", text) : line.setCause(failure)).log("reconcile.failed");
        lastFailure = text;
    }

    void worked() {
        if (!lastFailure.isEmpty()) {
            LOG.atInfo().addKeyValue("interface", interfaceName).log("reconcile.recovered");
            lastFailure = "";
        }
    }

    private static String causeOf(String skipped, View view) {
        return view.members().stream()
                .filter(member -> skipped.startsWith(MeshInterface.labelOf(member)))
                .map(member -> member.cause().shortText())
                .findFirst()
                .orElse(LOCAL);
    }

    private static String changes(Plan plan) {
        return shortened(plan.describe());
    }

    private static String shortened(List<String> texts) {
        int more = texts.size() - MAX_CHANGES_SHOWN;
        return texts.stream().limit(MAX_CHANGES_SHOWN).collect(Collectors.joining("; "))
                + (more > 0 ? "; and " + more + " more" : "");
    }
}
