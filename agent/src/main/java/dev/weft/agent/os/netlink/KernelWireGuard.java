package dev.weft.agent.os.netlink;

import dev.weft.agent.os.ChangesKernel;
import dev.weft.agent.os.MachineException;
import dev.weft.agent.wireguard.WireGuardState;
import dev.weft.controlplane.identity.PrivateKey32;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Talks to the kernel's WireGuard over generic netlink, as {@code wg} does, but without starting a process. Also sets
 * the private key, for which {@code wg} needs a file that a security profile may keep it from reading.
 */
public final class KernelWireGuard implements AutoCloseable {
    private static final int ANSWER_WITHIN_MILLIS = 2_000;
    private static final int REQUEST_AND_ACKNOWLEDGE = 0x5;
    private static final int REQUEST_AND_DUMP = 0x301;
    private static final int MAX_BYTES = 256;

    /** GENL_ID_CTRL, CTRL_CMD_GETFAMILY, CTRL_ATTR_FAMILY_NAME, CTRL_ATTR_FAMILY_ID */
    private static final int CONTROLLER = 16;

    private static final int GET_FAMILY = 3;
    private static final int FAMILY_NAME = 2;
    private static final int FAMILY_ID = 1;

    /** WG_CMD_GET_DEVICE, WG_CMD_SET_DEVICE, WGDEVICE_A_IFNAME, WGDEVICE_A_PRIVATE_KEY of wireguard.h */
    private static final int GET_DEVICE = 0;

    private static final int SET_DEVICE = 1;

    private static final int INTERFACE_NAME = 2;
    private static final int PRIVATE_KEY = 3;

    private @Nullable NetlinkSocket socket;

    /** WireGuard's generic netlink family id; looked up for each new socket. */
    private int family;

    private int sequence;

    /** @return false if this kernel has no WireGuard, or the interface is not a kernel WireGuard interface */
    @ChangesKernel
    synchronized boolean setPrivateKey(String name, PrivateKey32 key) {
        ByteBuffer request = request(REQUEST_AND_ACKNOWLEDGE, SET_DEVICE, INTERFACE_NAME, text(name));
        add(request, PRIVATE_KEY, key.toBytes());
        return ask(request).isPresent();
    }

    /** Reads an interface and its peers; empty on any failure. */
    public synchronized Optional<WireGuardState> read(String name) {
        return ask(request(REQUEST_AND_DUMP, GET_DEVICE, INTERFACE_NAME, text(name)))
                .flatMap(WireGuardMessages::read);
    }

    private Optional<List<NetlinkMessage>> ask(ByteBuffer request) {
        try {
            NetlinkSocket open = socket;
            if (open == null) {
                open = NetlinkSocket.openGeneric();
                socket = open;
                family = familyId(ask(
                        open,
                        CONTROLLER,
                        request(REQUEST_AND_ACKNOWLEDGE, GET_FAMILY, FAMILY_NAME, text("wireguard"))));
            }
            return Optional.of(ask(open, family, request));
        } catch (MachineException | NetlinkSocket.OverrunException e) {
            close(); // the rest of this response would be mistaken for the next one
            return Optional.empty();
        }
    }

    /** Closes the socket; the next request opens a new one. */
    @Override
    public synchronized void close() {
        if (socket != null) {
            socket.close();
            socket = null;
        }
    }

    private static int familyId(List<NetlinkMessage> answer) {
        Map<Integer, ByteBuffer> attributes =
                answer.isEmpty() ? Map.of() : answer.get(0).attributes(WireGuardMessages.GENERIC_HEADER_BYTES);
        ByteBuffer id = attributes.get(FAMILY_ID);
        if (id == null || id.remaining() < Short.BYTES) {
            throw new MachineException("the kernel does not say by which number WireGuard goes");
        }
        return Short.toUnsignedInt(id.getShort(0));
    }

    /** Returns the response's messages, without the terminating one. */
    private List<NetlinkMessage> ask(NetlinkSocket socket, int type, ByteBuffer request)
            throws NetlinkSocket.OverrunException {
        sequence++;
        byte[] bytes = new byte[request.position()];
        request.putInt(0, bytes.length)
                .putShort(4, (short) type)
                .putInt(8, sequence)
                .get(0, bytes);
        socket.send(bytes);
        List<NetlinkMessage> answer = new ArrayList<>();
        while (true) {
            var messages = socket.receive(ANSWER_WITHIN_MILLIS);
            if (messages.isEmpty()) {
                throw new MachineException("the kernel did not answer on netlink");
            }
            for (NetlinkMessage message : messages) {
                if (message.endsAnswer()) {
                    return answer;
                }
                answer.add(message);
            }
        }
    }

    private static ByteBuffer request(int flags, int command, int attribute, byte[] value) {
        ByteBuffer request = ByteBuffer.allocate(MAX_BYTES).order(ByteOrder.nativeOrder());
        request.putInt(0).putShort((short) 0).putShort((short) flags);
        request.putInt(0).putInt(0);
        request.put((byte) command).put((byte) 1).putShort((short) 0);
        add(request, attribute, value);
        return request;
    }

    private static void add(ByteBuffer request, int type, byte[] value) {
        request.putShort((short) (2 * Short.BYTES + value.length)).putShort((short) type);
        request.put(value).put(new byte[NetlinkMessage.aligned(value.length) - value.length]);
    }

    private static byte[] text(String text) {
        return (text + '\0').getBytes(StandardCharsets.US_ASCII);
    }
}
