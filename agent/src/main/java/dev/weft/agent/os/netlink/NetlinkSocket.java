package dev.weft.agent.os.netlink;

import com.sun.jna.Memory;
import com.sun.jna.NativeLong;
import dev.weft.agent.os.Abandoned;
import dev.weft.agent.os.LibC;
import dev.weft.agent.os.MachineException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;

/** A netlink socket, usually to the routing subsystem (NETLINK_ROUTE). Not thread-safe. */
final class NetlinkSocket implements Abandoned.Connection {
    /** Links, and IPv4 and IPv6 addresses and routes: the RTMGRP_* of rtnetlink.h. */
    static final int ALL_CHANGES = 0x1 | 0x10 | 0x40 | 0x100 | 0x400;

    /** RTNLGRP_NEXTHOP. */
    static final int NEXT_HOPS = 1 << 31;

    static final int NO_CHANGES = 0;

    static final int ROUTE = 0;
    static final int NETFILTER = 12;
    /** Serves subsystems without their own protocol number, such as WireGuard. */
    static final int GENERIC = 16;

    private static final int ADDRESS_BYTES = 12;
    private static final int SOL_NETLINK = 270;
    private static final int GET_STRICT_CHECK = 12;
    private static final int SOL_SOCKET = 1;
    private static final int SO_SNDBUF = 7;
    private static final int SO_RCVBUF = 8;
    private static final int SO_SNDBUFFORCE = 32;
    private static final int RECEIVE_BUFFER_BYTES = 1 << 20;
    /** The kernel puts at most 32 KiB into one datagram. */
    private static final int MAX_DATAGRAM_BYTES = 1 << 16;

    private final int descriptor;
    /** Off-heap, because JNA would copy a whole array in and out for every datagram. */
    private final Memory datagram = new Memory(MAX_DATAGRAM_BYTES);

    private final byte[] kernel = address(0);
    private boolean closed;

    private NetlinkSocket(int descriptor) {
        this.descriptor = descriptor;
        Abandoned.opened(this);
    }

    /** The socket buffer overflowed and messages were lost. */
    static final class OverrunException extends Exception {
        private static final long serialVersionUID = 1L;
    }

    /** @param groups the change notifications to subscribe to */
    static NetlinkSocket open(int protocol, int groups) {
        int descriptor = LibC.socket(LibC.AF_NETLINK, LibC.SOCK_RAW | LibC.SOCK_CLOEXEC, protocol);
        if (descriptor < 0) {
            throw failure("be opened", LibC.errorNumber());
        }
        if (LibC.bind(descriptor, address(groups), ADDRESS_BYTES) < 0) {
            int error = LibC.errorNumber();
            LibC.close(descriptor);
            throw failure("be bound", error);
        }
        // Lets the kernel filter by interface. Older kernels list everything, but the reader filters again anyway.
        LibC.setsockopt(descriptor, SOL_NETLINK, GET_STRICT_CHECK, number(1), Integer.BYTES);
        LibC.setsockopt(descriptor, SOL_SOCKET, SO_RCVBUF, number(RECEIVE_BUFFER_BYTES), Integer.BYTES);
        return new NetlinkSocket(descriptor);
    }

    /** Ends another thread's wait in {@link #receive}, which closing the descriptor would not. */
    synchronized void wake() {
        if (!closed) {
            send(NetlinkRequest.nothing().bytes(0));
        }
    }

    /** Sends a message that may not fit into the usual buffer. In a user namespace, the machine's limit stays. */
    void sendLong(byte[] message) {
        for (int option : List.of(SO_SNDBUF, SO_SNDBUFFORCE)) {
            LibC.setsockopt(descriptor, SOL_SOCKET, option, number(message.length), Integer.BYTES);
        }
        send(message);
    }

    synchronized void send(byte[] message) {
        requireOpen();
        if (LibC.sendto(descriptor, message, new NativeLong(message.length), 0, kernel, ADDRESS_BYTES)
                        .longValue()
                < 0) {
            throw failure("be written to", LibC.errorNumber());
        }
    }

    /** The messages of the next datagram; empty on timeout. */
    List<NetlinkMessage> receive(int timeoutMillis) throws OverrunException {
        ByteBuffer poll = ByteBuffer.allocate(8).order(ByteOrder.nativeOrder());
        poll.putInt(0, descriptor).putShort(4, (short) LibC.POLLIN);
        int ready = LibC.poll(poll.array(), new NativeLong(1), timeoutMillis);
        if (ready == 0 || (ready < 0 && LibC.errorNumber() == LibC.EINTR)) {
            return List.of();
        }
        return read();
    }

    private synchronized List<NetlinkMessage> read() throws OverrunException {
        requireOpen();
        int length = LibC.recv(descriptor, datagram, new NativeLong(MAX_DATAGRAM_BYTES), 0)
                .intValue();
        if (length < 0) {
            int error = LibC.errorNumber();
            if (error == LibC.ENOBUFS) {
                throw new OverrunException();
            }
            throw failure("be read", error);
        }
        return NetlinkMessage.split(datagram.getByteArray(0, length), length);
    }

    /** The number of a closed descriptor may belong to another file by now. */
    private void requireOpen() {
        if (closed) {
            throw new MachineException("the kernel's netlink socket has been closed");
        }
    }

    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            datagram.close();
            LibC.close(descriptor);
            Abandoned.closed(this);
        }
    }

    private static MachineException failure(String what, int error) {
        return new MachineException("the kernel's netlink socket cannot " + what + " (error " + error + ")"
                + (error == LibC.EPERM ? ": a sandbox must allow the address family AF_NETLINK" : ""));
    }

    /** struct sockaddr_nl: family, padding, port, groups. */
    private static byte[] address(int groups) {
        return ByteBuffer.allocate(ADDRESS_BYTES)
                .order(ByteOrder.nativeOrder())
                .putShort((short) LibC.AF_NETLINK)
                .putShort((short) 0)
                .putInt(0)
                .putInt(groups)
                .array();
    }

    private static byte[] number(int value) {
        return ByteBuffer.allocate(Integer.BYTES)
                .order(ByteOrder.nativeOrder())
                .putInt(value)
                .array();
    }
}
