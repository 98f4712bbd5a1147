package dev.weft.controlplane.nodeplane.wire;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.AddressBytes;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import java.net.Inet4Address;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;

/**
 * Writes and reads the datagrams with which members look for each other on a LAN. Without the secret that two members
 * share, all but their first two bytes look random.
 *
 * <pre>
 *   beacon   version 1 | type 5 | nonce 16 | slots of 16: the pair's tag 8, the same with the time 8
 *   answer   version 1 | type 6 | nonce 16 | ciphertext of 6 endpoints, tag 16
 * </pre>
 */
public final class Beacons {
    /** How many members one beacon can ask for. */
    public static final int MAX_SLOTS = 64;
    /** A beacon is recent in the period in which it was written, and in the two adjacent ones. */
    public static final long PERIOD_MILLIS = 300_000;

    private static final int BEACON = 5;
    private static final int ANSWER = 6;
    private static final int HEADER_BYTES = 18;
    private static final int SLOT_BYTES = 16;
    /** Slots come in blocks, so that the length says little about the number of members. */
    private static final int BLOCK_BYTES = 8 * SLOT_BYTES;
    /** With more, an answer would be longer than the shortest beacon. */
    private static final int MAX_ENDPOINTS = 6;

    private static final int IPV6_BYTES = 16;
    private static final int ENDPOINT_BYTES = IPV6_BYTES + Short.BYTES;
    private static final int ANSWER_BYTES = HEADER_BYTES + MAX_ENDPOINTS * ENDPOINT_BYTES + Crypto.TAG_BYTES;
    private static final long NO_PERIOD = Long.MIN_VALUE;
    private static final byte[] INFO = "weft-beacon-1".getBytes(StandardCharsets.US_ASCII);

    private final Crypto crypto;
    private final NetworkId network;
    private final NodeId self;
    private final Function<NodeId, Optional<byte[]>> secrets;
    private final RandomGenerator random;

    /** What a beacon is, as far as one member is concerned. */
    public enum Match {
        /** That member did not write it, or not for this node. */
        NONE,
        /** It is a replay, or the two clocks differ. */
        OUTDATED,
        RECENT
    }

    public Beacons(
            Crypto crypto,
            NetworkId network,
            SealedDatagrams sealed,
            Function<NodeId, Optional<PublicKey32>> controlKeyOf,
            RandomGenerator random) {
        this.crypto = crypto;
        this.network = network;
        this.self = sealed.self();
        this.secrets = peer -> controlKeyOf.apply(peer).flatMap(key -> Optional.ofNullable(sealed.secretWith(key)));
        this.random = random;
    }

    /** Whether the datagram has the type and the length of a beacon. */
    public static boolean isBeacon(byte[] datagram) {
        int bytes = datagram.length - HEADER_BYTES;
        return bytes > 0 && bytes <= MAX_SLOTS * SLOT_BYTES && bytes % BLOCK_BYTES == 0 && hasType(datagram, BEACON);
    }

    /** Whether the datagram has the type and the length of an answer. */
    public static boolean isAnswer(byte[] datagram) {
        return datagram.length == ANSWER_BYTES && hasType(datagram, ANSWER);
    }

    private static boolean hasType(byte[] datagram, int type) {
        return datagram[0] == SealedDatagrams.VERSION && datagram[1] == type;
    }

    /** Tells copies of a beacon from other beacons. */
    public static long idOf(byte[] beacon) {
        return ByteBuffer.wrap(beacon).getLong(2);
    }

    /** Writes a beacon that asks for 1 to {@link #MAX_SLOTS} members. */
    public byte[] write(List<NodeId> members, long wallMillis) {
        int blocks = (members.size() * SLOT_BYTES + BLOCK_BYTES - 1) / BLOCK_BYTES;
        byte[] beacon = noise(BEACON, HEADER_BYTES + blocks * BLOCK_BYTES);
        ByteBuffer slots = ByteBuffer.wrap(beacon).position(HEADER_BYTES);
        for (NodeId member : members) {
            secrets.apply(member)
                    .ifPresent(secret -> slots.putLong(tag(secret, beacon, self, NO_PERIOD))
                            .putLong(tag(secret, beacon, self, wallMillis / PERIOD_MILLIS)));
        }
        return beacon;
    }

    /** Tests whether this member asks for this node. */
    public Match match(byte[] beacon, NodeId member, long wallMillis) {
        byte[] secret = secrets.apply(member).orElse(null);
        if (secret == null) {
            return Match.NONE;
        }
        long expected = tag(secret, beacon, member, NO_PERIOD);
        long now = wallMillis / PERIOD_MILLIS;
        ByteBuffer slots = ByteBuffer.wrap(beacon).position(HEADER_BYTES);
        while (slots.hasRemaining()) {
            long undated = slots.getLong();
            long dated = slots.getLong();
            if (undated == expected) {
                return LongStream.of(now, now - 1, now + 1)
                                .anyMatch(period -> dated == tag(secret, beacon, member, period))
                        ? Match.RECENT
                        : Match.OUTDATED;
            }
        }
        return Match.NONE;
    }

    /** Answers a member's beacon with the last of this node's endpoints, which are those of its own interfaces. */
    public Optional<byte[]> answer(byte[] beacon, NodeId member, List<Endpoint> endpoints) {
        ByteBuffer text = ByteBuffer.allocate(MAX_ENDPOINTS * ENDPOINT_BYTES);
        for (Endpoint endpoint : endpoints.subList(Math.max(0, endpoints.size() - MAX_ENDPOINTS), endpoints.size())) {
            if (endpoint.address() instanceof Inet4Address) {
                text.putLong(0).putInt(0xffff);
            }
            text.put(endpoint.address().getAddress()).putShort((short) endpoint.port());
        }
        byte[] header = noise(ANSWER, HEADER_BYTES);
        return secrets.apply(member)
                .map(secret -> ByteBuffer.allocate(ANSWER_BYTES)
                        .put(header)
                        .put(crypto.seal(
                                key(secret, header, self, NO_PERIOD),
                                SealedDatagrams.nonce(0),
                                header(beacon),
                                text.array()))
                        .array());
    }

    /** The endpoints in an answer; empty unless this member wrote it for this very beacon. */
    public Optional<List<Endpoint>> readAnswer(byte[] answer, NodeId member, byte[] beacon) {
        byte[] ciphertext = Arrays.copyOfRange(answer, HEADER_BYTES, answer.length);
        return secrets.apply(member)
                .flatMap(secret -> Optional.ofNullable(crypto.open(
                        key(secret, answer, member, NO_PERIOD), SealedDatagrams.nonce(0), header(beacon), ciphertext)))
                .map(text -> endpoints(ByteBuffer.wrap(text)));
    }

    private static List<Endpoint> endpoints(ByteBuffer text) {
        List<Endpoint> endpoints = new ArrayList<>();
        while (text.hasRemaining()) {
            byte[] address = new byte[IPV6_BYTES];
            int port = Short.toUnsignedInt(text.get(address).getShort());
            if (port != 0) {
                endpoints.add(new Endpoint(AddressBytes.toAddress(address), port));
            }
        }
        return endpoints;
    }

    private byte[] noise(int type, int bytes) {
        byte[] datagram = new byte[bytes];
        random.nextBytes(datagram);
        return ByteBuffer.wrap(datagram)
                .put((byte) SealedDatagrams.VERSION)
                .put((byte) type)
                .array();
    }

    private static byte[] header(byte[] datagram) {
        return Arrays.copyOf(datagram, HEADER_BYTES);
    }

    private long tag(byte[] secret, byte[] beacon, NodeId sender, long period) {
        return ByteBuffer.wrap(key(secret, beacon, sender, period)).getLong();
    }

    private byte[] key(byte[] secret, byte[] datagram, NodeId sender, long period) {
        ByteBuffer info = ByteBuffer.allocate(INFO.length + 2 * NodeId.BYTES + Long.BYTES)
                .put(INFO)
                .put(network.toBytes())
                .put(sender.toBytes())
                .putLong(period);
        return crypto.deriveKey(secret, header(datagram), info.array());
    }
}
