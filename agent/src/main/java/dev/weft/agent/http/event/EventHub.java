package dev.weft.agent.http.event;

import dev.weft.agent.http.json.EventJson;
import dev.weft.agent.http.json.PresenceJson;
import dev.weft.agent.http.json.ResetJson;
import dev.weft.controlplane.ControlPlane;
import dev.weft.controlplane.MembershipEvent;
import dev.weft.controlplane.Snapshot;
import dev.weft.program.http.EventHistory;
import dev.weft.program.json.Json;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends membership changes to listeners. The control plane's thread only puts each change into a bounded queue.
 * Everything else runs on one worker, so there is no gap between a new listener's initial state and the events that
 * follow.
 */
public final class EventHub implements AutoCloseable {
    static final int MAX_LISTENERS = 32;
    /** The maximum number of changes queued for the worker. */
    static final int MAX_CHANGES = 256;

    private static final byte[] HEARTBEAT = ": still here\n\n".getBytes(StandardCharsets.UTF_8);
    private static final Logger LOG = LoggerFactory.getLogger(EventHub.class);

    private record Change(Snapshot snapshot, List<MembershipEvent> events) {}

    private final Executor worker;
    private final EventHistory history;
    /** The same events under the same ids, as a listener without a right gets them. */
    private final EventHistory presences;

    private final BlockingQueue<Change> changes = new ArrayBlockingQueue<>(MAX_CHANGES);
    private final AtomicBoolean drainDue = new AtomicBoolean();
    private final AtomicBoolean overrun = new AtomicBoolean();
    private final AtomicInteger listeners = new AtomicInteger();
    private final AtomicLong dropped = new AtomicLong();
    /** Confined to the worker thread, like the history. */
    private final Set<EventStream> streams = new LinkedHashSet<>();

    private volatile Snapshot current;
    private ControlPlane.@Nullable Subscription subscription;

    public EventHub(String run, Snapshot current, Executor worker) {
        this.history = new EventHistory(run);
        this.presences = new EventHistory(run);
        this.current = current;
        this.worker = worker;
    }

    public void listenTo(ControlPlane controlPlane) {
        subscription = controlPlane.subscribe(this::changed);
    }

    /** Called on the control plane's thread; does not block. */
    private void changed(Snapshot snapshot, List<MembershipEvent> events) {
        if (!changes.offer(new Change(snapshot, events))) {
            overrun.set(true);
        }
        if (drainDue.compareAndSet(false, true)) {
            run(() -> {
                drainDue.set(false);
                drain();
            });
        }
    }

    private void run(Runnable task) {
        try {
            worker.execute(task);
        } catch (RejectedExecutionException e) {
            LOG.debug("the agent is shutting down", e);
        }
    }

    private void drain() {
        List<Change> taken = new ArrayList<>();
        changes.drainTo(taken);
        boolean missed = overrun.getAndSet(false);
        for (Change change : taken) {
            current = change.snapshot();
            for (EventJson event : EventJson.of(change.events(), change.snapshot())) {
                broadcast(
                        history.add(event.event(), Json.text(event)),
                        presences.add(event.event(), Json.text(PresenceJson.Event.of(event))));
            }
        }
        if (missed) {
            history.skip();
            presences.skip();
            broadcast(reset("overrun", false), reset("overrun", true));
        }
    }

    private byte[] reset(String reason, boolean isWithoutRight) {
        ResetJson whole = ResetJson.of(reason, current);
        return history.outside("reset", Json.text(isWithoutRight ? PresenceJson.Reset.of(whole) : whole));
    }

    private void broadcast(byte[] whole, byte[] presence) {
        for (EventStream stream : List.copyOf(streams)) {
            if (!stream.offer(stream.isWithoutRight() ? presence : whole)) {
                // Otherwise its unread events would be held forever, or it would miss some without knowing.
                streams.remove(stream);
                dropped.incrementAndGet();
                stream.drop();
            }
        }
    }

    /** Keeps connections alive and detects dead ones. */
    public void heartbeat() {
        broadcast(HEARTBEAT, HEARTBEAT);
    }

    /** Reserves a listener slot; returns false if none is free. */
    boolean reserve() {
        if (listeners.incrementAndGet() > MAX_LISTENERS) {
            listeners.decrementAndGet();
            return false;
        }
        return true;
    }

    /** Sends a listener the events that it missed, then subscribes it. It must have reserved a slot. */
    void join(EventStream stream, @Nullable String lastEventId) {
        run(() -> {
            drain();
            List<byte[]> first = (stream.isWithoutRight() ? presences : history)
                    .after(lastEventId)
                    .orElseGet(() -> List.of(reset(lastEventId == null ? "first" : "gone", stream.isWithoutRight())));
            streams.add(stream);
            stream.offer(concatenate(first));
        });
    }

    /** Removes the listener and frees its slot. */
    void leave(EventStream stream) {
        listeners.decrementAndGet();
        run(() -> streams.remove(stream));
    }

    /** Joins the missed events so that they take only one slot in the listener's queue. */
    private static byte[] concatenate(List<byte[]> pieces) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        pieces.forEach(all::writeBytes);
        return all.toByteArray();
    }

    public int listeners() {
        return listeners.get();
    }

    /** How many listeners were dropped because they did not read. */
    public long dropped() {
        return dropped.get();
    }

    /** Unsubscribes from the control plane and ends all streams. */
    @Override
    public void close() {
        if (subscription != null) {
            subscription.close();
        }
        run(() -> {
            streams.forEach(EventStream::end);
            streams.clear();
        });
    }
}
