package dev.weft.agent.reconcile;

import dev.weft.agent.kernel.Action;
import dev.weft.agent.kernel.Feature;
import dev.weft.agent.kernel.Plan;
import dev.weft.controlplane.View;
import dev.weft.controlplane.rules.Applied;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which revocations and rules are in force. If a removed peer or an outdated table stays in spite of several
 * passes, it has the interface switched off, which takes no other program, until they are gone.
 */
final class Enforcement {
    /** One failure may be bad luck; this many take about a second. */
    static final int MAX_FAILED_PASSES = 3;

    private String decisions = Applied.NOTHING;
    private String facts = "";
    private final Set<Feature> switchedOff = EnumSet.noneOf(Feature.class);
    private int failedPasses;
    private @Nullable View digested;
    private String digest = "";
    private String factsDigest = "";

    /** What to tell the other members. */
    Applied applied(boolean hasOwnRules, boolean isFailing) {
        return new Applied(decisions, facts, hasOwnRules, isFailing);
    }

    /** The features whose interfaces are to be down. */
    Set<Feature> switchedOff() {
        return Set.copyOf(switchedOff);
    }

    boolean isUpToDate(View view) {
        return decisions.equals(digest(view)) && facts.equals(factsDigest);
    }

    @SuppressWarnings("ReferenceEquality") // comparing views by content would cost more than the digest
    private String digest(View view) {
        if (view != digested) {
            digest = Applied.digest(view);
            factsDigest = Applied.factsDigest(view);
            digested = view;
        }
        return digest;
    }

    /**
     * Judges what a pass has left undone, and returns whether that changes {@link #switchedOff}.
     *
     * @param knowsPeers false if the mesh interface could not be read
     */
    boolean update(View view, Plan remaining, boolean knowsPeers) {
        Set<Feature> open = EnumSet.noneOf(Feature.class);
        remaining.where(Action::enforces).actions().forEach(action -> open.add(action.feature()));
        if (!knowsPeers && !decisions.equals(digest(view))) {
            open.add(Feature.MESH);
        }
        if (!open.contains(Feature.MESH) && !open.contains(Feature.ACCESS)) {
            decisions = digest(view);
            boolean mayForwardTooMuch = remaining.actions().stream()
                    .anyMatch(action -> action.feature() == Feature.ROUTING && action.phase() != Action.Phase.OPEN);
            facts = open.isEmpty() && knowsPeers && !mayForwardTooMuch ? factsDigest : facts;
        }
        if (open.contains(Feature.GUESTS) && !switchedOff.contains(Feature.GUESTS)) {
            // The table only waits for that interface, which must not cost the members their tunnels.
            open.remove(Feature.ACCESS);
        }
        Set<Feature> toClose = EnumSet.noneOf(Feature.class);
        open.forEach(feature -> toClose.addAll(feature.closes()));
        boolean changes = switchedOff.retainAll(toClose);
        failedPasses = switchedOff.containsAll(toClose) ? 0 : failedPasses + 1;
        return (failedPasses >= MAX_FAILED_PASSES && switchedOff.addAll(toClose)) || changes;
    }
}
