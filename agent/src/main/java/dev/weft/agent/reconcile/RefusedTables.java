package dev.weft.agent.reconcile;

import dev.weft.agent.kernel.Applier;
import dev.weft.agent.kernel.Feature;
import dev.weft.agent.kernel.Step;
import dev.weft.agent.os.InstallHint;
import dev.weft.controlplane.time.Backoff;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;

/** The features whose tables nft has refused. The desired state does without them until the next try is due. */
final class RefusedTables {
    private static final long FIRST_RETRY_MILLIS = 1_000;
    private static final long MAX_RETRY_MILLIS = 15_000;
    private static final Set<Feature> WITH_TABLES =
            EnumSet.of(Feature.ACCESS, Feature.ROUTING, Feature.ADDRESSES, Feature.RELAY, Feature.PATHS);

    private record Refusal(String reason, Backoff backoff, long retryAtMillis) {}

    private final Map<Feature, Refusal> refusals = new EnumMap<>(Feature.class);

    /** The features that must do without their table now, and why. */
    Map<Feature, String> at(long nowMillis, boolean hasNft) {
        Map<Feature, String> reasons = new EnumMap<>(Feature.class);
        refusals.forEach((feature, refusal) -> {
            if (nowMillis < refusal.retryAtMillis()) {
                reasons.put(feature, refusal.reason());
            }
        });
        if (!hasNft) {
            WITH_TABLES.forEach(feature -> reasons.put(feature, "nft is not installed: " + InstallHint.of("nft")));
        }
        return reasons;
    }

    void note(Applier.Outcome outcome, long nowMillis) {
        outcome.done()
                .where(action -> action.step() instanceof Step.SetTable)
                .actions()
                .forEach(action -> refusals.remove(action.feature()));
        outcome.refusedTables().forEach((feature, reason) -> {
            Refusal last = refusals.get(feature);
            Backoff backoff = last == null ? new Backoff(FIRST_RETRY_MILLIS, MAX_RETRY_MILLIS) : last.backoff();
            refusals.put(feature, new Refusal(reason, backoff, nowMillis + backoff.next()));
        });
    }

    /** Makes every try due, because a user is waiting for the result. */
    void clear() {
        refusals.clear();
    }
}
