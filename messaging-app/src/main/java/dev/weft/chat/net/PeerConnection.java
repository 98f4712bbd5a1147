package dev.weft.chat.net;

import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.time.TokenBucket;
import java.io.IOException;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import org.jspecify.annotations.Nullable;

/** One TCP connection: first the handshake, then frames. */
final class PeerConnection {
    /** An idle connection sends a ping after this long. */
    static final long PING_MILLIS = 5_000;
    /** The connection is closed if nothing was received, or nothing could be written, for this long. */
    static final long SILENCE_MILLIS = 15_000;

    static final long HANDSHAKE_MILLIS = 5_000;
    /** How long reading pauses when the peer exceeds its rate limit. */
    static final long PAUSE_MILLIS = 50;

    static final int MAX_FRAMES_PER_SECOND = 4_000;
    static final int MAX_BYTES_PER_SECOND = 32 * 1024 * 1024;
    /** Frames read from one connection before the others get a turn. */
    private static final int FRAMES_AT_A_TIME = 64;

    private static final byte[] PING = {FrameTypes.PING};

    /** Receives frames once the handshake is done. */
    interface Receiver {
        /** The peer has authenticated. */
        void opened(PeerConnection connection) throws ClosedException;

        void frame(PeerConnection connection, byte[] frame);
    }

    private final long number;
    private final SocketChannel channel;
    private final SelectionKey key;
    private final Peer peer;
    private final boolean dialled;
    private final Handshake handshake;
    private final long createdMillis;
    private final FrameReader reader = new FrameReader(Hello.MAX_BYTES + 1);
    private final SendQueue queue = new SendQueue();
    private final TokenBucket frames = new TokenBucket(MAX_FRAMES_PER_SECOND, MAX_FRAMES_PER_SECOND);
    private final TokenBucket bytes = new TokenBucket(MAX_BYTES_PER_SECOND, MAX_BYTES_PER_SECOND);
    private long heardMillis;
    private long wroteMillis;
    private long pausedUntilMillis;
    private boolean more;
    private boolean connecting;
    private boolean open;
    private @Nullable CloseReason closed;

    PeerConnection(
            long number,
            SocketChannel channel,
            SelectionKey key,
            Peer peer,
            boolean dialled,
            Handshake handshake,
            long now) {
        this.number = number;
        this.channel = channel;
        this.key = key;
        this.peer = peer;
        this.dialled = dialled;
        this.handshake = handshake;
        this.createdMillis = now;
        this.heardMillis = now;
        this.wroteMillis = now;
        this.connecting = dialled && !channel.isConnected();
        queue.offer(handshake.hello());
        interest();
    }

    long number() {
        return number;
    }

    NodeId chatId() {
        return peer.chatId();
    }

    Peer peer() {
        return peer;
    }

    boolean dialled() {
        return dialled;
    }

    /** Whether the peer has authenticated. */
    boolean isOpen() {
        return open;
    }

    /** The peer's hello; only for open connections. */
    Hello hello() {
        return handshake.other();
    }

    /** Why the connection is marked for closing; null while it is live. */
    @Nullable
    CloseReason closed() {
        return closed;
    }

    void close(CloseReason reason) {
        if (closed == null) {
            closed = reason;
        }
    }

    /** Queues a frame, and flushes at once if the queue was empty. */
    void send(byte[] frame, long now) {
        boolean idle = queue.isEmpty();
        enqueue(frame, now);
        if (idle) {
            flush(now);
        }
    }

    /** Queues a frame until the next {@link #flush}, or until the channel is writable. */
    void enqueue(byte[] frame, long now) {
        if (closed != null) {
            return;
        }
        if (queue.isEmpty()) {
            wroteMillis = now;
        }
        if (!queue.offer(frame)) {
            flush(now);
            if (!queue.offer(frame)) {
                close(CloseReason.SLOW_READER);
            }
        }
        interest();
    }

    /** Performs the I/O that the channel is ready for. */
    void ready(Receiver receiver, long now) {
        if (connecting && key.isConnectable()) {
            try {
                connecting = !channel.finishConnect();
            } catch (IOException e) {
                close(CloseReason.UNREACHABLE);
                return;
            }
        }
        if (!connecting) {
            if (!queue.isEmpty()) {
                flush(now);
            }
            read(receiver, now);
        }
        interest();
    }

    void flush(long now) {
        if (connecting || closed != null) {
            return;
        }
        try {
            if (queue.writeTo(channel) > 0) {
                wroteMillis = now;
            }
        } catch (IOException e) {
            close(CloseReason.ENDED_BY_PEER);
        }
        interest();
    }

    /** Complete frames received before the end of the stream are still delivered. */
    private void read(Receiver receiver, long now) {
        more = false;
        try {
            for (int taken = 0; closed == null && taken < FRAMES_AT_A_TIME; ) {
                if (pausedUntilMillis > now) {
                    return;
                }
                byte[] frame = reader.next();
                if (frame != null) {
                    if (!frames.overdraw(1, now)) {
                        pausedUntilMillis = now + PAUSE_MILLIS;
                    }
                    taken++;
                    take(frame, receiver, now);
                    continue;
                }
                int count = reader.readFrom(channel);
                if (count < 0) {
                    close(CloseReason.ENDED_BY_PEER);
                } else if (count == 0) {
                    return;
                } else {
                    heardMillis = now;
                    if (!bytes.overdraw(count, now)) {
                        pausedUntilMillis = now + PAUSE_MILLIS;
                    }
                }
            }
            // More frames may be in the buffer, which the selector cannot see.
            more = true;
        } catch (ClosedException e) {
            close(e.closure());
        } catch (IOException e) {
            close(CloseReason.ENDED_BY_PEER);
        }
    }

    private void take(byte[] frame, Receiver receiver, long now) throws ClosedException {
        if (open) {
            // Frames of unknown type are passed on too; the receiver counts them.
            if (FrameTypes.of(frame) != FrameTypes.PING) {
                receiver.frame(this, frame);
            }
            return;
        }
        byte[] answer = handshake.receive(frame);
        if (answer.length > 0) {
            send(answer, now);
        }
        if (handshake.isDone()) {
            reader.allow(FrameReader.MAX_FRAME_BYTES);
            // Set first, because the receiver may send immediately.
            open = true;
            receiver.opened(this);
        }
    }

    /** Sends pings, resumes reading after a pause, and detects timeouts. */
    void tick(Receiver receiver, long now) {
        if (closed != null) {
            return;
        }
        if (!open && now - createdMillis >= HANDSHAKE_MILLIS) {
            close(connecting ? CloseReason.UNREACHABLE : CloseReason.HANDSHAKE_TIMEOUT);
            return;
        }
        boolean pauseIsOver = pausedUntilMillis != 0 && pausedUntilMillis <= now;
        if (pauseIsOver) {
            pausedUntilMillis = 0;
            heardMillis = now;
        }
        if (pauseIsOver || more) {
            read(receiver, now);
            interest();
        }
        if (now - heardMillis >= SILENCE_MILLIS && pausedUntilMillis == 0) {
            close(CloseReason.SILENT);
        } else if (!queue.isEmpty() && now - wroteMillis >= SILENCE_MILLIS) {
            close(CloseReason.SLOW_READER);
        } else if (open && queue.isEmpty() && now - wroteMillis >= PING_MILLIS) {
            send(PING, now);
        }
    }

    /** When {@link #tick} is next due. */
    long nextTickMillis() {
        if (!open) {
            return createdMillis + HANDSHAKE_MILLIS;
        }
        if (pausedUntilMillis != 0) {
            return pausedUntilMillis;
        }
        if (more) {
            return createdMillis;
        }
        return Math.min(wroteMillis + (queue.isEmpty() ? PING_MILLIS : SILENCE_MILLIS), heardMillis + SILENCE_MILLIS);
    }

    private void interest() {
        if (closed != null || !key.isValid()) {
            return;
        }
        if (connecting) {
            key.interestOps(SelectionKey.OP_CONNECT);
        } else {
            key.interestOps((pausedUntilMillis != 0 ? 0 : SelectionKey.OP_READ)
                    | (queue.isEmpty() ? 0 : SelectionKey.OP_WRITE));
        }
    }

    /** Closes the channel; {@link #close} only marks it for closing. */
    void release() throws IOException {
        key.cancel();
        channel.close();
    }
}
