package dev.weft.chat.net;

import dev.weft.chat.conversation.ChatIdentity;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.NetworkId;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.util.List;

/** A member that can complete the handshake and then send arbitrary data. */
public final class MadPeer implements AutoCloseable {
    private static final int READ_MILLIS = 20_000;
    private static final Crypto CRYPTO = new BouncyCastleCrypto();

    private final Socket socket = new Socket();
    private final DataOutputStream out;
    private final DataInputStream in;

    private MadPeer(InetAddress from, InetAddress to, int port) throws IOException {
        socket.bind(new InetSocketAddress(from, 0));
        socket.connect(new InetSocketAddress(to, port), READ_MILLIS);
        socket.setSoTimeout(READ_MILLIS);
        out = new DataOutputStream(socket.getOutputStream());
        in = new DataInputStream(socket.getInputStream());
    }

    /** Connects and sends nothing. */
    public static MadPeer silent(InetAddress from, InetAddress to, int port) throws IOException {
        return new MadPeer(from, to, port);
    }

    /** Connects and sends a hello without waiting for the response. */
    public static MadPeer greeting(
            InetAddress from, InetAddress to, int port, ChatIdentity identity, NetworkId network, long start)
            throws IOException {
        MadPeer peer = new MadPeer(from, to, port);
        peer.frame(FrameTypes.frame(
                FrameTypes.HELLO, hello(identity, network, start).encode()));
        return peer;
    }

    /** Sends a hello as the given identity, followed by an invalid signature. */
    public static MadPeer forging(InetAddress from, Peer to, ChatIdentity identity, NetworkId network, long start)
            throws IOException {
        MadPeer peer = greeting(from, to.addresses().get(0), to.port(), identity, network, start);
        peer.frame(FrameTypes.frame(FrameTypes.PROOF, new byte[Crypto.SIGNATURE_BYTES]));
        return peer;
    }

    /** Connects and completes a valid handshake. */
    public static MadPeer proven(InetAddress from, Peer to, ChatIdentity identity, NetworkId network, long start)
            throws IOException {
        MadPeer peer = new MadPeer(from, to.addresses().get(0), to.port());
        Handshake handshake = new Handshake(CRYPTO, identity.signing(), true, to, hello(identity, network, start));
        peer.frame(handshake.hello());
        try {
            peer.frame(handshake.receive(peer.read()));
            handshake.receive(peer.read());
        } catch (ClosedException e) {
            throw new IOException("the handshake failed", e);
        }
        return peer;
    }

    private static Hello hello(ChatIdentity identity, NetworkId network, long start) {
        return new Hello(List.of(Hello.VERSION), network, identity.key(), start, 1, 1, new byte[Hello.CHALLENGE_BYTES]);
    }

    /** Sends a length-prefixed frame. */
    public void frame(byte[] frame) throws IOException {
        out.writeInt(frame.length);
        out.write(frame);
        out.flush();
    }

    /** Sends a length prefix without the frame. */
    public void length(int length) throws IOException {
        out.writeInt(length);
        out.flush();
    }

    /** Reads the next frame. */
    public byte[] read() throws IOException {
        byte[] frame = new byte[in.readInt()];
        in.readFully(frame);
        return frame;
    }

    /** Reads until the other side closes the connection; returns false on timeout. */
    public boolean isClosed() throws IOException {
        try {
            while (true) {
                read();
            }
        } catch (EOFException | SocketException e) {
            return true;
        } catch (java.net.SocketTimeoutException e) {
            return false;
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
