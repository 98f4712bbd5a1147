package dev.weft.agent.nat;

import dev.weft.agent.config.AgentConfig;
import dev.weft.agent.kernel.Applier;
import dev.weft.agent.kernel.Footprint;
import dev.weft.agent.kernel.KernelState;
import dev.weft.agent.kernel.Plan;
import dev.weft.agent.kernel.Step;
import dev.weft.agent.nat.PunchSchedule.Range;
import dev.weft.agent.os.Clock;
import dev.weft.agent.os.InstallHint;
import dev.weft.agent.os.MachineException;
import dev.weft.agent.os.UnderlayUser;
import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.os.netlink.Netlink;
import dev.weft.controlplane.DataPath;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.Entropy;
import dev.weft.controlplane.invite.Contact;
import dev.weft.controlplane.underlay.Underlay;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Drives {@link OuterSurvey} and {@link Punching}. It has sockets, a table and a timer only while they are needed. The
 * table is not part of the reconciler's desired state, since a machine that is still joining has none.
 */
public final class NatTraversal implements AutoCloseable {

    /** Divides each phase of {@link PunchSchedule}. */
    private static final int STEP_SECONDS = 5;

    private static final long OPENING_STEP_MILLIS = 500;
    private static final long REOPEN_MILLIS = 20_000;
    private static final long RETRY_MILLIS = 30_000;
    private static final int MAX_DATAGRAMS = 256;
    private static final Logger LOG = LoggerFactory.getLogger(NatTraversal.class);

    private final Machine machine = Machine.local();
    private final Netlink network = new Netlink();
    private final Clock clock = Clock.system();
    private final Punching punching = new Punching(to -> network.sourceTo(to.address())
            .filter(source -> Contact.isPrivate(new Endpoint(source, to.port())))
            .isPresent());
    private final ScheduledThreadPoolExecutor worker = new ScheduledThreadPoolExecutor(1, task -> {
        Thread thread = new Thread(task, "nat");
        thread.setDaemon(true);
        return thread;
    });
    private final Footprint names;
    private final Map<Flow.Port, Integer> ports;
    private final Underlay underlay;
    private final Supplier<Snapshot> snapshot;
    private final Map<Flow, Long> openedMillis = new HashMap<>();
    private volatile OuterEndpoints outer = OuterEndpoints.UNKNOWN;
    private volatile boolean hasArrived;
    private Consumer<List<Endpoint>> liftListener = endpoints -> {};
    private List<Endpoint> heldBack = List.of();
    private DataPath path = DataPath.NONE;
    private @Nullable Holder holder;
    private @Nullable StandInSockets sockets;
    private @Nullable ScheduledFuture<?> timer;
    private String written = "";
    private String failure = "";
    private long retryMillis = Long.MIN_VALUE;

    private record Holder(OuterSurvey survey, Supplier<List<Endpoint>> nodes, Runnable listener) {}

    public NatTraversal(AgentConfig config, Underlay underlay, Supplier<Snapshot> snapshot) {
        this.names = new Footprint(config.interfaceName());
        this.ports = Map.of(Flow.Port.CONTROL, config.controlPort(), Flow.Port.WIREGUARD, config.listenPort());
        this.underlay = underlay;
        this.snapshot = snapshot;
        worker.setRemoveOnCancelPolicy(true);
    }

    /**
     * Learns the outer endpoints, which takes a second, and keeps them until {@link #release}. Further calls change
     * nothing. Neither argument may block or take a lock.
     *
     * @param nodes nodes of the DHT that have answered lately
     * @param listener is called when {@link #outer} has changed
     */
    public synchronized void hold(Supplier<List<Endpoint>> nodes, Runnable listener) {
        if (holder == null) {
            holder = new Holder(new OuterSurvey(Entropy.secure()), nodes, listener);
            step();
        }
    }

    /** Stops asking the DHT, and expects nobody any more. */
    public synchronized void release() {
        holder = null;
        outer = OuterEndpoints.UNKNOWN;
        expect(List.of(), List.of());
    }

    /** Names the endpoints of the next {@link #expect} whose routers are known to be open for this machine. */
    public synchronized void setOpened(List<Endpoint> endpoints) {
        punching.setOpened(endpoints);
    }

    /** Sets the listener for endpoints that WireGuard's packets can reach from now on; it must not block. */
    public synchronized void onLimitLifted(Consumer<List<Endpoint>> listener) {
        liftListener = listener;
    }

    public OuterEndpoints outer() {
        return outer;
    }

    /**
     * Opens this machine's router for the endpoints in the records of all silent members and newcomers, in place of
     * those of the last call. Call it before anything is sent to them, and offer both kinds as candidates until the
     * tunnel works.
     */
    public synchronized void expect(List<Endpoint> control, List<Endpoint> wireguard) {
        punching.expect(control, wireguard);
        step();
    }

    /** Must see each snapshot before the reconciler does, and acts on the first that gives WireGuard its peers. */
    public void prepare(Snapshot next) {
        if (!hasArrived && next.standing() != Snapshot.Standing.JOINING) {
            synchronized (this) {
                hasArrived = true;
                if (network.link(names.meshInterface()).isEmpty()) {
                    punching.arrive(next, clock.monotonicMillis());
                }
                step(next);
            }
        }
    }

    /** Takes the data plane's current paths. */
    public synchronized void see(DataPath now) {
        path = now;
        if (!now.unreached().isEmpty() || sockets != null) {
            stepIn(0);
        }
    }

    private synchronized void step() {
        step(snapshot.get());
    }

    private void step(Snapshot current) {
        long now = clock.monotonicMillis();
        if (worker.isShutdown()) {
            return;
        }
        if (now >= retryMillis) {
            try {
                stepIn(act(current, now));
                failure = "";
                return;
            } catch (IOException | RuntimeException e) {
                String reason = machine.filterTables().hasNft()
                        ? String.valueOf(e.getMessage())
                        : "nft is not installed: " + InstallHint.of("nft");
                if (!reason.equals(failure)) {
                    LOG.atInfo().addKeyValue("reason", reason).log("nat.unaided");
                }
                failure = reason;
                retryMillis = now + RETRY_MILLIS;
            }
        }
        report(OuterEndpoints.missing("the agent cannot ask for its outer ports: " + failure), now);
        stepIn(retryMillis - now);
    }

    /** Returns the time until the next step. */
    private long act(Snapshot current, long now) throws IOException {
        long seconds = clock.epochSeconds();
        boolean isLearning = holder != null && outer.equals(OuterEndpoints.UNKNOWN);
        Map<Flow, Range> ranges = punching.ranges(current, path, isLearning, now, seconds);
        long wait = ranges.containsValue(Range.OWN_ROUTER)
                ? OPENING_STEP_MILLIS
                : ranges.isEmpty() ? Long.MAX_VALUE : 1_000 * (STEP_SECONDS - seconds % STEP_SECONDS);
        ranges.entrySet().removeIf(flow -> flow.getValue() == Range.PEER && !punching.isExpected(flow.getKey()));
        openedMillis
                .entrySet()
                .removeIf(opened -> now - opened.getValue() >= REOPEN_MILLIS || !ranges.containsKey(opened.getKey()));
        if (holder == null && ranges.isEmpty()) {
            clear();
            reportLifted(ranges);
            return wait;
        }
        StandInSockets open = sockets == null ? new StandInSockets(underlay) : sockets;
        sockets = open;
        write(PunchTable.text(names.punchTable(), ports, open.ports(), UnderlayUser.id(), ranges));
        reportLifted(ranges);
        ranges.forEach((flow, range) -> {
            if (range != Range.NOWHERE && openedMillis.putIfAbsent(flow, now) == null) {
                open.send(flow, new byte[0]);
            }
        });
        if (holder == null) {
            return wait;
        }
        OuterSurvey survey = holder.survey();
        open.drain(MAX_DATAGRAMS, survey::received);
        survey.step(holder.nodes().get(), now).forEach(open::send);
        report(survey.result(), now);
        return Math.min(wait, survey.dueMillis() - now);
    }

    private void reportLifted(Map<Flow, Range> ranges) {
        List<Endpoint> before = heldBack;
        heldBack = ranges.keySet().stream()
                .filter(flow -> flow.port() == Flow.Port.WIREGUARD && ranges.get(flow) != Range.PEER)
                .map(Flow::to)
                .toList();
        List<Endpoint> lifted =
                before.stream().filter(to -> !heldBack.contains(to)).toList();
        if (!lifted.isEmpty()) {
            liftListener.accept(lifted);
        }
    }

    private void report(OuterEndpoints found, long now) {
        if (holder != null && !found.equals(outer)) {
            outer = found;
            found.wireguard().ifPresent(endpoint -> punching.learned(endpoint, now));
            LOG.atInfo()
                    .addKeyValue(
                            "result", found.wireguard().map(Endpoint::toString).orElse(found.problem()))
                    .log("nat.outer");
            holder.listener().run();
        }
    }

    private void stepIn(long millis) {
        if (timer != null) {
            timer.cancel(false);
        }
        timer = millis == Long.MAX_VALUE || worker.isShutdown()
                ? null
                : worker.schedule(() -> step(), millis, TimeUnit.MILLISECONDS);
    }

    /** A firewall's reload may have removed the table, and an agent that was killed may have left one. */
    private void write(String text) {
        if (network.filterTables().contains(names.punchTable())
                ? text.isEmpty() || !text.equals(written)
                : !text.isEmpty()) {
            new Applier(machine)
                    .apply(Plan.ofPeers(
                            names.meshInterface(),
                            List.of(new Step.SetTable(
                                    names.punchTable(), new KernelState.Table(text, List.of()), false))));
        }
        written = text;
    }

    private void clear() throws IOException {
        write("");
        if (sockets != null) {
            sockets.close();
            sockets = null;
        }
    }

    /** Stops, and removes the table. */
    @Override
    public synchronized void close() {
        worker.shutdownNow();
        try {
            clear();
        } catch (IOException | MachineException e) {
            LOG.warn("cannot remove the nftables table {}: {}", names.punchTable(), e.getMessage());
        }
    }
}
