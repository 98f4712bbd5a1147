package dev.weft.agent.reconcile.desired;

import dev.weft.agent.kernel.DesiredInterface;
import dev.weft.agent.kernel.KernelState;
import java.util.Objects;

/**
 * The state that the kernel should have, and the decisions behind it.
 *
 * @param access the access rules that bind this machine, also if their table cannot be written
 * @param bootTable input for {@code nft} that guards the machine until the agent's next start; empty for none
 */
public record DesiredState(KernelState kernel, AccessTable access, RoutingLayout routing, String bootTable) {
    public DesiredInterface mesh() {
        return Objects.requireNonNull(kernel.interfaces().get(routing.names().meshInterface()));
    }
}
