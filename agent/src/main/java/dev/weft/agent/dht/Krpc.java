package dev.weft.agent.dht;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.identity.AddressBytes;
import dev.weft.controlplane.identity.PublicKey32;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Writes the DHT's queries and reads its replies. */
final class Krpc {
    static final int MAX_DATAGRAM_BYTES = 2_048;
    static final int MAX_NODES = 16;
    /** A token is sent back, so its size must not be the node's choice. */
    static final int MAX_TOKEN_BYTES = 64;

    private static final int ADDRESS_BYTES = 4;
    private static final int ENDPOINT_BYTES = ADDRESS_BYTES + Short.BYTES;
    private static final int NODE_BYTES = DhtId.BYTES + ENDPOINT_BYTES;

    /**
     * A reply, of which nothing is verified yet.
     *
     * @param id the sender's, or null if the reply is an error
     * @param seenAs where the query came from, in the sender's view
     * @param token the permission to store an item, with one character for each byte
     */
    record Reply(
            int transaction,
            @Nullable DhtId id,
            @Nullable Endpoint seenAs,
            List<DhtNode> nodes,
            @Nullable String token,
            @Nullable DhtItem item) {}

    private Krpc() {}

    /** Each query is marked read-only (BEP 43), which asks nodes to keep its sender out of their tables. */
    static byte[] query(int transaction, DhtId self, String method, Map<String, Object> arguments) {
        Map<String, Object> all = new HashMap<>(arguments);
        all.put("id", self.toBytes());
        byte[] tag = ByteBuffer.allocate(Integer.BYTES).putInt(transaction).array();
        return Bencode.encode(Map.of("t", tag, "y", "q", "q", method, "a", all, "ro", 1));
    }

    /** Returns nothing for a query or a malformed datagram, and leaves out optional fields that are malformed. */
    static Optional<Reply> reply(byte[] datagram) {
        try {
            return datagram.length <= MAX_DATAGRAM_BYTES && Bencode.decode(datagram) instanceof Map<?, ?> message
                    ? read(message)
                    : Optional.empty();
        } catch (MalformedException e) {
            return Optional.empty();
        }
    }

    private static Optional<Reply> read(Map<?, ?> message) {
        byte[] tag = field(message, "t");
        if (tag.length != Integer.BYTES) {
            return Optional.empty();
        }
        int transaction = ByteBuffer.wrap(tag).getInt();
        String kind = Bencode.text(field(message, "y"));
        if (kind.equals("e")) {
            return Optional.of(new Reply(transaction, null, null, List.of(), null, null));
        }
        if (!kind.equals("r")
                || !(message.get("r") instanceof Map<?, ?> body)
                || field(body, "id").length != DhtId.BYTES) {
            return Optional.empty();
        }
        byte[] seenAs = field(message, "ip");
        byte[] token = field(body, "token");
        return Optional.of(new Reply(
                transaction,
                DhtId.fromBytes(field(body, "id")),
                seenAs.length == ENDPOINT_BYTES ? endpoint(seenAs, 0) : null,
                nodes(field(body, "nodes")),
                token.length > 0 && token.length <= MAX_TOKEN_BYTES ? Bencode.text(token) : null,
                item(body)));
    }

    private static List<DhtNode> nodes(byte[] packed) {
        List<DhtNode> nodes = new ArrayList<>();
        for (int at = 0; at + NODE_BYTES <= packed.length && nodes.size() < MAX_NODES; at += NODE_BYTES) {
            Endpoint endpoint = endpoint(packed, at + DhtId.BYTES);
            if (endpoint != null) {
                nodes.add(new DhtNode(DhtId.fromBytes(Arrays.copyOfRange(packed, at, at + DhtId.BYTES)), endpoint));
            }
        }
        return nodes;
    }

    private static @Nullable Endpoint endpoint(byte[] packed, int at) {
        int port = Short.toUnsignedInt(ByteBuffer.wrap(packed).getShort(at + ADDRESS_BYTES));
        return port == 0
                ? null
                : new Endpoint(AddressBytes.toAddress(Arrays.copyOfRange(packed, at, at + ADDRESS_BYTES)), port);
    }

    private static @Nullable DhtItem item(Map<?, ?> body) {
        byte[] key = field(body, "k");
        if (key.length == PublicKey32.BYTES
                && body.get("seq") instanceof Long sequence
                && body.get("v") instanceof byte[] value
                && value.length <= DhtItem.MAX_VALUE_BYTES) {
            return new DhtItem(PublicKey32.fromBytes(key), sequence, value, field(body, "sig"));
        }
        return null;
    }

    private static byte[] field(Map<?, ?> map, String key) {
        return map.get(key) instanceof byte[] bytes ? bytes : new byte[0];
    }
}
