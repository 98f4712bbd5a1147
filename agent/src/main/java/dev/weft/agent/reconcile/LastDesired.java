package dev.weft.agent.reconcile;

import dev.weft.agent.reconcile.plan.Desired;
import dev.weft.agent.reconcile.plan.InterfaceConfig;
import dev.weft.agent.reconcile.plan.Paths;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Caches the last desired state. Most passes have the same inputs, and deriving it is slow with hundreds of peers. */
final class LastDesired {
    private record Question(View view, NodeId self, InterfaceConfig config, Set<NodeId> silent, Paths paths) {
        @SuppressWarnings("ReferenceEquality") // comparing views by content would cost as much as deriving again
        private boolean isSameAs(Question other) {
            return view == other.view
                    && self.equals(other.self)
                    && config.equals(other.config)
                    && silent.equals(other.silent)
                    && paths.equals(other.paths);
        }
    }

    private @Nullable Question asked;
    private @Nullable Desired answer;

    /** The same as {@link Desired#of}. */
    Desired of(View view, NodeId self, InterfaceConfig config, Set<NodeId> silent, Paths paths) {
        Question question = new Question(view, self, config, silent, paths);
        if (asked == null || !asked.isSameAs(question)) {
            answer = Desired.of(view, self, config, silent, paths);
            asked = question;
        }
        return Objects.requireNonNull(answer);
    }
}
