package dev.weft.controlplane.nodeplane;

import dev.weft.controlplane.ControlPlane.Listener;
import dev.weft.controlplane.ControlPlane.Subscription;
import dev.weft.controlplane.MembershipEvent;
import dev.weft.controlplane.Snapshot;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The subscribers of a control plane. Its owner adds and tells under its own monitor, so that none misses a snapshot.
 */
public final class Listeners {
    static final int MAX_LISTENERS = 256;

    private static final Logger LOG = LoggerFactory.getLogger(Listeners.class);

    private final List<Listener> listeners = new ArrayList<>();
    private final Object owner;

    public Listeners(Object owner) {
        this.owner = owner;
    }

    /** The listener hears of the present at once, and of nothing once its subscription is closed. */
    public Subscription add(Listener listener, Snapshot present) {
        if (listeners.size() >= MAX_LISTENERS) {
            throw new IllegalStateException("more than " + MAX_LISTENERS + " listeners");
        }
        listeners.add(listener);
        listener.changed(present, List.of());
        return () -> {
            synchronized (owner) {
                listeners.remove(listener);
            }
        };
    }

    /** A listener that fails harms only itself, also with a failed assertion or a missing class. */
    public void tell(Snapshot snapshot, List<MembershipEvent> events) {
        for (Listener listener : List.copyOf(listeners)) {
            try {
                listener.changed(snapshot, events);
            } catch (OutOfMemoryError e) {
                throw e;
            } catch (Throwable e) {
                LOG.error("listener.failed", e);
            }
        }
    }
}
