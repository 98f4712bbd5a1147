package dev.weft.agent.reconcile;

import dev.weft.agent.kernel.ActualInterface;
import dev.weft.agent.kernel.ActualKernel;
import dev.weft.agent.kernel.Feature;
import dev.weft.agent.kernel.Plan;
import dev.weft.agent.reconcile.desired.DesiredState;
import java.util.Map;

/**
 * What a pass has left.
 *
 * @param actual the kernel as it was read back
 * @param remaining what would still have to be done to it
 * @param failures why a feature is not as desired, for each that is not
 */
record PassResult(DesiredState desired, ActualKernel actual, Plan remaining, Map<Feature, String> failures) {
    boolean isInPlace(Feature feature) {
        return !failures.containsKey(feature);
    }

    ActualInterface mesh() {
        return actual.of(desired.routing().names().meshInterface());
    }
}
