package dev.weft.agent.os.netlink;

import dev.weft.agent.os.ChangesKernel;
import dev.weft.agent.wireguard.WireGuardState;
import dev.weft.controlplane.identity.PrivateKey32;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Talks to the kernel's WireGuard over generic netlink, as {@code wg} does, but without starting a process. Also sets
 * the private key, for which {@code wg} needs a file that a security profile may keep it from reading.
 */
public final class KernelWireGuard implements AutoCloseable {
    private static final int ANSWER_WITHIN_MILLIS = 2_000;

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

    private final NetlinkChannel channel = new NetlinkChannel(NetlinkSocket.GENERIC, ANSWER_WITHIN_MILLIS);

    /** WireGuard's generic netlink family id; looked up for each new socket. */
    private Optional<Integer> family = Optional.empty();

    /** @return false if this kernel has no WireGuard, or the interface is not a kernel WireGuard interface */
    @ChangesKernel
    synchronized boolean setPrivateKey(String name, PrivateKey32 key) {
        return ask(id -> request(id, NetlinkRequest.ACKNOWLEDGE, SET_DEVICE)
                        .text(INTERFACE_NAME, name)
                        .attribute(PRIVATE_KEY, key.toBytes()))
                .isPresent();
    }

    /** Reads an interface and its peers; empty on any failure. */
    public synchronized Optional<WireGuardState> read(String name) {
        return ask(id -> request(id, NetlinkRequest.DUMP, GET_DEVICE).text(INTERFACE_NAME, name))
                .flatMap(WireGuardMessages::read);
    }

    private Optional<List<NetlinkMessage>> ask(Function<Integer, NetlinkRequest> request) {
        family = family.or(this::lookUpFamily);
        Optional<List<NetlinkMessage>> answer = family.map(request).flatMap(channel::answer);
        if (answer.isEmpty()) {
            close();
        }
        return answer;
    }

    /** Closes the socket; the next request opens a new one. */
    @Override
    public synchronized void close() {
        channel.close();
        family = Optional.empty();
    }

    private Optional<Integer> lookUpFamily() {
        NetlinkRequest question = request(CONTROLLER, NetlinkRequest.ACKNOWLEDGE, GET_FAMILY);
        return channel.answer(question.text(FAMILY_NAME, "wireguard"))
                .flatMap(answer -> answer.stream().findFirst())
                .map(message -> message.attributes(WireGuardMessages.GENERIC_HEADER_BYTES)
                        .get(FAMILY_ID))
                .filter(id -> id.remaining() >= Short.BYTES)
                .map(id -> Short.toUnsignedInt(id.getShort(0)));
    }

    /** struct genlmsghdr: command, version, padding. */
    private static NetlinkRequest request(int family, int flags, int command) {
        return new NetlinkRequest(family, flags).octets(command, 1, 0, 0);
    }
}
