package dev.weft.agent.os.netlink;

import dev.weft.agent.os.LibC;
import dev.weft.agent.wireguard.PeerState;
import dev.weft.agent.wireguard.WireGuardState;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.PublicKey32;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Parses the kernel's response to WG_CMD_GET_DEVICE, as described in linux/wireguard.h. Secret keys are skipped. */
final class WireGuardMessages {
    static final int GENERIC_HEADER_BYTES = 4;

    private static final int DEVICE_PUBLIC_KEY = 4;
    private static final int DEVICE_LISTEN_PORT = 6;
    private static final int DEVICE_PEERS = 8;

    private static final int PEER_PUBLIC_KEY = 1;
    private static final int PEER_ENDPOINT = 4;
    private static final int PEER_KEEPALIVE = 5;
    private static final int PEER_LAST_HANDSHAKE = 6;
    private static final int PEER_RECEIVED_BYTES = 7;
    private static final int PEER_SENT_BYTES = 8;
    private static final int PEER_ALLOWED_IPS = 9;

    private static final int ALLOWED_ADDRESS = 2;
    private static final int ALLOWED_LENGTH = 3;

    private WireGuardMessages() {}

    /** Empty if the response is malformed or the peers changed during the dump. */
    static Optional<WireGuardState> read(List<NetlinkMessage> messages) {
        try {
            SortedMap<PublicKey32, PeerState> peers = new TreeMap<>();
            for (NetlinkMessage message : messages) {
                if ((message.flags() & NetlinkMessage.DUMP_INTERRUPTED) != 0) {
                    return Optional.empty();
                }
                for (ByteBuffer peer : NetlinkMessage.items(
                        message.attributes(GENERIC_HEADER_BYTES).get(DEVICE_PEERS))) {
                    add(NetlinkMessage.nested(peer), peers);
                }
            }
            Map<Integer, ByteBuffer> device = messages.get(0).attributes(GENERIC_HEADER_BYTES);
            return Optional.of(new WireGuardState(
                    Optional.ofNullable(device.get(DEVICE_PUBLIC_KEY)).map(WireGuardMessages::key),
                    required(device, DEVICE_LISTEN_PORT).getChar(0),
                    peers,
                    List.of()));
        } catch (IllegalArgumentException | IndexOutOfBoundsException | UnknownHostException e) {
            return Optional.empty();
        }
    }

    /**
     * A peer that does not fit into a message continues in the next one, with its key and the rest of its addresses.
     */
    private static void add(Map<Integer, ByteBuffer> peer, Map<PublicKey32, PeerState> peers)
            throws UnknownHostException {
        PublicKey32 key = key(required(peer, PEER_PUBLIC_KEY));
        SortedSet<IpPrefix> allowed = new TreeSet<>();
        for (ByteBuffer item : NetlinkMessage.items(peer.get(PEER_ALLOWED_IPS))) {
            Map<Integer, ByteBuffer> prefix = NetlinkMessage.nested(item);
            allowed.add(new IpPrefix(
                    address(required(prefix, ALLOWED_ADDRESS)),
                    Byte.toUnsignedInt(required(prefix, ALLOWED_LENGTH).get(0))));
        }
        PeerState begun = peers.get(key);
        if (begun != null) {
            allowed.addAll(begun.allowedIps());
            peers.put(key, begun.withAllowedIps(allowed));
            return;
        }
        ByteBuffer endpoint = peer.get(PEER_ENDPOINT);
        peers.put(
                key,
                new PeerState(
                        key,
                        endpoint == null ? Optional.empty() : Optional.of(endpoint(endpoint)),
                        allowed,
                        required(peer, PEER_LAST_HANDSHAKE).getLong(0),
                        required(peer, PEER_RECEIVED_BYTES).getLong(0),
                        required(peer, PEER_SENT_BYTES).getLong(0),
                        required(peer, PEER_KEEPALIVE).getChar(0)));
    }

    /** struct sockaddr_in: family, port, address; sockaddr_in6 has a flow label before its address. */
    private static Endpoint endpoint(ByteBuffer socket) throws UnknownHostException {
        ByteBuffer address = socket.getShort(0) == LibC.AF_INET ? socket.slice(4, 4) : socket.slice(8, 16);
        return new Endpoint(
                address(address), socket.slice(2, 2).order(ByteOrder.BIG_ENDIAN).getChar(0));
    }

    private static ByteBuffer required(Map<Integer, ByteBuffer> attributes, int type) {
        ByteBuffer value = attributes.get(type);
        if (value == null) {
            throw new IllegalArgumentException("attribute " + type + " is missing");
        }
        return value;
    }

    private static PublicKey32 key(ByteBuffer value) {
        return PublicKey32.fromBytes(NetlinkMessage.bytes(value));
    }

    private static InetAddress address(ByteBuffer value) throws UnknownHostException {
        return InetAddress.getByAddress(NetlinkMessage.bytes(value));
    }
}
