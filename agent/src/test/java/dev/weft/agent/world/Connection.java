package dev.weft.agent.world;

import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketAddress;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/**
 * One end of a stream. It repeats what is not acknowledged, as TCP does, but has no window, and a write is one packet.
 */
final class Connection {
    private static final long FIRST_REPEAT_MILLIS = 1_000;
    private static final int MAX_REPEATS = 6;

    enum Type {
        OPEN,
        DATA,
        CLOSE,
        ACKNOWLEDGE,
        RESET
    }

    /** Its {@code id} names the receiving end. The two ends of a stream have the same one, with different signs. */
    record Packet(long id, Type type, long number, ByteBuffer data) {
        Packet reset() {
            return new Packet(-id, Type.RESET, 0, NOTHING);
        }
    }

    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    final long id;
    final SocketAddress local;
    final SocketAddress remote;
    final Bell bell = new Bell();
    Consumer<Packet> wire = packet -> {};
    Runnable whenOver = () -> {};

    private final Timeline time;
    private final Timeline.Alarm repeater;
    private final Deque<Packet> unacknowledged = new ArrayDeque<>();
    private final Deque<ByteBuffer> arrived = new ArrayDeque<>();
    private long sent;
    private long received;
    private int repeats;
    private boolean isEstablished;
    private boolean hasPeerClosed;
    private boolean isClosed;
    private String failure = "";

    Connection(Timeline time, long id, SocketAddress local, SocketAddress remote) {
        this.time = time;
        this.id = id;
        this.local = local;
        this.remote = remote;
        repeater = time.new Alarm(this::repeat);
    }

    void open() {
        send(Type.OPEN, NOTHING);
    }

    private void send(Type type, ByteBuffer data) {
        Packet packet = new Packet(-id, type, sent++, data);
        unacknowledged.add(packet);
        wire.accept(packet);
        if (!unacknowledged.isEmpty()) {
            repeater.within(FIRST_REPEAT_MILLIS);
        }
    }

    private void repeat() {
        if (++repeats > MAX_REPEATS) {
            fail("Connection timed out");
        } else {
            List.copyOf(unacknowledged).forEach(wire);
            repeater.within(FIRST_REPEAT_MILLIS << repeats);
        }
    }

    private void fail(String reason) {
        failure = reason;
        unacknowledged.clear();
        repeater.cancel();
        whenOver.run();
        bell.ring();
    }

    void receive(Packet packet) {
        if (packet.type == Type.RESET) {
            fail(isEstablished ? "Connection reset" : "Connection refused");
            return;
        }
        isEstablished = true;
        if (packet.type == Type.ACKNOWLEDGE) {
            if (unacknowledged.removeIf(waiting -> waiting.number < packet.number)) {
                repeats = 0;
                repeater.setTo(unacknowledged.isEmpty() ? Long.MAX_VALUE : time.millis + FIRST_REPEAT_MILLIS);
            }
        } else if (isClosed && packet.type == Type.DATA) {
            wire.accept(packet.reset());
        } else {
            if (packet.number == received) {
                received++;
                hasPeerClosed |= packet.type == Type.CLOSE;
                if (packet.data.hasRemaining()) {
                    arrived.add(packet.data.duplicate());
                }
            }
            wire.accept(new Packet(-id, Type.ACKNOWLEDGE, received, NOTHING));
        }
        if (isClosed && unacknowledged.isEmpty()) {
            whenOver.run();
        }
        bell.ring();
    }

    boolean isEstablished() {
        return isEstablished;
    }

    boolean isReadable() {
        return !arrived.isEmpty() || hasPeerClosed || isOver();
    }

    boolean isOver() {
        return isClosed || !failure.isEmpty();
    }

    void requireWorking() throws IOException {
        if (isClosed) {
            throw new SocketException("Socket closed");
        } else if (!failure.isEmpty()) {
            throw isEstablished ? new SocketException(failure) : new ConnectException(failure);
        }
    }

    int read(ByteBuffer target) throws IOException {
        if (arrived.isEmpty() && hasPeerClosed) {
            return -1;
        } else if (arrived.isEmpty()) {
            requireWorking();
        }
        int start = target.position();
        while (!arrived.isEmpty() && target.hasRemaining()) {
            ByteBuffer first = arrived.element();
            int length = Math.min(first.remaining(), target.remaining());
            target.put(first.slice(first.position(), length));
            if (!first.position(first.position() + length).hasRemaining()) {
                arrived.remove();
            }
        }
        return target.position() - start;
    }

    int write(ByteBuffer source) throws IOException {
        requireWorking();
        int length = source.remaining();
        if (length > 0) {
            send(Type.DATA, ByteBuffer.allocate(length).put(source).flip());
        }
        return length;
    }

    void close() {
        if (!isOver()) {
            isClosed = true;
            if (isEstablished) {
                send(Type.CLOSE, NOTHING);
            } else {
                fail("Socket closed");
            }
            bell.ring();
        }
    }
}
