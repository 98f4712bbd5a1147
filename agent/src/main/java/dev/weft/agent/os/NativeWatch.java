package dev.weft.agent.os;

import com.sun.jna.NativeLong;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.BitSet;
import java.util.List;

/** A {@link SocketWatch} by poll(2). */
final class NativeWatch implements SocketWatch {

    private static final int POLLOUT = 4;
    private static final int POLLFD_BYTES = 8;
    private static final int REVENTS_OFFSET = 6;

    private final int bell;
    private boolean hasRung;
    private boolean closed;

    NativeWatch() throws IOException {
        // The flags of eventfd have the values of those of socket.
        bell = NativeSocket.check(LibC.eventfd(0, LibC.SOCK_NONBLOCK | LibC.SOCK_CLOEXEC));
    }

    @Override
    public BitSet await(List<ClientSocket> sockets, int millis) throws IOException {
        ByteBuffer polled = ByteBuffer.allocate((sockets.size() + 1) * POLLFD_BYTES);
        polled.order(ByteOrder.nativeOrder());
        for (ClientSocket socket : sockets) {
            int event = socket.awaitsFirstMessage() ? POLLOUT : LibC.POLLIN;
            polled.putInt(((NativeSocket) socket).descriptor)
                    .putShort((short) event)
                    .putShort((short) 0);
        }
        polled.putInt(bell).putShort((short) LibC.POLLIN);
        int result = LibC.poll(polled.array(), new NativeLong(sockets.size() + 1L), millis);
        if (result < 0 && LibC.errorNumber() != LibC.EINTR) {
            NativeSocket.check(result);
        }
        silence();
        BitSet ready = new BitSet();
        for (int i = 0; i < sockets.size(); i++) {
            if (polled.getShort(i * POLLFD_BYTES + REVENTS_OFFSET) != 0) {
                ready.set(i);
            }
        }
        return ready;
    }

    @Override
    public synchronized void wake() {
        if (!hasRung && !closed) {
            hasRung = true;
            LibC.write(bell, NativeSocket.struct(Long.BYTES).putLong(1).array(), new NativeLong(Long.BYTES));
        }
    }

    private synchronized void silence() {
        if (hasRung) {
            hasRung = false;
            LibC.read(bell, new byte[Long.BYTES], new NativeLong(Long.BYTES));
        }
    }

    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            LibC.close(bell);
        }
    }
}
