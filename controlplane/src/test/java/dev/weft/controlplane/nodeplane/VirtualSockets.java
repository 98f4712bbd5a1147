package dev.weft.controlplane.nodeplane;

import dev.weft.controlplane.nodeplane.step.Step;
import dev.weft.controlplane.virtual.VirtualAlarm;
import dev.weft.controlplane.virtual.VirtualProcess;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Stands in for {@link UdpSockets}, and takes the turns of the real {@link EventLoop} in place of its thread. */
public final class VirtualSockets {

    /** A loop that spins takes time, too. */
    private static final int MAX_TURNS_AT_ONCE = 100;

    private static @Nullable VirtualSockets newest;

    private final VirtualProcess process = VirtualProcess.current();
    private final VirtualAlarm alarm = new VirtualAlarm(this::work);
    private final Queue<Consumer<UdpSockets.Receiver>> arrived = new ArrayDeque<>();
    private final Queue<Runnable> answers = new ArrayDeque<>();
    private final IOException wouldBlock = new IOException("the turn begins anew when the wait is over");
    private BooleanSupplier turn = () -> false;
    private boolean isInTurn;

    /** Stands in for the thread that completes the commands' futures. */
    static final class Answers extends ThreadPoolExecutor {
        private final VirtualSockets sockets = Objects.requireNonNull(newest);

        Answers(int least, int most, long idle, TimeUnit unit, BlockingQueue<Runnable> queue, ThreadFactory factory) {
            super(least, most, idle, unit, queue, factory);
        }

        @Override
        public void execute(Runnable answer) {
            sockets.answers.add(answer);
        }
    }

    static VirtualSockets bind(InetSocketAddress unused) {
        newest = new VirtualSockets();
        return newest;
    }

    /** Call it right after the plane's start. */
    public static VirtualSockets drive(NodePlane plane) {
        VirtualSockets sockets = Objects.requireNonNull(newest);
        try {
            Field field = NodePlane.class.getDeclaredField("loop");
            Method method = EventLoop.class.getDeclaredMethod("turn");
            field.setAccessible(true);
            method.setAccessible(true);
            Object loop = field.get(plane);
            sockets.turn = () -> sockets.turn(method, loop);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("the event loop has changed", e);
        }
        sockets.process.serveWith(sockets::work);
        sockets.alarm.within(0);
        return sockets;
    }

    private boolean turn(Method method, Object loop) {
        isInTurn = true;
        try {
            method.invoke(loop);
            return true;
        } catch (ReflectiveOperationException e) {
            if (!wouldBlock.equals(e.getCause())) {
                throw new IllegalStateException("the event loop has failed", e);
            }
            return false;
        } finally {
            isInTurn = false;
        }
    }

    private void work() {
        for (int turns = 0; turns < MAX_TURNS_AT_ONCE; turns++) {
            if (isInTurn || (!turn.getAsBoolean() && answers.isEmpty())) {
                return;
            }
            while (!answers.isEmpty()) {
                answers.remove().run();
            }
        }
        alarm.within(1);
    }

    public void deliver(byte[] datagram, InetSocketAddress from) {
        arrive(receiver -> receiver.received(datagram, from));
    }

    private void arrive(Consumer<UdpSockets.Receiver> input) {
        process.receive(() -> {
            arrived.add(input);
            alarm.within(0);
        });
    }

    void await(long millis) throws IOException {
        if (millis > 0 && arrived.isEmpty()) {
            alarm.within(millis);
            throw wouldBlock;
        }
    }

    void wakeUp() {
        if (VirtualProcess.isInTask()) {
            alarm.within(0);
        } else {
            process.run(this::work);
        }
    }

    void send(Step.Send send, long unusedNow) {
        Step.Probe probe = send.probe();
        process.surroundings().send(send.address(), send.datagram(), () -> {
            if (probe != null) {
                arrive(receiver -> receiver.refused(probe));
            }
        });
    }

    void receive(UdpSockets.Receiver receiver, long unusedNow) {
        while (!arrived.isEmpty()) {
            arrived.remove().accept(receiver);
        }
    }
}
