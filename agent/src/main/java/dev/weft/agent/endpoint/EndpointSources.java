package dev.weft.agent.endpoint;

import dev.weft.agent.os.DelayedTask;
import dev.weft.agent.path.Candidates;
import dev.weft.agent.path.Hints;
import dev.weft.agent.path.PathReport;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.invite.Contact;
import dev.weft.controlplane.time.Loops;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks each {@link EndpointSource} in turn, and delivers their {@link Hints} to the data plane and the control plane.
 */
public final class EndpointSources implements AutoCloseable {
    /** How soon a running agent notices a silent member, or a token that {@code weft join} has stored. */
    private static final int REFRESH_MILLIS = 5_000;

    private static final int URGENT_SECONDS = 1;
    private static final Logger LOG = LoggerFactory.getLogger(EndpointSources.class);

    private final Supplier<List<Contact>> stored;
    private final List<EndpointSource> sources;
    private final Loops.Loop asking = Loops.ofProcess().open("endpoint-sources");

    private final Loops.Loop calls = Loops.ofProcess().open("calls");
    private final Consumer<Hints> receiver;
    private final BiConsumer<NodeId, List<Endpoint>> caller;
    private final ScheduledExecutorService loop;
    private final Supplier<Snapshot> snapshot;
    private PathReport paths = PathReport.NONE;
    private Hints known = Hints.NONE;
    private boolean isCalling;

    /**
     * @param stored reads the contacts from the state folder
     * @param sources each sees what the earlier ones have found, and its candidates go ahead of theirs
     * @param caller calls a member's agent at {@link Candidates#isUrgent urgent} candidates
     */
    public EndpointSources(
            ScheduledExecutorService loop,
            Supplier<Snapshot> snapshot,
            Supplier<List<Contact>> stored,
            List<EndpointSource> sources,
            Consumer<Hints> receiver,
            BiConsumer<NodeId, List<Endpoint>> caller) {
        this.loop = loop;
        this.snapshot = snapshot;
        this.stored = stored;
        this.sources = sources;
        this.receiver = receiver;
        this.caller = caller;
    }

    public void start() {
        DelayedTask refresh = new DelayedTask("endpoints", loop, 0, this::refresh);
        sources.forEach(source -> source.start(refresh::ask));
        refresh.repeat(REFRESH_MILLIS);
    }

    public void see(PathReport now) {
        boolean isNews = !now.outer().equals(paths.outer());
        paths = now;
        if (isNews) {
            refresh();
        }
    }

    /** Tells the sources that the machine's network may have changed, and asks them. */
    public void networkChanged() {
        sources.forEach(EndpointSource::networkChanged);
        refresh();
    }

    private void refresh() {
        List<Contact> contacts;
        try {
            contacts = stored.get();
        } catch (RuntimeException e) {
            // For example, root has replaced the file and not yet given it to the service's user.
            LOG.debug("cannot refresh the contacts", e);
            asking.failed(e);
            return;
        }
        Search search = askAll(Search.of(snapshot.get(), contacts, paths));
        if (!search.hints().equals(known)) {
            receiver.accept(search.hints());
            known = search.hints();
            if (!isCalling) {
                callUrgent();
            }
        }
    }

    /** A source that fails must not cost the candidates of the others. */
    private Search askAll(Search first) {
        Search search = first;
        RuntimeException failure = null;
        for (EndpointSource source : sources) {
            try {
                search = search.knowing(source.hints(search));
            } catch (RuntimeException e) {
                LOG.debug("a source of endpoints has failed", e);
                failure = e;
            }
        }
        if (failure == null) {
            asking.worked();
        } else {
            asking.failed(failure);
        }
        return search;
    }

    private void callUrgent() {
        isCalling = known.found().values().stream().anyMatch(candidates -> candidates.isUrgent());
        if (isCalling) {
            loop.schedule(this::callUrgent, URGENT_SECONDS, TimeUnit.SECONDS);
        }
        calls.run(() -> known.found().forEach((member, candidates) -> {
            if (candidates.isUrgent()) {
                caller.accept(member, candidates.control());
            }
        }));
    }

    @Override
    public void close() {
        sources.forEach(EndpointSource::close);
    }
}
