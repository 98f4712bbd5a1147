package dev.weft.controlplane.coordinator;

import dev.weft.controlplane.time.Moment;
import dev.weft.controlplane.time.SystemTime;
import dev.weft.controlplane.underlay.Underlay;
import dev.weft.controlplane.virtual.VirtualAlarm;
import dev.weft.controlplane.virtual.VirtualProcess;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Consumer;

/** Stands in for {@link ClientLoop}, whose sockets only a lab runs. */
final class VirtualClientLoop {
    private static final long REQUEST_MILLIS = 50;
    private static final long LONGEST_WAIT_MILLIS = 1_000;

    private final VirtualProcess process = VirtualProcess.current();
    private final VirtualAlarm alarm = new VirtualAlarm(this::turn);
    private final Queue<Consumer<Moment>> commands = new ArrayDeque<>();
    private final VirtualHttps https;
    private final ClientCore core;
    private final CoordinatorClient.Listener listener;
    private CoordinatorState told;
    private boolean isStopped;

    private VirtualClientLoop(VirtualHttps https, ClientCore core, CoordinatorClient.Listener listener) {
        this.https = https;
        this.core = core;
        this.listener = listener;
        this.told = core.state();
    }

    static VirtualClientLoop start(
            VirtualHttps https, Underlay unused, ClientCore core, CoordinatorClient.Listener listener) {
        VirtualClientLoop loop = new VirtualClientLoop(https, core, listener);
        loop.submit(now -> listener.state(core.state()));
        return loop;
    }

    CoordinatorState state() {
        return core.expiringState().at(SystemTime.now());
    }

    ClientCore core() {
        return core;
    }

    void submit(Consumer<Moment> command) {
        commands.add(command);
        alarm.within(0);
    }

    void leave(long atMostMillis) {
        submit(core::leave);
        process.await(core::isGone, atMostMillis);
    }

    void stop() {
        isStopped = true;
    }

    private void turn() {
        if (isStopped) {
            return;
        }
        Moment now = SystemTime.now();
        while (!commands.isEmpty()) {
            commands.remove().accept(now);
        }
        core.wake(now);
        carryOut(core.takeStep(), now);
        alarm.within(Math.min(LONGEST_WAIT_MILLIS, Math.max(now.millis() + 1, core.nextWakeMillis()) - now.millis()));
    }

    private void carryOut(Outgoing.Step step, Moment now) {
        for (byte[] datagram : step.datagrams()) {
            process.surroundings()
                    .report(datagram, update -> process.receive(() -> submit(at -> core.receive(update, at))));
        }
        Optional.ofNullable(step.ask())
                .map(https::ask)
                .ifPresent(answer -> process.after(REQUEST_MILLIS, () -> submit(at -> core.answered(answer, at))));
        if (!step.entries().isEmpty()) {
            listener.entries(step.entries());
        }
        Optional.ofNullable(step.statuses())
                .ifPresent(all -> listener.statuses(Map.copyOf(all), Instant.ofEpochMilli(now.wallMillis())));
        if (core.state().phase() != told.phase() || !core.state().text().equals(told.text())) {
            told = core.state();
            listener.state(told);
        }
    }
}
