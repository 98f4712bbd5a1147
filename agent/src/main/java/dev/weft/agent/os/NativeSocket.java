package dev.weft.agent.os;

import com.sun.jna.NativeLong;
import java.io.EOFException;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Locale;

/** A {@link ClientSocket} of the C library. */
final class NativeSocket implements ClientSocket {
    private static final int SOCK_STREAM = 1;
    private static final int IPPROTO_ICMP = 1;
    private static final int IPPROTO_ICMPV6 = 58;
    private static final int SOL_SOCKET = 1;
    private static final int SO_BINDTOIFINDEX = 62;
    private static final int EAGAIN = 11;

    private static final int EINPROGRESS = 115;
    private static final int SOCKADDR_IN6_BYTES = 28;
    private static final int SCOPE_OFFSET = 24;

    final int descriptor;
    private final byte[] peer;
    private final boolean isTcp;
    private boolean hasSent;

    private NativeSocket(InetSocketAddress server, int type, boolean isExempt, int interfaceIndex) throws IOException {
        isTcp = type == SOCK_STREAM;
        int family = server.getAddress() instanceof Inet6Address ? LibC.AF_INET6 : LibC.AF_INET;
        peer = struct(SOCKADDR_IN6_BYTES)
                .putShort((short) family)
                .putInt(SCOPE_OFFSET, server.getAddress() instanceof Inet6Address ipv6 ? ipv6.getScopeId() : 0)
                .order(ByteOrder.BIG_ENDIAN)
                .putShort((short) server.getPort())
                .put(family == LibC.AF_INET ? 4 : 8, server.getAddress().getAddress())
                .array();
        int protocol = type != LibC.SOCK_RAW ? 0 : family == LibC.AF_INET ? IPPROTO_ICMP : IPPROTO_ICMPV6;
        UnderlayUser.Opener<Integer> opener =
                () -> check(LibC.socket(family, type | LibC.SOCK_NONBLOCK | LibC.SOCK_CLOEXEC, protocol));
        descriptor = isExempt ? UnderlayUser.open(opener) : opener.open();
        byte[] index = struct(Integer.BYTES).putInt(interfaceIndex).array();
        try {
            if (interfaceIndex != ANY_INTERFACE
                    && LibC.setsockopt(descriptor, SOL_SOCKET, SO_BINDTOIFINDEX, index, index.length) < 0) {
                throw new IOException("binding a socket to an interface needs Linux 5.7");
            }
            if (LibC.connect(descriptor, peer, peer.length) < 0 && LibC.errorNumber() != EINPROGRESS) {
                throw failure();
            }
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    static NativeSocket connect(InetSocketAddress server, boolean isTcp, boolean isExempt, int interfaceIndex)
            throws IOException {
        return new NativeSocket(server, isTcp ? SOCK_STREAM : LibC.SOCK_DGRAM, isExempt, interfaceIndex);
    }

    /** A socket for all ICMP messages to and from the address. It needs {@code CAP_NET_RAW}. */
    static NativeSocket icmp(InetAddress address) throws IOException {
        return new NativeSocket(new InetSocketAddress(address, 0), LibC.SOCK_RAW, false, ANY_INTERFACE);
    }

    @Override
    public boolean awaitsFirstMessage() {
        return isTcp && !hasSent;
    }

    @Override
    public void send(byte[] message) throws IOException {
        hasSent = true;
        int sent = LibC.sendto(
                        descriptor, message, new NativeLong(message.length), LibC.MSG_NOSIGNAL, peer, peer.length)
                .intValue();
        boolean isLost = sent < 0 && !isTcp && (LibC.errorNumber() == EAGAIN || LibC.errorNumber() == LibC.ENOBUFS);
        if (!isLost && check(sent) < message.length) {
            throw new IOException("the message is too long");
        }
    }

    @Override
    public byte[] receive(int maxBytes) throws IOException {
        byte[] buffer = new byte[maxBytes];
        int length = LibC.read(descriptor, buffer, new NativeLong(maxBytes)).intValue();
        if (length < 0 && LibC.errorNumber() == EAGAIN) {
            return new byte[0];
        } else if (length == 0 && isTcp) {
            throw new EOFException("the connection was closed");
        }
        return Arrays.copyOf(buffer, check(length));
    }

    static ByteBuffer struct(int bytes) {
        return ByteBuffer.allocate(bytes).order(ByteOrder.nativeOrder());
    }

    static int check(int result) throws IOException {
        if (result < 0) {
            throw failure();
        }
        return result;
    }

    private static IOException failure() {
        int error = LibC.errorNumber();
        return new IOException(
                switch (error) {
                    case LibC.ECONNREFUSED -> "the port is closed";
                    case LibC.ENOKEY -> "no tunnel leads there";
                    default -> LibC.strerror(error).toLowerCase(Locale.ROOT);
                });
    }

    @Override
    public void close() {
        LibC.close(descriptor);
    }
}
