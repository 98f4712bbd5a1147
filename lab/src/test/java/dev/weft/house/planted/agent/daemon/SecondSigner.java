package dev.weft.house.planted.agent.daemon;

import dev.weft.controlplane.ControlPlane;
import dev.weft.controlplane.Governance;
import dev.weft.controlplane.TrustChange;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Signs past the service. */
final class SecondSigner {
    CompletableFuture<?> throughPlane(ControlPlane plane) {
        return plane.signRules("", 0);
    }

    Function<TrustChange, CompletableFuture<?>> throughReference(Governance governance) {
        return governance::sign;
    }
}
