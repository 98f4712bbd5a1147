package dev.weft.agent.reconcile;

import dev.weft.agent.kernel.Action;
import dev.weft.agent.kernel.ActualKernel;
import dev.weft.agent.kernel.Feature;
import dev.weft.agent.kernel.Ownership;
import dev.weft.agent.kernel.Plan;
import dev.weft.agent.reconcile.desired.DesiredState;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/** Says why features are not as desired. An error counts only if reading back shows that its work is still undone. */
final class Failures {
    private Failures() {}

    /**
     * Returns the reason for each feature that is not in place.
     *
     * @param withoutTable why features had to do without their tables
     * @param errors what failed during the pass
     */
    static Map<Feature, String> of(
            Ownership own,
            DesiredState desired,
            ActualKernel actual,
            Plan remaining,
            Map<Feature, String> withoutTable,
            Map<Feature, String> errors) {
        Map<Feature, String> failures = new EnumMap<>(Feature.class);

        for (Action action : remaining.actions()) {
            // A step without an error of its own was held back by another feature's.
            failures.computeIfAbsent(
                    action.feature(),
                    feature -> Optional.ofNullable(errors.get(feature))
                            .or(() -> errors.values().stream().findFirst())
                            .orElseGet(() -> "the kernel does not keep these changes: "
                                    + String.join("; ", remaining.of(feature).describe())));
        }
        own.tables().forEach((table, feature) -> {
            boolean matters = desired.kernel().tables().containsKey(table)
                    || actual.tables().containsKey(table);
            if (matters && withoutTable.containsKey(feature)) {
                failures.put(feature, withoutTable.get(feature));
            }
        });
        String unreadable = actual.of(own.current().meshInterface()).failure();
        if (!unreadable.isEmpty()) {
            failures.put(Feature.MESH, unreadable);
        }
        desired.kernel()
                .switchedOff()
                .forEach(feature -> failures.putIfAbsent(feature, "the interface is switched off"));
        return failures;
    }
}
