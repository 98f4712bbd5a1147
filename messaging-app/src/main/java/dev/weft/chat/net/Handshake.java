package dev.weft.chat.net;

import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.PrivateKey32;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Opens a connection with two frames in each direction: a hello, then a signature over both hellos that proves key
 * ownership. Both sides send their hello immediately. Does no I/O: bytes in, bytes out.
 *
 * <p>The key must match the one announced by the member at the connection's source address. WireGuard lets no other
 * node send from that address, so a member cannot relay a handshake between two others.
 */
final class Handshake {
    private static final byte[] DOMAIN = "weft-chat-proof-1\0".getBytes(StandardCharsets.US_ASCII);

    private final Crypto crypto;
    private final PrivateKey32 signingKey;
    private final boolean dialled;
    private final Peer peer;
    private final Hello own;
    private final byte[] ownFrame;
    private @Nullable Hello other;
    private byte[] otherFrame = {};
    private boolean done;

    /**
     * Begins a handshake.
     *
     * @param dialled whether this side made the connection
     * @param peer the peer expected at the other end
     */
    Handshake(Crypto crypto, PrivateKey32 signingKey, boolean dialled, Peer peer, Hello own) {
        this.crypto = crypto;
        this.signingKey = signingKey;
        this.dialled = dialled;
        this.peer = peer;
        this.own = own;
        this.ownFrame = own.encode();
    }

    /** The first frame to send. */
    byte[] hello() {
        return FrameTypes.frame(FrameTypes.HELLO, ownFrame);
    }

    /** Processes the peer's next frame and returns the response; empty once {@link #isDone}. */
    byte[] receive(byte[] frame) throws ClosedException {
        if (FrameTypes.of(frame) != (other == null ? FrameTypes.HELLO : FrameTypes.PROOF)) {
            throw new ClosedException(CloseReason.MALFORMED);
        }
        byte[] content = FrameTypes.content(frame);
        if (other == null) {
            other = check(content);
            otherFrame = content;
            return FrameTypes.frame(FrameTypes.PROOF, crypto.sign(signingKey, signed(dialled)));
        }
        if (!crypto.verify(other.key(), signed(!dialled), content)) {
            throw new ClosedException(CloseReason.FORGED);
        }
        done = true;
        return new byte[0];
    }

    private Hello check(byte[] frame) throws ClosedException {
        Hello hello;
        try {
            hello = Hello.decode(frame);
        } catch (MalformedException e) {
            throw new ClosedException(CloseReason.MALFORMED);
        }
        if (!hello.versions().contains(Hello.VERSION)) {
            throw new ClosedException(CloseReason.NO_COMMON_VERSION);
        }
        if (!hello.network().equals(own.network())) {
            throw new ClosedException(CloseReason.WRONG_NETWORK);
        }
        if (!hello.key().equals(peer.key())) {
            throw new ClosedException(CloseReason.WRONG_KEY);
        }
        return hello;
    }

    boolean isDone() {
        return done;
    }

    /** The peer's hello, available once {@link #isDone}. */
    Hello other() {
        if (other == null) {
            throw new IllegalStateException("no hello yet");
        }
        return other;
    }

    private byte[] signed(boolean byDialler) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.writeBytes(DOMAIN);
        for (byte[] hello : dialled ? new byte[][] {ownFrame, otherFrame} : new byte[][] {otherFrame, ownFrame}) {
            bytes.writeBytes(
                    ByteBuffer.allocate(Integer.BYTES).putInt(hello.length).array());
            bytes.writeBytes(hello);
        }
        bytes.write(byDialler ? 1 : 2);
        return bytes.toByteArray();
    }
}
