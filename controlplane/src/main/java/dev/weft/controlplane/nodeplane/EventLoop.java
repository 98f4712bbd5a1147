package dev.weft.controlplane.nodeplane;

import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.LocalFacts;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.MeshSize;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.feed.FeedStore;
import dev.weft.controlplane.feed.StoreException;
import dev.weft.controlplane.nodeplane.core.Phase;
import dev.weft.controlplane.nodeplane.delivery.LanAddress;
import dev.weft.controlplane.nodeplane.step.Step;
import dev.weft.controlplane.surroundings.Surroundings;
import dev.weft.controlplane.time.Clock;
import dev.weft.controlplane.time.Moment;
import dev.weft.controlplane.underlay.Translation;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * The one thread that drives a core: datagrams, commands and the time go in; entries to store, datagrams to send, log
 * lines and views come out. Other threads only enqueue.
 */
final class EventLoop {
    static final int MAX_COMMANDS = 1_000;

    /** Limited because each command may wait for the disk, while peers' probes still need responses. */
    static final int MAX_COMMANDS_PER_TURN = 8;

    private static final Logger LOG = LoggerFactory.getLogger(EventLoop.class);
    /**
     * Changes reach the status this soon, and mere counter increments later: building the status costs more than most
     * turns.
     */
    private static final long NEWS_MILLIS = 200;

    private static final long STATUS_MILLIS = 1_000;
    /** The loop wakes no sooner than this just to refresh counters; usually something else wakes it first. */
    private static final long STATUS_ALONE_MILLIS = 3_000;

    /** The same if nothing has happened since the last status, as on a machine without a network. */
    private static final long STATUS_IDLE_MILLIS = 15_000;

    private static final long STOP_MILLIS = 5_000;

    /** What has waited in the sockets during a longer stall is no sign of life, since its sender may be gone again. */
    private static final long STALL_MILLIS = 10_000;
    /** After such a stall, datagrams are dropped for this long. A sync brings the entries that they held. */
    private static final long BACKLOG_MILLIS = 100;

    private final UdpSockets sockets;
    private final CurrentCore core;
    private final FeedStore store;
    private final Backlog backlog;
    private final Publisher publisher;
    private final StepGuard guard;
    private final BlockingQueue<Runnable> commands = new ArrayBlockingQueue<>(MAX_COMMANDS);
    private final CompletableFuture<Void> gone = new CompletableFuture<>();
    private final CompletableFuture<String> failed = new CompletableFuture<>();
    private final Map<Long, CompletableFuture<?>> unanswered = new ConcurrentHashMap<>();
    private final AtomicLong submitted = new AtomicLong();
    private final UdpSockets.Receiver receiver = new CoreReceiver();
    private volatile Translation translation = Translation.NONE;
    private volatile CompletableFuture<Void> thread = CompletableFuture.completedFuture(null);

    /**
     * Completes the futures of commands, in order. What a caller chains to a future runs on the thread that completes
     * it, which therefore must not be the one that probes.
     */
    private final Executor answers = Surroundings.current().pool("weft-answers", 1);

    private volatile boolean stopping;
    private long backlogUntil = Long.MIN_VALUE;
    private long statusFrom;
    private boolean statusNews;
    private boolean isStatusCurrent;
    private boolean hasStoreProblem;
    private boolean wasBehind;
    private final PublishPace pace = new PublishPace(Clock.system().monotonicMillis());

    /** Whether the view has changed since the last snapshot. */
    private boolean viewNews;

    /** Whether the last view could not be published. */
    private boolean unpublished;

    private long unsendable;

    /** Something to do on the core's thread. */
    @FunctionalInterface
    interface Command<T> {
        T run(Moment now);
    }

    EventLoop(UdpSockets sockets, CurrentCore core, FeedStore store, Publisher publisher) {
        this.sockets = sockets;
        this.core = core;
        this.store = store;
        this.backlog = new Backlog(store);
        this.publisher = publisher;
        this.guard = new StepGuard(core);
    }

    int port() {
        return sockets.port();
    }

    /** Call it on the core's thread. */
    void receiveBeaconsOn(List<LanAddress> lans) {
        sockets.receiveBeaconsOn(lans);
    }

    void setTranslation(Translation now) {
        translation = now;
    }

    void start(LocalFacts facts) {
        commands.add(() -> begin(facts));
        thread = Surroundings.current().startLasting("weft-nodeplane", this::run);
    }

    /** A partial failure may recover later, but a node that has not started at all is useless. */
    private void begin(LocalFacts facts) {
        try {
            core.get().start(facts, Clock.system().now());
        } catch (RuntimeException e) {
            if (core.get().phase() == Phase.IDLE) {
                throw e;
            }
            guard.failed("start", e);
        }
        // Or it would be discarded together with the first command, which may have signed nothing.
        carryOut(core.get().takeStep());
    }

    <T> CompletableFuture<T> submit(Command<T> command) {
        CompletableFuture<T> result = new CompletableFuture<>();
        long number = submitted.incrementAndGet();
        unanswered.put(number, result);
        boolean accepted = !stopping
                && unanswered.size() <= MAX_COMMANDS
                && commands.offer(() -> {
                    try {
                        Moment now = Clock.system().now();
                        core.get().setTime(now);
                        T value = command.run(now);
                        // Store and send what the command wrote before reporting completion.
                        Step step = core.get().takeStep();
                        if (!carryOut(step)) {
                            throw new ControlPlaneException("nothing was signed: " + backlog.failure());
                        }
                        // A newcomer gets a coordinator's entries in hundreds of commands.
                        if (step.viewChanged()
                                && (step.isSigned() || core.get().standing() != Snapshot.Standing.JOINING)) {
                            publish();
                        }
                        answer(number, () -> result.complete(value));
                    } catch (ControlPlaneException | IllegalArgumentException e) {
                        answer(number, () -> result.completeExceptionally(e));
                    } catch (StoreException e) {
                        answer(number, () -> result.completeExceptionally(e));
                        throw e;
                    } catch (RuntimeException e) {
                        guard.failed("command", e);
                        answer(number, () -> result.completeExceptionally(e));
                    }
                });
        if (!accepted) {
            unanswered.remove(number);
            result.completeExceptionally(new ControlPlaneException("the control plane is stopping or overloaded"));
        }
        sockets.wakeUp();
        return result;
    }

    /** A command counts towards {@link #MAX_COMMANDS} until its answer is delivered, which bounds their queue. */
    private void answer(long number, Runnable completion) {
        answers.execute(() -> {
            unanswered.remove(number);
            completion.run();
        });
    }

    /** Completes when a leaving node has told the others. */
    CompletableFuture<Void> gone() {
        return gone;
    }

    /** Completes with the reason if the loop stops because it cannot continue. */
    CompletableFuture<String> failure() {
        return failed;
    }

    void stop() {
        stopping = true;
        sockets.wakeUp();
        Surroundings.current().awaitUnlessInterrupted(thread, STOP_MILLIS);
        gone.completeExceptionally(new ControlPlaneException("the control plane was stopped"));
    }

    private void run() {
        String failure = "";
        try {
            while (!stopping) {
                turn();
            }
        } catch (StoreException e) {
            failure = String.valueOf(e.getMessage());
            LOG.atError()
                    .setMessage("nodeplane.failed")
                    .addKeyValue("reason", failure)
                    .log();
        } catch (IOException | RuntimeException | Error e) {
            // Catch errors too: after running out of memory, say, this node would show stale state forever.
            failure = "the control plane failed: " + e;
            LOG.error("nodeplane.failed", e);
        } finally {
            stopping = true;
            publishFinalStatus(failure);
            closeQuietly();
            failUnanswered(failure);
            if (!failure.isEmpty()) {
                failed.complete(failure);
            }
        }
    }

    /** Whatever ended the loop may make this fail too, which must not stop the rest of the shutdown. */
    private void publishFinalStatus(String failure) {
        try {
            publisher.refreshStatus(failure, "");
        } catch (RuntimeException | Error e) {
            LOG.error("status.failed", e);
        }
    }

    /** Fails pending commands, so that no caller waits forever for a loop that has ended. */
    private void failUnanswered(String failure) {
        ControlPlaneException ended = new ControlPlaneException(
                failure.isEmpty() ? "the control plane was stopped" : "the control plane has failed: " + failure);
        // The answers that are on their way come first.
        answers.execute(() -> unanswered.values().forEach(result -> result.completeExceptionally(ended)));
        gone.completeExceptionally(ended);
    }

    private void turn() throws IOException {
        long statusAlone =
                statusNews ? statusAt() : statusFrom + (isStatusCurrent ? STATUS_IDLE_MILLIS : STATUS_ALONE_MILLIS);
        // Timers made due by this turn's input run in the next turn, which then does not wait.
        long timersAt = guard.nextWakeMillis();
        long publishAt = viewNews ? publishAt() : Long.MAX_VALUE;
        long waitFrom = Clock.system().monotonicMillis();
        long wait = Math.min(timersAt, Math.min(statusAlone, publishAt)) - waitFrom;
        sockets.await(commands.isEmpty() ? wait : 0);
        long awakeAt = Clock.system().monotonicMillis();
        if (awakeAt - waitFrom - Math.max(0, wait) > STALL_MILLIS) {
            backlogUntil = awakeAt + BACKLOG_MILLIS;
        }
        Runnable command;
        for (int done = 0; done < MAX_COMMANDS_PER_TURN && !stopping && (command = commands.poll()) != null; done++) {
            command.run();
        }
        sockets.receive(receiver, Clock.system().monotonicMillis());
        Moment now = Clock.system().now();
        if (now.millis() >= timersAt) {
            guard.wake(now);
        }
        Step step = core.get().takeStep();
        carryOut(step);
        viewNews |= publisher.isAmidPull() && !core.get().isPulling();
        if (viewNews && (now.millis() >= publishAt() || mayClose(step) || showsDeath())) {
            publish();
        }
        if (core.get().phase() == Phase.GONE) {
            gone.complete(null);
        }
        isStatusCurrent = false;
        if (now.millis() >= statusAt()) {
            statusFrom = now.millis();
            statusNews = false;
            String problem = maintainStore();
            // A store that works again is followed by an announcement, which nothing may show before it is stored.
            carryOut(core.get().takeStep());
            guard.survives("status", () -> publisher.refreshStatus("", problem));
            if (unpublished) {
                publish();
            }
            isStatusCurrent = !unpublished && problem.isEmpty();
        }
    }

    /** Returns the store's problem on every call, but logs it only once. */
    private String maintainStore() {
        backlog.retry(Clock.system().monotonicMillis());
        if (backlog.failure().isEmpty()) {
            core.allIsStored();
        }
        guard.survives(
                "store",
                () -> core.get()
                        .setStoreFailure(backlog.failure(), Clock.system().now()));
        String problem = backlog.failure().isEmpty()
                ? store.maintain()
                : backlog.failure() + " Meanwhile this agent enforces what it hears, but forgets it when it ends. It"
                        + " signs nothing, so the others may show it as dead.";
        if (hasStoreProblem != !problem.isEmpty()
                || wasBehind != !backlog.failure().isEmpty()) {
            hasStoreProblem = !problem.isEmpty();
            wasBehind = !backlog.failure().isEmpty();
            if (hasStoreProblem) {
                LOG.atWarn()
                        .setMessage("store.troubled")
                        .addKeyValue("reason", problem)
                        .log();
            } else {
                LOG.atInfo().setMessage("store.well-again").log();
            }
        }
        return problem;
    }

    private long publishAt() {
        return core.get().isCatchingUp()
                ? Long.MAX_VALUE
                : pace.nextMillis(publisher.snapshot().standing());
    }

    private long statusAt() {
        return statusFrom + (statusNews ? NEWS_MILLIS : STATUS_MILLIS);
    }

    /** Returns false if the step was discarded. */
    private boolean carryOut(Step step) {
        if (!backlog.store(step, Clock.system().monotonicMillis())) {
            core.replace(backlog.failure(), Clock.system());
            statusNews = true;
            return false;
        } else if (!backlog.failure().isEmpty()) {
            core.get().setStoreFailure(backlog.failure(), Clock.system().now());
        } else {
            core.allIsStored();
        }
        for (Step.Send send : step.sends()) {
            try {
                InetSocketAddress to = new InetSocketAddress(
                        translation.outward(send.address().getAddress()),
                        send.address().getPort());
                sockets.send(
                        new Step.Send(to, send.datagram(), send.probe()),
                        Clock.system().monotonicMillis());
            } catch (IOException | RuntimeException e) {
                // No route, or an address family that this machine lacks (which throws various exceptions). The
                // protocol treats either as a lost datagram.
                if (unsendable++ == 0) {
                    LOG.atInfo()
                            .setMessage("send.failed")
                            .addKeyValue("to", send.address())
                            .addKeyValue("reason", reason(e))
                            .log();
                }
            }
        }
        for (Step.LogEvent event : step.logs()) {
            LoggingEventBuilder line = event.warning() ? LOG.atWarn() : LOG.atInfo();
            line = line.setMessage(event.name());
            for (Map.Entry<String, Object> field : event.fields().entrySet()) {
                line = line.addKeyValue(field.getKey(), field.getValue());
            }
            line.log();
        }
        publisher.arrivals.accept(step.store());
        statusNews |= step.viewChanged() || !step.store().isEmpty();
        viewNews |= step.viewChanged();
        return true;
    }

    /**
     * Whether the step may forbid traffic: it changes this node's standing, or stores an entry durably, as for a
     * revocation.
     */
    private boolean mayClose(Step step) {
        Snapshot.Standing standing = core.get().standing();
        return standing != publisher.snapshot().standing() || (step.sync() && standing == Snapshot.Standing.MEMBER);
    }

    private boolean showsDeath() {
        return !core.get().isCatchingUp()
                && PublishPace.isUrgent(
                        publisher.snapshot().view().count(MemberStatus.DEAD),
                        core.get().shownDead());
    }

    private void publish() {
        viewNews = false;
        unpublished = !guard.survives("view", publisher::publish);
        pace.published(MeshSize.of(publisher.snapshot().view()), Clock.system().monotonicMillis());
    }

    private static String reason(Exception e) {
        return e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage();
    }

    private void closeQuietly() {
        try {
            sockets.close();
        } catch (IOException e) {
            LOG.warn("close.failed", e);
        }
    }

    /** Passes socket input to the core. */
    private final class CoreReceiver implements UdpSockets.Receiver {
        @Override
        public void received(byte[] datagram, InetSocketAddress from) {
            if (Clock.system().monotonicMillis() < backlogUntil) {
                return;
            }
            InetSocketAddress source = new InetSocketAddress(translation.inward(from.getAddress()), from.getPort());
            guard.survives(
                    "datagram",
                    () -> core.get().receive(datagram, source, Clock.system().now()));
        }

        @Override
        public void refused(Step.Probe probe) {
            guard.survives(
                    "refusal",
                    () -> core.get()
                            .refused(probe.target(), probe.id(), Clock.system().now()));
        }
    }
}
