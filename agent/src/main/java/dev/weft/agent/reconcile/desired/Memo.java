package dev.weft.agent.reconcile.desired;

import dev.weft.controlplane.View;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Remembers one result. Most passes have the same inputs, and some results are slow to derive in a large mesh. */
public final class Memo<T> {
    private @Nullable View view;
    private List<?> inputs = List.of();
    private @Nullable T result;

    /** @param more everything else that the result depends on */
    @SuppressWarnings("ReferenceEquality") // comparing views by content would cost as much as deriving again
    public T of(View now, List<?> more, Supplier<T> derive) {
        if (result == null || now != view || !more.equals(inputs)) {
            result = derive.get();
            view = now;
            inputs = more;
        }
        return result;
    }
}
